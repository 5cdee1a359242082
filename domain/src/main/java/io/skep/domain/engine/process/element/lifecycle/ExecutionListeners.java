package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.camunda7.Camunda7Variables;
import io.skep.domain.engine.process.element.ElementEvent.ListenerReached;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Listener;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.Jobs;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;

/// Runs the execution listeners of an element, one after the other, while the element waits.
final class ExecutionListeners {
  private ExecutionListeners() {}

  /// Whether the element has a start listener.
  static boolean hearStart(Element element) {
    return hear(element, JobKind.START_LISTENER);
  }

  /// Whether the element has an end listener.
  static boolean hearEnd(Element element) {
    return hear(element, JobKind.END_LISTENER);
  }

  private static boolean hear(Element element, JobKind kind) {
    var listeners = element.node().listeners();
    for (int i = 0; i < listeners.size(); i++) if (listeners.get(i).kind() == kind) return true;
    return false;
  }

  /// Whether the instance has reached or passed its end listeners.
  static boolean haveHeardEnd(ElementInstance self) {
    var listeners = self.element().node().listeners();
    int reached = self.listener();
    // A migration may have removed all end listeners.
    return reached == listeners.size()
        || (reached >= 0 && listeners.get(reached).kind() == JobKind.END_LISTENER);
  }

  /// Calls the first listener of an element that is starting.
  ///
  /// @return as from [#call]
  static boolean begin(ElementInstance self, Turn turn) {
    return call(self, self.element().firstListenerKind(), 0, turn);
  }

  /// Creates the job of the next listener of a kind, if there is one.
  ///
  /// @param from the index in [Node#listeners] at which the search starts
  /// @return whether the element has to wait for a worker or for the resolution of an incident
  static boolean call(ElementInstance self, JobKind kind, int from, Turn turn) {
    var listeners = self.element().node().listeners();
    for (int i = from; i < listeners.size(); i++) {
      Listener listener = listeners.get(i);
      if (listener.kind() != kind) continue;
      turn.append(new ListenerReached(self.key(), i));
      Jobs.Offer offer = Jobs.offer(self, listener, listener.headers(), turn);
      if (offer != null) Jobs.create(self, offer, turn);
      return true;
    }
    return false;
  }

  /// Continues after a listener's job has completed: calls the next listener, or resumes the
  /// element's life cycle.
  static void goOn(long key, JsonObject variables, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (self == null || Elements.isDoomed(self, turn)) return;
    int next = self.listener() + 1;
    switch (self.state()) {
      case ACTIVATING -> {
        if (Camunda7Rules.applyTo(self, turn)) Camunda7Variables.set(self, variables, turn);
        else Variables.setLocal(key, self.processInstanceKey(), variables, turn);
        if (call(self, self.element().firstListenerKind(), next, turn)) return;
        // Before-all listeners run once, even if the input collection then fails to evaluate.
        if (isBeforeAll(self))
          turn.append(new ListenerReached(key, self.element().node().listeners().size()));
        Elements.arrive(turn.state().elements().get(key), turn);
      }
      case COMPLETING -> {
        Completions.takeFromListener(self, variables, turn);
        if (!call(self, JobKind.END_LISTENER, next, turn)) Completions.afterListeners(self, turn);
      }
      case TERMINATING -> {
        if (!isCancelPending(self)) return;
        if (Camunda7Rules.applyTo(self, turn)) Camunda7Variables.set(self, variables, turn);
        else Variables.merge(key, variables, turn);
        if (!call(self, JobKind.CANCEL_LISTENER, next, turn))
          Terminations.endTerminated(self, turn);
      }
      // The listener's result is stale.
      case ACTIVATED -> {}
    }
  }

  /// Whether all before-all listeners of a multi-instance activity have run.
  static boolean areAllTold(ElementInstance self) {
    return isBeforeAll(self) && self.listener() == self.element().node().listeners().size();
  }

  private static boolean isBeforeAll(ElementInstance self) {
    return self.element().firstListenerKind() == JobKind.BEFORE_ALL_LISTENER;
  }

  /// Runs the cancel listeners of a process instance again, from the first one.
  static void resumeCancel(ElementInstance self, Turn turn) {
    if (isCancelPending(self)) call(self, JobKind.CANCEL_LISTENER, 0, turn);
  }

  /// Whether a terminating process instance has reached its cancel listeners and has no open job.
  /// Listener results from before the termination are ignored.
  private static boolean isCancelPending(ElementInstance self) {
    if (self.scopeKey() != 0 || self.hasChildren() || self.partCount() > 0) return false;
    var listeners = self.element().node().listeners();
    int reached = self.listener();
    return reached >= 0 && listeners.get(reached).kind() == JobKind.CANCEL_LISTENER;
  }
}
