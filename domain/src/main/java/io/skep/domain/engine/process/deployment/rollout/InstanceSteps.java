package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.rollout.GuardPoint.Kind;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.ElementEvent.LifeEvent;
import io.skep.domain.engine.process.element.ElementEvent.RolloutMarksChanged;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.definition.MessageDefinition;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Finds the events that matter to a guard: an instance reaches an element, or begins or ends a
/// wait for a worker or a message. Timers and user tasks are intended waits, and are not timed.
public final class InstanceSteps {
  private InstanceSteps() {}

  /// Counts an event that is about to be applied.
  public static void before(Event event, Turn turn) {
    if (event instanceof LifeEvent life) before(life, turn);
    else if (event instanceof JobEvent job) before(job, turn);
  }

  private static void before(LifeEvent event, Turn turn) {
    Place place = event.place();
    Element element = place.element();
    boolean isProcess = place.scopeKey() == 0;
    switch (event) {
      case ElementEvent.ElementActivating _ when !isProcess ->
          count(place, each -> each.reach(Kind.ENTRY, place), turn);
      case ElementEvent.ElementActivated _ when awaitsMessage(element) ->
          count(place, each -> each.beginWait(Kind.MESSAGE, place), turn);
      case ElementEvent.ElementCompleting _ when !isProcess -> {
        if (awaitsMessage(element))
          count(place, each -> each.endWait(Kind.MESSAGE, place, true), turn);
        if (element.node().outputs() != null || !element.node().listeners().isEmpty())
          count(place, each -> each.reach(Kind.EXIT, place), turn);
      }
      case ElementEvent.ElementTerminating _ when awaitsMessage(element) ->
          count(place, each -> each.endWait(Kind.MESSAGE, place, false), turn);
      case ElementEvent.ElementCompleted _, ElementEvent.ElementTerminated _ when isProcess ->
          count(place, CountedInstance::cancelWaits, turn);
      case ElementEvent.InstanceSuspended _ -> count(place, CountedInstance::cancelWaits, turn);
      case ElementEvent.ElementMigrated _ -> forget(place, turn);
      default -> {}
    }
  }

  private static void before(JobEvent event, Turn turn) {
    Place place = event.origin().place();
    if (place.element().type() == ElementType.USER_TASK
        && event.origin().kind() == JobKind.BPMN_ELEMENT) return;
    switch (event) {
      case JobEvent.JobCreated _ -> count(place, each -> each.beginWait(Kind.JOB, place), turn);
      case JobEvent.JobActivated _ -> count(place, each -> each.serve(place), turn);
      case JobEvent.JobCompleted _ ->
          count(place, each -> each.endWait(Kind.JOB, place, true), turn);
      case JobEvent.JobCanceled _ ->
          count(place, each -> each.endWait(Kind.JOB, place, false), turn);
      default -> {}
    }
  }

  private static boolean awaitsMessage(Element element) {
    return element instanceof ReceiveTask
        || (element instanceof IntermediateCatchEvent(_, var event)
            && (event instanceof MessageDefinition || event instanceof SignalDefinition));
  }

  /// A migrated instance belongs to neither version.
  private static void forget(Place place, Turn turn) {
    count(place, CountedInstance::cancelWaits, turn);
    long key = place.processInstanceKey();
    if (!turn.state().elements().get(key).rolloutMarks().isEmpty())
      turn.append(new RolloutMarksChanged(key, List.of()));
  }

  /// Counts a step for each rollout of an instance. Removes the marks that no longer count.
  static void count(Place place, Consumer<CountedInstance> step, Turn turn) {
    ElementInstance root = turn.state().elements().get(place.processInstanceKey());
    if (root == null || root.rolloutMarks().isEmpty()) return;
    List<RolloutMark> before = root.rolloutMarks();
    var after = new ArrayList<RolloutMark>(before.size());
    for (RolloutMark mark : before) {
      Rollout rollout = Rollouts.of(turn.state()).running(mark.rolloutId());
      if (rollout == null
          || !turn.state().guards().watch(rollout.id()).periods().contains(mark.period())) continue;
      var instance = new CountedInstance(rollout, mark, turn);
      step.accept(instance);
      after.add(instance.mark());
    }
    if (!after.equals(before)) turn.append(new RolloutMarksChanged(root.key(), List.copyOf(after)));
  }
}
