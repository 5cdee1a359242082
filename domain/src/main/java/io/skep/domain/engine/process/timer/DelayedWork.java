package io.skep.domain.engine.process.timer;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.event.ErrorEndEvent;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.event.SignalThrowEvent;
import io.skep.domain.engine.process.element.gateway.EventBasedGateway;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.element.task.ReceiveTask;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.queue.CalledInstances;
import io.skep.domain.engine.process.queue.Delays;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Decides whether a timer that was started late is a deadline for something that is late too. A
/// request that a pause has held back must not find its deadline passed at the resumption.
@NullMarked
public final class DelayedWork {
  private DelayedWork() {}

  /// Whether a timer of an element instance can end something else. Otherwise it is a plain wait.
  static boolean hasDeadline(ElementInstance holder) {
    return !(holder.element() instanceof IntermediateCatchEvent)
        || holder.definition().model().elements().stream()
            .anyMatch(each -> each.endsScope() || each instanceof ErrorEndEvent);
  }

  /// Whether an element instance is work itself, such as a service task or a user task.
  static boolean isTask(ElementInstance holder) {
    return !isScope(holder)
        && !(holder.element() instanceof IntermediateCatchEvent)
        && !(holder.element() instanceof EventBasedGateway)
        && !(holder.element() instanceof ReceiveTask);
  }

  /// Whether an element instance has other elements in it, or has called a process.
  static boolean isScope(ElementInstance holder) {
    return holder.element() instanceof Container || holder.element() instanceof CallActivity;
  }

  /// Whether all tokens in a scope wait for events. One that is too large to search has work.
  public static boolean onlyWaits(ElementInstance scope, Turn turn) {
    var found = new ArrayList<>(List.of(scope.key()));
    for (int i = 0; i < found.size(); i++) {
      ElementInstance at = turn.state().elements().get(found.get(i));
      if (at == null || !isIdle(at)) return false;
      if (at.calledKey() != 0) found.add(at.calledKey());
      for (long key = at.firstChild(); key != 0; key = nextSibling(key, turn)) {
        if (found.size() >= Delays.MAX_SEARCHED_ELEMENTS) return false;
        found.add(key);
      }
    }
    return true;
  }

  private static long nextSibling(long key, Turn turn) {
    return turn.state().elements().get(key).nextSibling();
  }

  /// Whether an element instance needs nothing from a worker, a user or an operator.
  private static boolean isIdle(ElementInstance at) {
    return at.isActive()
        && !(at.element() instanceof AdHocSubProcess)
        && at.part(PartKind.JOB) == 0
        && at.part(PartKind.USER_TASK) == 0
        && at.part(PartKind.INCIDENT) == 0;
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
