package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.adapter.bpmn.model.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.camunda.bpm.model.dmn.instance.DecisionTable;
import org.camunda.bpm.model.dmn.instance.Input;
import org.camunda.bpm.model.dmn.instance.Output;
import org.camunda.bpm.model.dmn.instance.Rule;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.camunda.dmn.parser.FeelExpression;
import org.camunda.dmn.parser.ParsedDecisionTable;
import org.camunda.dmn.parser.ParsedInput;
import org.camunda.dmn.parser.ParsedOutput;
import org.camunda.dmn.parser.ParsedRule;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Ref;
import org.jspecify.annotations.Nullable;

/// Reads one [Table], and checks what the library accepts without a check. A problem never makes
/// the file unreadable, because versions with earlier rules may have it.
final class TableReader {
  private final String ownerId;
  private final DecisionTable xml;
  private final Problems problems;
  private final List<OutputValues> priorities = new ArrayList<>();
  private @Nullable String firstProblem;

  /// Checks the table.
  TableReader(String ownerId, DecisionTable xml, EscapedNames names, Problems problems) {
    this.ownerId = ownerId;
    this.xml = xml;
    this.problems = problems;
    checkRules();
    checkOutputNames();
    readPriorities(names);
  }

  private void checkRules() {
    int inputs = xml.getInputs().size();
    int outputs = xml.getOutputs().size();
    int number = 0;
    for (Rule rule : xml.getRules()) {
      number++;
      checkEntries(rule, number, "input", inputs, rule.getInputEntries().size());
      checkEntries(rule, number, "output", outputs, rule.getOutputEntries().size());
    }
  }

  private void checkEntries(Rule rule, int number, String kind, int columns, int entries) {
    if (entries == columns) return;
    refuse(
        rule,
        "Rule %d of '%s' must have one %s entry for each %s column, but it has %d for %d"
            .formatted(number, ownerId, kind, kind, entries, columns));
  }

  private void checkOutputNames() {
    List<Output> outputs = List.copyOf(xml.getOutputs());
    var numbers = new HashMap<String, Integer>();
    for (int i = 0; i < outputs.size() && outputs.size() > 1; i++) {
      String name = outputs.get(i).getName();
      if (name == null || name.isBlank()) {
        refuse(outputs.get(i), TableColumns.unnamedOutput(i + 1, ownerId));
        continue;
      }
      Integer earlier = numbers.putIfAbsent(name, i + 1);
      if (earlier != null)
        refuse(
            outputs.get(i),
            "Output columns %d and %d of '%s' must have different names, but both are named '%s'"
                .formatted(earlier, i + 1, ownerId, name));
    }
  }

  private void readPriorities(EscapedNames names) {
    HitPolicy policy = xml.getHitPolicy();
    boolean isOrdered = policy == HitPolicy.PRIORITY || policy == HitPolicy.OUTPUT_ORDER;
    for (Output output : xml.getOutputs()) {
      var list = isOrdered ? output.getOutputValues() : null;
      String text = list == null ? "" : list.getText().getTextContent();
      OutputValues values = OutputValues.NONE;
      try {
        if (!text.isBlank())
          values = OutputValues.of(EmbeddedFeel.parseUnaryTests(names.escape(text), text));
      } catch (FeelSyntaxException e) {
        refuse(
            output,
            "The values of output column %d of '%s' must be a FEEL list such as \"high\", \"low\": %s"
                .formatted(priorities.size() + 1, ownerId, e.getMessage()));
      }
      priorities.add(values);
    }
  }

  private void refuse(ModelElementInstance element, String problem) {
    problems.add(element, problem);
    if (firstProblem == null) firstProblem = problem;
  }

  /// @param source the library's model of the same table
  Table read(ParsedDecisionTable source) {
    if (firstProblem != null)
      return new Table(ownerId, source, List.of(), List.of(), List.of(), firstProblem);

    var inputs = new ArrayList<Table.Input>();
    List<Input> declared = List.copyOf(xml.getInputs());
    for (ParsedInput input : Syntax.toJava(source.inputs())) {
      String type = declared.get(inputs.size()).getInputExpression().getTypeRef();
      boolean isBoolean = "boolean".equals(type) || "feel:boolean".equals(type);
      inputs.add(new Table.Input(input, syntaxOf(input.expression()), isBoolean));
    }

    var outputs = new ArrayList<Table.Output>();
    for (ParsedOutput output : Syntax.toJava(source.outputs())) {
      var entry = output.defaultValue().isDefined() ? syntaxOf(output.defaultValue().get()) : null;
      outputs.add(new Table.Output(output, entry, priorities.get(outputs.size())));
    }

    List<Column> columns = inputs.stream().map(input -> new Column(input.expression())).toList();
    var rules = new ArrayList<Table.Rule>();
    for (ParsedRule rule : Syntax.toJava(source.rules())) {
      var tests = new ArrayList<InputEntry>();
      for (var entry : Syntax.toJava(rule.inputEntries()))
        tests.add(columns.get(tests.size()).entryOf(entry));
      List<ParsedExpression> values =
          Syntax.toJava(rule.outputEntries()).stream().map(entry -> syntaxOf(entry._2())).toList();
      rules.add(new Table.Rule(rule, List.copyOf(tests), values));
    }
    return new Table(
        ownerId, source, List.copyOf(inputs), List.copyOf(outputs), List.copyOf(rules), null);
  }

  private static ParsedExpression syntaxOf(org.camunda.dmn.parser.ParsedExpression expression) {
    return ((FeelExpression) expression).expression();
  }

  /// Cells with the same text share one [InputEntry], as they share one tree in the library.
  private static final class Column {
    private final Set<Exp> inputNames = new HashSet<>();
    private final IdentityHashMap<FeelExpression, InputEntry> entries = new IdentityHashMap<>();

    Column(ParsedExpression input) {
      for (Exp part : Syntax.partsOf(input.expression()))
        if (part instanceof Ref) inputNames.add(part);
    }

    InputEntry entryOf(org.camunda.dmn.parser.ParsedExpression cell) {
      return cell instanceof FeelExpression text
          ? entries.computeIfAbsent(text, _ -> InputEntry.of(text.expression(), inputNames))
          : InputEntry.ANY;
    }
  }
}
