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
/// @param inner the index of its [AdHocActivation], which contains the activities
/// @param activities a JSON list that describes the available activities to workers and clients
/// @param first evaluates to the IDs of the activities that start immediately; `null` for none
/// @param results the name of the output collection; empty if results are not collected
/// @param result evaluates to the result of one activity; `null` if results are not collected
/// @param completion the completion condition, evaluated when an activity ends; if `null`, the
///   sub-process completes when nothing is active
/// @param endsRest whether completion terminates the active activities instead of waiting for them
/// @param work the job with which a worker chooses the next activities; `null` if no worker does
/// @param formerActivities `activities` for logic versions 1 to 3, in which parameters are named by
///   the last part of their path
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
    // Its last token has moved out. Completing would create a second token after it.
    if (!keeps && !activating.isEmpty()) return AfterEndings.TERMINATE;
    // If another activity replaces the terminated one, the worker is asked when that one ends.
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
