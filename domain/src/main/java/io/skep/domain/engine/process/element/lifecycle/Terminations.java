package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.camunda7.Camunda7Mappings;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateEmptied;
import io.skep.domain.engine.process.element.ElementEvent.CalledProcessEnded;
import io.skep.domain.engine.process.element.ElementEvent.ElementTerminated;
import io.skep.domain.engine.process.element.ElementEvent.ElementTerminating;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.multiinstance.OutputCollections;
import io.skep.domain.engine.process.element.task.NativeUserTask;
import io.skep.domain.engine.process.instance.Instances;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.message.CatchUps;
import io.skep.domain.engine.process.message.Messages;

/// Terminates element instances: first their parts, then their children, then the instances
/// themselves. [Endings] decides what happens next in the enclosing scope.
public final class Terminations {
  private Terminations() {}

  static void terminate(long key, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (self == null) return;
    if (self.state() == ElementState.TERMINATING) {
      // All canceling listeners of the user task have run.
      if (self.element() instanceof NativeUserTask && self.partCount() == 0) terminated(key, turn);
      return;
    }
    CatchUps.abort(self, turn);
    turn.append(new ElementTerminating(self.place()));
    if (!endParts(key, turn)) return;
    if (self.hasChildren()) Scopes.terminateChildren(key, turn);
    else if (self.calledKey() != 0) turn.then(new TerminateElement(self.calledKey()));
    else terminated(key, turn);
  }

  /// Terminates a scope that a modification has emptied. Children that can end immediately end
  /// first. The scope waits for the others like any terminated scope.
  static void terminateEmptied(TerminateEmptied step, Turn turn) {
    ElementInstance scope = turn.state().elements().get(step.elementInstanceKey());
    if (scope == null) return;
    if (areQueuedIn(scope, turn)) turn.then(step);
    else terminate(scope.key(), turn);
  }

  /// Whether the turn has a pending step that terminates an element in this element's process
  /// instance, or in an instance that it has called.
  static boolean areQueuedIn(ElementInstance element, Turn turn) {
    long rootKey = element.processInstanceKey();
    return turn.hasFollowUp(
        step -> step instanceof TerminateElement(long key) && liesIn(key, rootKey, turn));
  }

  private static boolean liesIn(long key, long rootKey, Turn turn) {
    ElementInstance at = turn.state().elements().get(key);
    while (at != null && at.processInstanceKey() != rootKey)
      at = turn.state().elements().get(at.aroundKey());
    return at != null;
  }

  /// Ends all parts of an element instance, kind by kind. Ending one part may end others.
  ///
  /// @return `false` if a task listener must run first; the instance is terminated again afterward
  public static boolean endParts(long key, Turn turn) {
    return endPartsBut(null, key, turn);
  }

  /// Like [#endParts], except for one kind.
  ///
  /// @param kept the kind that stays, `null` if none does
  static boolean endPartsBut(PartKind kept, long key, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    for (int next; (next = nextToEnd(self, kept)) >= 0; ) {
      PartKind kind = self.partKind(next);
      kind.end(self.partKey(next), self, turn);
      self = turn.state().elements().get(key);
      if (kind == PartKind.USER_TASK && self.part(kind) != 0) return false;
    }
    return true;
  }

  /// The index of the next part to end, -1 if none is left.
  private static int nextToEnd(ElementInstance self, PartKind kept) {
    int next = -1;
    for (int i = 0; i < self.partCount(); i++) {
      PartKind kind = self.partKind(i);
      if (kind != kept && (next < 0 || kind.compareTo(self.partKind(next)) < 0)) next = i;
    }
    return next;
  }

  /// Finishes a termination after all children have ended, unless cancel listeners must run first.
  static void terminated(long key, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (!waitsForCancelListeners(self, turn)) endTerminated(self, turn);
  }

  private static boolean waitsForCancelListeners(ElementInstance self, Turn turn) {
    return self.scopeKey() == 0
        && !self.element().node().listeners().isEmpty()
        && ExecutionListeners.call(self, JobKind.CANCEL_LISTENER, 0, turn);
  }

  /// Ends an instance, and each enclosing instance that was only waiting for it. Uses a loop,
  /// because the nesting may be too deep for the thread's stack.
  static void endTerminated(ElementInstance self, Turn turn) {
    for (long next = endOne(self, turn); next != 0; ) {
      ElementInstance around = turn.state().elements().get(next);
      next = waitsForCancelListeners(around, turn) ? 0 : endOne(around, turn);
    }
  }

  /// @return the key of the enclosing instance if it has to end now, else 0
  private static long endOne(ElementInstance self, Turn turn) {
    long key = self.key();
    if (self.scopeKey() == 0) {
      Instances.abandonResult(key, turn);
      if (self.details().isCounted()) UniqueIds.release(self, turn);
      Messages.release(key, turn);
    }
    if (self.callerKey() != 0) turn.append(new CalledProcessEnded(self.callerKey()));
    Camunda7Mappings.applyOutputsOfTerminated(self, turn);
    OutputCollections.writeAtEnd(self, turn);
    turn.append(new ElementTerminated(self.place()));
    if (self.aroundKey() == 0) return 0;
    ElementInstance around = turn.state().elements().get(self.aroundKey());
    if (around.state() == ElementState.TERMINATING) return around.hasChildren() ? 0 : around.key();
    // The call activity is not terminating yet, so its own parts still have to be ended.
    if (self.scopeKey() == 0) turn.then(new TerminateElement(around.key()));
    else Endings.ended(self, around, turn);
    return 0;
  }
}
