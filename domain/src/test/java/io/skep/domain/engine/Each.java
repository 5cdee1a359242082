package io.skep.domain.engine;

import io.skep.domain.engine.ModelDraft.Maker;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;

/// The multi-instance settings of the next activity in a test model.
///
/// @param results the name under which the results are collected, empty if they are not
/// @param result gives one of them
/// @param completion may be `null`
public record Each(
    boolean sequential,
    Expression items,
    String item,
    String results,
    Expression result,
    Expression completion) {

  /// For each item of a variable, at once.
  public static Each of(String items) {
    return new Each(false, FakeExpression.variable(items), "item", "", null, null);
  }

  /// For so many items, whatever the variables are.
  public static Each times(int count) {
    return new Each(false, FakeExpression.list("items", count), "item", "", null, null);
  }

  public Each inSequence() {
    return new Each(true, items, item, results, result, completion);
  }

  /// Collects a variable of each.
  public Each collecting(String variable, String list) {
    return new Each(sequential, items, item, list, FakeExpression.variable(variable), completion);
  }

  public Each until(Expression condition) {
    return new Each(sequential, items, item, results, result, condition);
  }

  Maker maker() {
    return (draft, node, _) ->
        new MultiInstance(
            node,
            draft.inner.index,
            sequential,
            items,
            item,
            results,
            result,
            resultVariable(),
            completion);
  }

  /// The variable that the result is read from, as the BPMN reader finds it; empty for none.
  private String resultVariable() {
    String name = result == null ? "" : result.text().split("\\.", -1)[0];
    return name.matches("\\w+") ? name : "";
  }
}
