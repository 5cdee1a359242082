package io.skep.domain.engine.operation.modification;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Mappings;
import io.skep.domain.engine.process.element.AfterEndings;
import io.skep.domain.engine.process.element.ElementCommand.TerminateElement;
import io.skep.domain.engine.process.element.ElementCommand.TerminateEmptied;
import io.skep.domain.engine.process.element.ElementEvent.VariablesKept;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Endings;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Decides what happens to each scope once the elements that a modification terminates have ended.
/// An empty scope is terminated, and all others continue. An empty ad-hoc sub-process also
/// continues, unless the modification activates an element outside it.
final class ModifiedScopes {
  private final Set<Long> ending;
  private final Set<Long> gaining;
  private final Turn turn;

  /// By the keys of scopes, inner ones first.
  private final Map<Long, AfterEndings> afterEndings = new LinkedHashMap<>();

  private final boolean endsInstance;

  /// @param ending keys of the instances that are terminated
  /// @param gaining keys of the scopes that contain an activation, at any depth
  ModifiedScopes(ElementInstance root, Set<Long> ending, Set<Long> gaining, Turn turn) {
    this.ending = ending;
    this.gaining = gaining;
    this.turn = turn;
    endsInstance = ends(root);
  }

  /// Whether nothing is left of the process instance.
  boolean endsInstance() {
    return endsInstance;
  }

  /// Records the decision for each scope, and terminates the elements.
  void terminate() {
    afterEndings.forEach((key, then) -> Endings.await(key, then, turn));
    for (long key : ending) turn.then(new TerminateElement(key));
    for (long key : afterEndings.keySet())
      if (isEmptied(key) && !isEmptied(turn.state().elements().get(key).scopeKey()))
        turn.then(new TerminateEmptied(key));
  }

  /// Prevents the output parameters of terminated elements from overwriting these variables.
  ///
  /// @param names an object whose values are `null`
  void keep(JsonObject names) {
    var terminated = new ArrayList<ElementInstance>();
    for (long key : ending)
      for (ElementInstance each : Children.withDescendants(turn.state().elements().get(key), turn))
        terminated.add(each);
    for (long key : afterEndings.keySet())
      if (isEmptied(key)) terminated.add(turn.state().elements().get(key));
    for (ElementInstance each : terminated)
      if (Camunda7Mappings.hasOutputParameters(each, turn))
        turn.append(new VariablesKept(each.key(), names));
  }

  private boolean isEmptied(long key) {
    return afterEndings.get(key) == AfterEndings.TERMINATE;
  }

  /// Whether the modification terminates an instance. Records the decisions for its scopes.
  private boolean ends(ElementInstance instance) {
    if (instance.isTerminating()) return false;
    if (ending.contains(instance.key())) return true;
    // An event has already decided how this instance continues.
    if (instance.isInterrupted() || instance.endedBy() >= 0) return false;
    boolean loses = false;
    boolean keeps = !instance.hasNoTokens() || gaining.contains(instance.key());
    for (ElementInstance child : Children.of(instance, turn)) {
      if (ends(child)) loses = true;
      else if (!child.isTerminating()) keeps = true;
    }
    if (!loses) return false;
    AfterEndings then = instance.element().afterModification(instance.key(), keeps, gaining);
    afterEndings.put(instance.key(), then);
    return then == AfterEndings.TERMINATE;
  }
}
