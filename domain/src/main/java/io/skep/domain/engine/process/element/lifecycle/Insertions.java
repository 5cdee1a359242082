package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.EnterElement;
import io.skep.domain.engine.process.element.ElementEvent.Cause;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivated;
import io.skep.domain.engine.process.element.ElementEvent.ElementActivating;
import io.skep.domain.engine.process.element.ElementEvent.TokenDropped;
import io.skep.domain.engine.process.element.ElementEvent.TokensSpent;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/// Enters elements without a sequence flow, for modifications and start instructions, and creates
/// the missing scopes around them.
public final class Insertions {
  private Insertions() {}

  /// Returns `false` if a pause stops the token at the element.
  static boolean enter(EnterElement command, Turn turn) {
    if (command.steps() > 0) {
      turn.then(
          new EnterElement(
              command.scopeKey(), command.element(), command.variables(), command.steps() - 1));
      return true;
    }
    if (!comesAfterTerminations(command, turn))
      return enter(command.scopeKey(), command.element(), command.variables(), turn);
    turn.then(command);
    return true;
  }

  /// Keeps Zeebe's order of records: a modification's terminations come before its activations. It
  /// does not wait for listeners, because the modification may be meant to bypass their worker.
  private static boolean comesAfterTerminations(EnterElement command, Turn turn) {
    if (command.steps() != EnterElement.AFTER_TERMINATIONS) return false;
    ElementInstance scope = turn.state().elements().get(command.scopeKey());
    return scope != null && Terminations.areQueuedIn(scope, turn);
  }

  private static boolean enter(long scopeKey, int index, JsonObject variables, Turn turn) {
    ElementInstance scope = turn.state().elements().get(scopeKey);
    if (scope == null || !scope.isActive()) return true;
    if (scope.isInterrupted()) {
      Scopes.dropToken(scopeKey, turn);
      return true;
    }
    Element element = scope.definition().model().element(index);
    if (element.isJoin()) {
      // A token that waits at a join cannot carry variables.
      if (variables.size() == 0 && waitAt(element, scope, turn)) return true;
      takeAlong(element, scope, turn);
    }
    Place place = Elements.placeIn(scope, element, turn);
    turn.append(new ElementActivating(place, Cause.TOKEN, turn.startTimeMs()));
    Variables.setLocal(place.key(), place.processInstanceKey(), variables, turn);
    return Elements.beginUnlessStopped(place.key(), turn);
  }

  /// A token that is inserted at a join replaces the tokens that can no longer arrive, and waits
  /// for the others. If all can still arrive, the user wants the join to fire without them.
  ///
  /// @return whether the token waits
  private static boolean waitAt(Element join, ElementInstance scope, Turn turn) {
    BitSet reached = InclusiveJoin.stillReached(join, scope, turn);
    List<Flow> incoming = join.node().incoming();
    var deserted = new ArrayList<Flow>();
    boolean isAnyAwaited = false;
    for (int i = 0; i < incoming.size(); i++) {
      if (scope.tokensOn(incoming.get(i)) > 0) continue;
      if (reached.get(i)) isAnyAwaited = true;
      else deserted.add(incoming.get(i));
    }
    if (!isAnyAwaited || deserted.isEmpty()) return false;
    for (Flow flow : deserted) {
      Element source = scope.definition().model().element(flow.source());
      Elements.take(flow, Elements.placeIn(scope, source, turn), turn);
    }
    turn.append(new TokenDropped(scope.key()));
    return true;
  }

  /// Consumes one waiting token of each incoming flow when an inserted token fires the join.
  private static void takeAlong(Element join, ElementInstance scope, Turn turn) {
    List<Flow> arrived =
        join.node().incoming().stream().filter(flow -> scope.tokensOn(flow) > 0).toList();
    if (!arrived.isEmpty()) turn.append(new TokensSpent(scope.key(), arrived));
  }

  /// Creates an active instance of a container to hold inserted elements. Its start event does not
  /// run, and its input mappings are not applied.
  ///
  /// @return the key of the new instance
  public static long makeScope(long aroundKey, Element container, JsonObject variables, Turn turn) {
    Place place = Elements.placeIn(turn.state().elements().get(aroundKey), container, turn);
    turn.append(new ElementActivating(place, Cause.START, turn.startTimeMs()));
    Variables.setLocal(place.key(), place.processInstanceKey(), variables, turn);
    holdOpen(place, turn);
    container.prepare(turn.state().elements().get(place.key()), turn);
    return place.key();
  }

  /// Creates a process instance to hold inserted elements, as [#makeScope] does for a container.
  public static void makeProcess(Place place, InstanceDetails details, Turn turn) {
    turn.append(new ElementActivating(place, Cause.START, turn.startTimeMs()));
    Elements.started(place.key(), details, turn);
    holdOpen(place, turn);
  }

  private static void holdOpen(Place place, Turn turn) {
    ElementInstance self = turn.state().elements().get(place.key());
    DeferredEvents.open(self, Subscriptions.awaitedEvents(self), turn);
    turn.append(new ElementActivated(place));
  }
}
