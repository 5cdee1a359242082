package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.EmbeddedFeel.EvaluationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.ParsedExpression;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValBoolean;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValString;

/// The values of an output column, as unary tests in the order of decreasing priority.
final class OutputValues {
  /// Of a column without a list, in which all values have the same priority.
  static final OutputValues NONE = new OutputValues(List.of(), "");

  private record Entry(int rank, InputEntry entry) {}

  private final List<Exp> items;

  /// Most lists have only these, and a long list must not cost a step for each of them.
  private final Map<Val, Integer> literals = new HashMap<>();

  private final List<Entry> others = new ArrayList<>();

  private OutputValues(List<Exp> items, String text) {
    this.items = items;
    for (int rank = 0; rank < items.size(); rank++) {
      Exp item = items.get(rank);
      Exp value = item instanceof UnaryTestExpression test ? test.exp() : item;
      if (value instanceof ConstString string) {
        literals.putIfAbsent(new ValString(string.value()), rank);
      } else if (value instanceof ConstNumber number) {
        literals.putIfAbsent(new ValNumber(number.value()), rank);
      } else {
        // Camunda accepts strings without quotes, as in `high, low`.
        if (value instanceof Ref name)
          literals.putIfAbsent(new ValString(name.names().mkString(".")), rank);
        others.add(new Entry(rank, InputEntry.of(new ParsedExpression(item, text), Set.of())));
      }
    }
  }

  static OutputValues of(ParsedExpression list) {
    return new OutputValues(Syntax.testsOf(list.expression()), list.text());
  }

  /// The position of the first test that a value satisfies, from 0; the number of tests if it
  /// satisfies none.
  int rankOf(Val value, Cells cells) throws EvaluationException {
    boolean isLiteral = value instanceof ValString || value instanceof ValNumber;
    int rank = isLiteral ? literals.getOrDefault(value, items.size()) : items.size();
    for (Entry test : others) {
      if (test.rank >= rank) break;
      if (test.entry.matches(cells.withInput(value), value instanceof ValBoolean)) return test.rank;
    }
    return rank;
  }

  List<Exp> items() {
    return items;
  }
}
