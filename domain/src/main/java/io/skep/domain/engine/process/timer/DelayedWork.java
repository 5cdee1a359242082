package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.queue.CalledInstances;
import io.skep.domain.engine.process.queue.Delays;
import org.jspecify.annotations.NullMarked;

/// Decides whether a timer that was started late is a deadline for something that is late too. A
/// request that a pause has held back must not find its deadline passed at the resumption.
@NullMarked
final class DelayedWork {
  private DelayedWork() {}

  /// Whether a timer of an element instance can end something else. Otherwise it is a plain wait.
  static boolean hasDeadline(ElementInstance holder) {
    return !(holder.element() instanceof IntermediateCatchEvent)
        || holder.definition().model().elements().stream()
            .anyMatch(each -> each.endsScope() || each instanceof ErrorEndEvent);
  }

  /// Whether anybody may have been asked late for the answer that an element instance waits for.
  static boolean exists(ElementInstance holder, Turn turn) {
    return holder.definition().model().elements().stream()
            .anyMatch(SignalThrowEvent.class::isInstance)
        || hasWork(holder, turn);
  }

  /// A call hierarchy that is too large to search is taken to have work.
  private static boolean hasWork(ElementInstance holder, Turn turn) {
    long left = Delays.MAX_SEARCHED_ELEMENTS;
    for (long key : CalledInstances.of(Delays.rootOf(holder, turn), left, turn)) {
      ElementInstance process = turn.state().elements().get(key);
      left -= process.owner().elements();
      if (left < 0) return true;
      for (ElementInstance at : Children.withDescendants(process, turn))
        if (at.part(PartKind.JOB) != 0 || at.part(PartKind.USER_TASK) != 0) return true;
    }
    return false;
  }
}
