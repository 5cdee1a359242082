package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Mappings;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.camunda7.Camunda7Variables;
import io.skep.domain.engine.process.compensation.Compensations;
import io.skep.domain.engine.process.element.ElementEvent.CountDeferred;
import io.skep.domain.engine.process.element.ElementEvent.ElementCompleting;
import io.skep.domain.engine.process.element.ElementEvent.ListenerReached;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementInstanceTable;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcess;
import io.skep.domain.engine.process.element.adhoc.AdHocSubProcesses;
import io.skep.domain.engine.process.element.event.Subscription;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.multiinstance.MultiInstances;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.variable.VariableScope;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;

/// Completes element instances. It applies the output mappings, runs the end listeners, and then
/// **counts** the activity: collects its result, evaluates the completion condition of its scope,
/// and records it for compensation.
public final class Completions {
  private Completions() {}

  static void complete(long key, JsonObject variables, Turn turn) {
    ElementInstance self = turn.state().elements().get(key);
    if (self == null || !self.isActive() || !self.isEmpty() || Elements.isDoomed(self, turn))
      return;
    if (!variables.isEmpty() && Camunda7Rules.applyTo(self, turn)) {
      if (Camunda7Variables.setResult(self, variables, turn)) complete(key, Turn.nothing(), turn);
      return;
    }
    turn.append(new ElementCompleting(self.place()));
    finish(self, variables, turn);
  }

  private static void finish(ElementInstance self, JsonObject variables, Turn turn) {
    if (!mapsAfterListeners(self, turn) && !applyOutputs(self, variables, turn)) {
      closeSubscriptions(self.key(), turn);
      return;
    }
    boolean isHeard = ExecutionListeners.hearEnd(self.element());
    if (isHeard && self.scopeKey() != 0 && !turn.replays(Replayed.COUNTED_BEFORE_LISTENERS)) {
      turn.append(new CountDeferred(self.key()));
      // A scope passes its compensations to its parent only when it is counted.
      PartKind kept = self.element() instanceof Container ? PartKind.COMPENSATION : null;
      Terminations.endPartsBut(kept, self.key(), turn);
    } else if (!count(self, turn)) {
      return;
    }
    if (isHeard) ExecutionListeners.call(self, JobKind.END_LISTENER, 0, turn);
    else Elements.leave(self, turn);
  }

  /// Whether the output mappings of an element wait for its end listeners, as in Camunda 7.
  private static boolean mapsAfterListeners(ElementInstance self, Turn turn) {
    return Camunda7Mappings.hasOutputParameters(self, turn)
        && ExecutionListeners.hearEnd(self.element());
  }

  /// @return `false` if there is an incident
  private static boolean applyOutputs(ElementInstance self, JsonObject variables, Turn turn) {
    if (Camunda7Mappings.hasOutputParameters(self, turn))
      return Camunda7Mappings.applyOutputs(self, /* isInterrupted */ false, turn);
    Node node = self.element().node();
    if (node.outputs() == null) {
      ResultVariables.propagate(self, variables, turn);
      return true;
    }
    Variables.setLocal(self.key(), self.processInstanceKey(), variables, turn);
    var mappings = new OutputMappings(self, turn);
    JsonObject outputs = mappings.evaluate();
    if (outputs == null) return false;
    if (self.element() instanceof AdHocSubProcess && !turn.replays(Replayed.PARTIAL_AD_HOC_RESULTS))
      Variables.merge(self.scopeKey(), Scopes.results(self, turn), turn);
    mappings.write(outputs);
    return true;
  }

  /// Closes the subscriptions of an element whose work is done but which has an incident, so that
  /// no event discards its result.
  private static void closeSubscriptions(long key, Turn turn) {
    if (turn.replays(Replayed.EVENTS_WHILE_COMPLETING)) return;
    ElementInstanceTable elements = turn.state().elements();
    // Backward, so that the remaining parts keep their indexes.
    for (int i = elements.get(key).partCount() - 1; i >= 0; i--) {
      ElementInstance self = elements.get(key);
      if (elements.parts(self.partKind(i)).get(self.partKey(i)) instanceof Subscription<?>)
        self.end(self.partKey(i), turn);
    }
  }

  /// Sets the variables that an end listener has returned.
  static void takeFromListener(ElementInstance self, JsonObject variables, Turn turn) {
    if (Camunda7Rules.applyTo(self, turn)) {
      Camunda7Variables.set(self, variables, turn);
      return;
    }
    if (self.isUncounted() && MultiInstances.isIteration(self)) updateLocal(self, variables, turn);
    // The element's local variables end with it, so merge into the enclosing scope.
    Variables.merge(self.scopeKey() == 0 ? self.key() : self.scopeKey(), variables, turn);
  }

  /// Updates existing local variables, which a loop's result and completion condition read first.
  private static void updateLocal(ElementInstance self, JsonObject variables, Turn turn) {
    VariableScope local = turn.state().variables().get(self.key());
    if (local == null) return;
    var hidden = new JsonObject.Builder();
    for (int i = 0; i < variables.size(); i++)
      if (local.indexOf(variables.name(i)) >= 0) hidden.append(variables.name(i), variables, i);
    Variables.setLocal(self.key(), self.processInstanceKey(), hidden.build(), turn);
  }

  /// Continues after the last end listener. Logic versions 1 to 3 count the activity before the
  /// listeners.
  static void afterListeners(ElementInstance self, Turn turn) {
    // A migration may have removed the listeners that the mappings have waited for.
    boolean maps = self.isUncounted() && Camunda7Mappings.hasOutputParameters(self, turn);
    if (maps && !applyOutputs(self, Turn.nothing(), turn)) resumeAtCount(self, turn);
    else if (!self.isUncounted() || count(self, turn)) Elements.leave(self, turn);
  }

  /// Counts an activity as completed, and ends its parts.
  ///
  /// @return `false` if there is an incident
  private static boolean count(ElementInstance self, Turn turn) {
    if (!collect(self, turn)) {
      if (!turn.replays(Replayed.COUNTED_BEFORE_LISTENERS)) resumeAtCount(self, turn);
      closeSubscriptions(self.key(), turn);
      return false;
    }
    Compensations.remember(self, turn);
    Terminations.endParts(self.key(), turn);
    return true;
  }

  private static boolean collect(ElementInstance self, Turn turn) {
    if (MultiInstances.isIteration(self)) return MultiInstances.collect(self, turn);
    return !AdHocSubProcesses.hasResult(self, turn) || AdHocSubProcesses.collect(self, turn);
  }

  /// Records the progress, so that resolving the incident repeats neither mappings nor listeners.
  private static void resumeAtCount(ElementInstance self, Turn turn) {
    if (!self.isUncounted()) turn.append(new CountDeferred(self.key()));
    turn.append(new ListenerReached(self.key(), self.element().node().listeners().size()));
  }

  /// Repeats the completion step that an incident has stopped. If an end listener was reached, the
  /// steps before the listeners are not repeated.
  static void resume(ElementInstance self, Turn turn) {
    if (!self.isUncounted() && !ExecutionListeners.haveHeardEnd(self)) {
      finish(self, Turn.nothing(), turn);
      return;
    }
    boolean areAllTold =
        self.isUncounted() && self.listener() == self.element().node().listeners().size();
    if (areAllTold || !ExecutionListeners.call(self, JobKind.END_LISTENER, 0, turn))
      afterListeners(self, turn);
  }

  /// Whether an activity that has not left yet counts as completed in its scope.
  public static boolean isCounted(ElementInstance self) {
    return !self.isUncounted() && ExecutionListeners.haveHeardEnd(self);
  }
}
