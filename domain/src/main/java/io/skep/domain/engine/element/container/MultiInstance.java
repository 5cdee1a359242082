package io.skep.domain.engine.element.container;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.element.Container;
import io.skep.domain.engine.element.ElementInstance;
import io.skep.domain.engine.element.Loops;
import io.skep.domain.engine.element.Node;
import io.skep.domain.expression.Expression;
import java.util.List;

/// Runs an activity once for each item of a list. It has the flows and boundary events of the
/// activity, which lies in it and is called the same.
///
/// @param inner index of the activity
/// @param sequential whether one begins when the one before has ended
/// @param items gives the list
/// @param item the name under which each activity knows its item, empty if it does not
/// @param results the name under which the results are collected, empty if they are not
/// @param result gives the result of one activity, `null` if results are not collected
/// @param resultVariable the variable that is the result or has it as a member, empty if there is
///   none
/// @param completion whether all that is left ends, looked at when an activity ends; `null` if
///   never
public record MultiInstance(
    Node node,
    int inner,
    boolean sequential,
    Expression items,
    String item,
    String results,
    Expression result,
    String resultVariable,
    Expression completion)
    implements Container {

  @Override
  public int startEvent() {
    return -1;
  }

  @Override
  public List<Integer> handlers() {
    return List.of();
  }

  @Override
  public void enter(ElementInstance self, Turn turn) {
    Loops.begin(self, this, turn);
  }
}
