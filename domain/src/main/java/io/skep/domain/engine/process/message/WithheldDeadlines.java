package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.CatchUp;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.AttachedEvent;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.timer.DelayedWork;
import io.skep.domain.engine.process.timer.Timer;
import io.skep.domain.engine.process.timer.TimerControls;
import io.skep.domain.engine.process.timer.Timers;
import org.jspecify.annotations.NullMarked;

/// Keeps a [catch-up][CatchUps] from using up the time that a model allows for work. A duration
/// that started together with withheld work counts from when that work is released. For other
/// timers, see [WithheldDates].
@NullMarked
final class WithheldDeadlines {
  /// A shorter wait is an ordinary round trip. It is not worth the records of a new timer.
  static final long NEGLIGIBLE_MS = 1_000;

  private WithheldDeadlines() {}

  /// Whether a timer is a duration that started together with withheld work.
  static boolean isDeadline(Timer timer, CatchUp catchUp, Turn turn) {
    if (turn.replays(Replayed.DEADLINES_DURING_CATCH_UP)) return false;
    ElementInstance holder = turn.state().elements().get(timer.elementInstanceKey());
    return (timer.key() > catchUp.key() || holder.startedAtMs() >= catchUp.startedAtMs())
        && timer.start().dueAtMs() > withheldAtMs(holder, catchUp)
        && holder.definition().model().element(timer.event()) instanceof AttachedEvent attached
        && attached.event() instanceof TimerDefinition(var kind, _)
        && kind == TimerDefinition.Kind.DURATION
        // A timer that is younger than the work has been moved, and keeps its date.
        && hasWorkAfter(Math.max(timer.key(), catchUp.heldAfterKey()), holder, turn);
  }

  static long withheldAtMs(ElementInstance holder, CatchUp catchUp) {
    return Math.max(holder.startedAtMs(), catchUp.startedAtMs());
  }

  static boolean hasWorkAfter(long key, ElementInstance holder, Turn turn) {
    for (ElementInstance element : Children.withDescendants(holder, turn)) {
      if (element.calledKey() > key
          && !(turn.has(Feature.WHOLE_CAUSES) && DelayedWork.onlyWaits(element, turn))) return true;
      for (int i = 0; i < element.partCount(); i++) {
        PartKind kind = element.partKind(i);
        boolean isWork = kind == PartKind.JOB || kind == PartKind.USER_TASK;
        if (isWork && element.partKey(i) > key) return true;
      }
    }
    return false;
  }

  /// Postpones the deadlines of an instance whose catch-up is about to end.
  static void release(ElementInstance root, CatchUp catchUp, Turn turn) {
    if (turn.nowMs() <= catchUp.startedAtMs()) return;
    for (ElementInstance element : Children.withDescendants(root, turn)) {
      long sinceMs = withheldAtMs(element, catchUp);
      for (long key : element.parts(PartKind.TIMER)) {
        Timer timer = turn.state().timers().get(key);
        if (turn.nowMs() - sinceMs <= NEGLIGIBLE_MS && !Timers.isOverdue(timer, turn)) continue;
        if (isDeadline(timer, catchUp, turn))
          TimerControls.move(timer, turn.after(timer.start().dueAtMs() - sinceMs), turn);
        else WithheldDates.release(timer, catchUp, turn);
      }
    }
  }
}
