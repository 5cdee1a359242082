package io.skep.adapter.bpmn.decision;

import static io.skep.adapter.bpmn.decision.WrittenTable.idOf;
import static io.skep.adapter.bpmn.decision.WrittenTable.shown;

import io.skep.adapter.bpmn.decision.WrittenCell.Literal;
import io.skep.adapter.bpmn.decision.WrittenCell.LiteralType;
import io.skep.adapter.bpmn.decision.WrittenCell.Span;
import io.skep.adapter.bpmn.decision.WrittenTable.Column;
import io.skep.domain.expression.DecisionOutline.Fault;
import io.skep.domain.expression.DecisionOutline.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.camunda.bpm.model.dmn.BuiltinAggregator;
import org.camunda.bpm.model.dmn.HitPolicy;
import org.camunda.bpm.model.dmn.instance.Input;
import org.camunda.feel.syntaxtree.ConstContext;
import org.camunda.feel.syntaxtree.ConstList;
import org.jspecify.annotations.Nullable;

/// Finds the cells of one column that do not fit it.
final class CellFaults {
  private final WrittenTable table;
  private final Column column;
  private final Set<String> declared;
  private final Set<String> variables;
  private final Map<LiteralType, Integer> counts = new EnumMap<>(LiteralType.class);
  private final Set<Literal> allowed;
  private final long words;
  private final @Nullable LiteralType type;

  /// @param declared the names whose values come from the file instead of from the caller
  /// @param variables all names that the file shows to have a value
  CellFaults(WrittenTable table, Column column, Set<String> declared, Set<String> variables) {
    this.table = table;
    this.column = column;
    this.declared = declared;
    this.variables = variables;
    for (WrittenCell cell : column.cells())
      cell.literals().forEach(literal -> counts.merge(literal.type(), 1, Integer::sum));
    WrittenCell list = column.allowed();
    boolean isList = list != null && list.spans().stream().allMatch(Span::isPoint);
    allowed = list != null && isList ? list.literals().collect(Collectors.toSet()) : Set.of();
    words = column.cells().stream().flatMap(cell -> cell.words().stream()).distinct().count();
    type = expectedType();
  }

  /// The engine ignores declared types, and editors give every new column the type `string`. So in
  /// such a column, most of the cells decide.
  private @Nullable LiteralType expectedType() {
    if (isSummed()) return LiteralType.NUMBER;
    return switch (column.typeRef()) {
      case "number", "integer", "long", "double" -> LiteralType.NUMBER;
      case "boolean" -> LiteralType.BOOLEAN;
      case "string" -> {
        // No type fits a column that also has lists or contexts, so it is mixed on purpose.
        if (column.cells().stream()
            .map(WrittenCell::syntax)
            .anyMatch(syntax -> syntax instanceof ConstContext || syntax instanceof ConstList))
          yield null;
        LiteralType most = LiteralType.STRING;
        for (Map.Entry<LiteralType, Integer> count : counts.entrySet())
          if (count.getValue() > counts.getOrDefault(most, 0)) most = count.getKey();
        yield most;
      }
      default -> null;
    };
  }

  private boolean isSummed() {
    return table.policy() == HitPolicy.COLLECT
        && table.xml().getAggregation() == BuiltinAggregator.SUM
        && table.outputs().getFirst().xml().equals(column.xml());
  }

  List<Fault> find() {
    var faults = new ArrayList<Fault>();
    WrittenCell input = column.expression();
    if (input != null && input.syntax() == null && !input.text().isBlank()) {
      var expression = ((Input) column.xml()).getInputExpression();
      faults.add(new Fault(Kind.SYNTAX, idOf(expression), table.place(column), input.text(), ""));
    }
    if (input != null && comparesVariableWithDates(input))
      faults.add(
          new Fault(
              Kind.VALUE,
              idOf(column.xml()),
              table.place(column),
              "A variable holds a date as a string, so it matches none of these dates. Change the input expression to date(%s)."
                  .formatted(shown(input.text())),
              ""));
    for (int row = 0; row < column.cells().size(); row++) {
      WrittenCell cell = column.cells().get(row);
      if (cell.syntax() == null) faults.add(fault(Kind.SYNTAX, row, cell.text(), ""));
      String wrong = wrongValue(cell);
      if (wrong != null) faults.add(fault(Kind.VALUE, row, wrong, ""));
      for (String word : cell.words()) {
        String meant = meantBy(word);
        if (meant == null) continue;
        String text =
            "%s is read as a variable, which is null unless the caller sets it. For the %s, write %s."
                .formatted(shown(word), meant.startsWith("\"") ? "string" : "boolean", meant);
        faults.add(fault(Kind.BARE_WORD, row, text, word));
      }
    }
    return faults;
  }

  private Fault fault(Kind kind, int row, String text, String word) {
    return new Fault(kind, idOf(column.entries().get(row)), table.place(row, column), text, word);
  }

  private boolean comparesVariableWithDates(WrittenCell input) {
    List<String> path = input.syntax() == null ? List.of() : Syntax.pathOf(input.syntax());
    return counts.keySet().equals(Set.of(LiteralType.DATE))
        && !path.isEmpty()
        && !declared.contains(path.getFirst());
  }

  private @Nullable String wrongValue(WrittenCell cell) {
    if (cell.spans().stream().anyMatch(Span::isEmpty))
      return "A range in %s is empty, so no input is in it. Write the lower end first."
          .formatted(shown(cell.text()));
    for (Span span : cell.spans()) {
      Literal literal = span.ends().findFirst().orElseThrow();
      String value = shown(literal.toString());
      if (type != null && literal.type() != type)
        return "%s is a %s, but %s."
            .formatted(
                value,
                nameOf(literal.type()),
                isSummed()
                    ? "SUM needs numbers, so the evaluation fails if this row matches"
                    : "the column has %ss. Correct the value or the column's type"
                        .formatted(nameOf(type)));
      WrittenCell list = column.allowed();
      if (list != null && !allowed.isEmpty() && span.isPoint() && !allowed.contains(literal))
        return "%s is not among the column's values: %s.".formatted(value, shown(list.text()));
    }
    return null;
  }

  /// The literal that a name seems to stand for, or `null` if it may well be a variable.
  private @Nullable String meantBy(String word) {
    if (variables.contains(word)) return null;
    String lower = word.toLowerCase(Locale.ROOT);
    boolean hasBooleans = type == LiteralType.BOOLEAN || counts.containsKey(LiteralType.BOOLEAN);
    if (lower.matches("true|false") && !counts.containsKey(LiteralType.STRING)) return lower;
    if (hasBooleans && lower.matches("yes|no")) return String.valueOf(lower.equals("yes"));
    boolean looksLikeVariable = word.matches("[\\p{Ll}_].*[\\p{Lu}_].*");
    boolean hasStrings =
        counts.keySet().equals(Set.of(LiteralType.STRING)) || type == LiteralType.STRING;
    if (looksLikeVariable || !hasStrings) return null;
    // An output column that has only names may pass variables on.
    boolean isSuspect =
        counts.containsKey(LiteralType.STRING)
            || Character.isUpperCase(word.charAt(0))
            || (column.expression() != null && words > 1);
    return isSuspect ? "\"" + shown(word) + "\"" : null;
  }

  private static String nameOf(LiteralType type) {
    return type.name().toLowerCase(Locale.ROOT);
  }
}
