package io.skep.domain.engine.element.container;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.element.AdHoc;
import io.skep.domain.engine.element.Container;
import io.skep.domain.engine.element.ElementInstance;
import io.skep.domain.engine.element.Listener;
import io.skep.domain.engine.element.Node;
import io.skep.domain.expression.Expression;
import java.util.List;

/// A sub-process whose activities begin when somebody asks for them, in any order and as often as
/// that is.
///
/// @param inner index of the [AdHocActivation] that lies in it, and in which the activities lie
/// @param activities what can be begun, as a JSON list for those who choose
/// @param first gives the ids of those that begin at once, `null` if there are none
/// @param results the name under which results are collected, empty if they are not
/// @param result gives what one activity has brought, `null` if results are not collected
/// @param completion whether it is done, looked at when an activity ends; `null` if it is done when
///   nothing is active any more
/// @param endsRest whether what is still active ends when it is done, rather than being waited for
/// @param work offers the choice of what is next to a worker, `null` if that is not its work
/// @param formerActivities as `activities`, in logic versions 1 to 3: parameters are named by the
///   last part of their path
public record AdHocSubProcess(
    Node node,
    int inner,
    List<Integer> handlers,
    byte[] activities,
    Expression first,
    String results,
    Expression result,
    Expression completion,
    boolean endsRest,
    Listener work,
    byte[] formerActivities)
    implements Container {

  @Override
  public int startEvent() {
    return -1;
  }

  @Override
  public void enter(ElementInstance self, Turn turn) {
    AdHoc.begin(self, this, turn);
  }
}
