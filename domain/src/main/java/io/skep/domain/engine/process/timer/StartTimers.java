package io.skep.domain.engine.process.timer;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.rollout.EventStart;
import io.skep.domain.engine.process.element.event.TimerStartEvent;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.timer.StartTimerEvent.*;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.json.Json;
import java.time.DateTimeException;
import java.util.List;

/// Creates and fires the timers of timer start events. Only the newest version of a process has
/// such timers, and only on the partition where it was deployed.
public final class StartTimers {
  private StartTimers() {}

  /// Replaces the timers of a process after another version has become the newest, or none is left.
  ///
  /// @param before the timers of the version that was the newest
  /// @param latest `null` if there is none
  /// @param again whether `latest` has been the newest before; its past dates are then skipped
  public static void renew(
      List<StartTimer> before, ProcessDefinition latest, boolean again, Turn turn) {
    for (StartTimer timer : before) turn.append(new StartTimerCanceled(timer));
    if (latest == null || Routing.ofKey(latest.key()) != turn.state().partitionId()) return;
    for (Element element : latest.model().elements()) {
      if (!(element instanceof TimerStartEvent event)) continue;
      Timer.Start start = set(event, latest, turn);
      if (start == null) continue;
      boolean isPast = start.interval().isEmpty() && start.dueAtMs() < turn.nowMs();
      boolean isSkipped = again && isPast;
      // A single date replaces the missed one, and a timer that is due already makes up for it.
      if (isSkipped || (!start.interval().isEmpty() && start.dueAtMs() > turn.nowMs()))
        StartPauses.keepMissedDate(before, latest, event, !isSkipped, turn);
      if (!isSkipped) create(latest, start, turn);
    }
  }

  /// The partition's time was set back. A cycle that has run ahead with it continues from now.
  public static void timeWasReset(Turn turn) {
    for (StartTimer timer : turn.state().startTimers().all()) {
      Timer.Start old = timer.start();
      // A date that an operator has set stays.
      if (old.interval().isEmpty() || old.regularAtMs() != 0) continue;
      var event = (TimerStartEvent) timer.definition().model().element(old.element());
      Timer.Start next = set(event, timer.definition(), turn);
      if (next != null && next.dueAtMs() < turn.nowMs())
        next = Timers.after(next, old.repetitions(), turn.nowMs(), turn);
      if (next == null || next.dueAtMs() >= old.dueAtMs()) continue;
      turn.append(new StartTimerCanceled(timer));
      var start = new Timer.Start(old.element(), next.dueAtMs(), old.repetitions(), old.interval());
      create(timer.definition(), start, turn);
    }
  }

  /// Computes the schedule of a start event, or returns `null` if that fails now. An expression
  /// that could not be evaluated at deployment was already rejected then.
  static Timer.Start set(TimerStartEvent event, ProcessDefinition definition, Turn turn) {
    TimerDefinition timer = event.timer();
    Evaluation evaluation =
        turn.evaluator().evaluateInTenant(timer.expression(), Turn.nothing(), definition);
    if (!(evaluation instanceof Evaluation.Value value)) return null;
    try {
      return Timers.set(
          event.index(), timer.kind(), Json.unquote(value.json()), turn.nowMs(), turn);
    } catch (DateTimeException e) {
      return null;
    }
  }

  /// Sets a start timer, paused if those of its process are, and returns its key.
  static long create(ProcessDefinition definition, Timer.Start start, Turn turn) {
    boolean isPaused =
        turn.state().startTimers().isPaused(definition.bpmnProcessId(), definition.tenantId());
    long key = turn.nextKey();
    turn.append(new StartTimerCreated(new StartTimer(key, definition, start, isPaused)));
    return key;
  }

  /// Fires a start timer. Returns the key of the new instance, or 0 if there is no such timer.
  static long trigger(long key, Turn turn) {
    StartTimer timer = turn.state().startTimers().get(key);
    if (timer == null) return 0;
    turn.append(new StartTimerTriggered(timer));
    long instanceKey = turn.nextKey();
    EventStart start =
        new EventStart(timer.definition(), timer.start().element())
            .rolledOut("", Turn.nothing(), turn);
    Elements.enterProcess(instanceKey, start.definition(), start.event(), Turn.nothing(), turn);
    Timer.Start next = Timers.next(timer.start(), turn.nowMs(), turn);
    if (next != null) create(timer.definition(), next, turn);
    return instanceKey;
  }
}
