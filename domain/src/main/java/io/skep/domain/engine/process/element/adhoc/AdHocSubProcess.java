package io.skep.domain.engine.process.element.adhoc;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.container.MigratedContainers;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Set;

/// A sub-process whose activities are activated on request, in any order and any number of times.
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
@SuppressWarnings("ArrayRecordComponent") // never compared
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
    AdHocSubProcesses.begin(self, this, turn);
  }

  @Override
  public boolean hasOwnSteps() {
    return true;
  }

  @Override
  public void resume(ElementInstance self, Turn turn) {
    AdHocJobs.resume(self, this, turn);
  }

  @Override
  public boolean wrapsActivity(Element element) {
    return element.node().scope() == inner;
  }

  @Override
  public int implicitTargetOf(Element child) {
    return child instanceof AdHocActivation ? inner : -1;
  }

  @Override
  public void prepare(ElementInstance self, Turn turn) {
    AdHocSubProcesses.prepare(self, this, turn);
  }

  @Override
  public AfterEndings afterModification(long key, boolean keeps, Set<Long> activating) {
    // Its last token has moved out. To complete as well would make a second token behind it.
    if (!keeps && !activating.isEmpty()) return AfterEndings.TERMINATE;
    // The worker hears of an activity that takes the place of another when that one ends.
    boolean asks = work != null && !activating.contains(key);
    return asks ? AfterEndings.ASK_WORKER : AfterEndings.CONTINUE;
  }

  @Override
  public void adaptMigrated(ElementInstance self, Element from, Turn turn) {
    MigratedContainers.adaptAdHoc(self, (AdHocSubProcess) from, this, turn);
  }

  @Override
  public void onChildLeft(ElementInstance self, Turn turn) {
    AdHocSubProcesses.left(self, this, turn);
  }

  @Override
  public void continueAfterTermination(ElementInstance self, Turn turn) {
    AdHocSubProcesses.lose(self, turn);
  }

  @Override
  public void enterInterruptingEvent(
      ElementInstance self, int event, JsonObject variables, Turn turn) {
    AdHocSubProcesses.takeOver(self, event, variables, turn);
  }
}
