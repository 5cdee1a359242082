package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.FlowNode;
import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeIoMapping;
import io.skep.adapter.bpmn.feel.Feel;
import io.skep.adapter.bpmn.feel.Mapping;
import io.skep.adapter.bpmn.feel.SecretSyntax;
import io.skep.domain.expression.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Reads the input and output mappings of an element.
final class MappingReader {
  private static final Pattern PATH =
      Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*(\\.[a-zA-Z_][a-zA-Z0-9_]*)*");
  private static final List<String> RESERVED =
      List.of(
          "null",
          "true",
          "false",
          "function",
          "if",
          "then",
          "else",
          "for",
          "between",
          "instance",
          "of",
          "not");

  private final Expressions expressions;
  private final Problems problems;

  MappingReader(Expressions expressions, Problems problems) {
    this.expressions = expressions;
    this.problems = problems;
  }

  /// `null` if there are none.
  Expression inputs(FlowNode node) {
    var mappings = new ArrayList<Mapping>();
    for (var group : Extensions.of(node, ZeebeIoMapping.class)) {
      for (var input : group.getInputs()) {
        // Without a source it hides a variable of the outer scopes.
        var source = input.getSource() == null ? "=null" : input.getSource();
        add(input.getTarget(), input, expressions.textOr(source, input), mappings);
      }
    }
    return mappings.isEmpty() ? null : Feel.inputs(mappings);
  }

  /// Finds references to secrets that stand where they would not be filled in.
  void checkSecrets(FlowNode node) {
    for (var group : Extensions.of(node, ZeebeIoMapping.class)) {
      for (var input : group.getInputs()) {
        String source = input.getSource();
        if (source == null || !SecretSyntax.mayHaveReference(source)) continue;
        for (String problem : SecretSyntax.problemsOf(expressions.textOr(source, input)))
          problems.add(input, problem);
      }
    }
  }

  /// `null` if there are none.
  Expression outputs(FlowNode node) {
    List<Mapping> mappings = outputList(node);
    return mappings.isEmpty() ? null : Feel.outputs(mappings);
  }

  List<Mapping> outputList(FlowNode node) {
    var mappings = new ArrayList<Mapping>();
    for (var group : Extensions.of(node, ZeebeIoMapping.class)) {
      for (var output : group.getOutputs()) {
        add(output.getTarget(), output, expressions.feel(output.getSource(), output), mappings);
      }
    }
    return mappings;
  }

  private void add(
      String target, ModelElementInstance element, Expression source, List<Mapping> mappings) {
    var problem = problemOf(target);
    if (problem == null) mappings.add(new Mapping(List.of(target.split("\\.")), source));
    else problems.add(element, problem);
  }

  private static String problemOf(String target) {
    if (target == null || target.isBlank()) return "Expected path expression but not found.";
    if (!PATH.matcher(target).matches()) {
      return "Expected path expression '%s' but doesn't match the pattern '%s'."
          .formatted(target, PATH);
    }
    // Within a path, as in `sum.of`, they do no harm.
    if (RESERVED.contains(target)) {
      return "Expected path expression '%s' but is one of the reserved words (%s)."
          .formatted(target, String.join(", ", RESERVED));
    }
    return null;
  }
}
