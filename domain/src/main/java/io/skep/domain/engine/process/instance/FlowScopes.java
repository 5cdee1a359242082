package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.EnterElement;
import io.skep.domain.engine.process.element.ElementEvent.TokenMade;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.lifecycle.Insertions;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.element.multiinstance.MultiInstance;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// The scopes in which a modification or start instruction activates an element: the innermost
/// existing scope instance, and the scopes that have to be created inside it.
///
/// @param around the innermost existing scope instance
/// @param missing the indexes of the scopes between `around` and the element, outermost first
/// @param problem why the element cannot be activated, `null` if it can
public record FlowScopes(ElementInstance around, List<Integer> missing, String problem) {

  /// Finds the scopes of an element.
  ///
  /// @param before the process instance as it was before the command
  /// @param element index of the element
  /// @param ending keys of instances that are about to end
  public static FlowScopes of(
      ElementInstance before, int element, long ancestorKey, Set<Long> ending, Turn turn) {
    ElementInstance root = turn.state().elements().get(before.key());
    ProcessModel model = root.definition().model();
    ElementInstance from = ancestorKey > 0 ? turn.state().elements().get(ancestorKey) : root;
    if (ancestorKey > 0 && (from == null || !from.isActive()))
      return refused(
          "with an ancestor scope key that does not exist, or is not in an active state: '%d'"
              .formatted(ancestorKey));
    if (from.processInstanceKey() != root.key())
      return refused(
          "with an ancestor scope key that does not belong to the modified process instance: '%d'"
              .formatted(ancestorKey));
    boolean checks = !turn.replays(Replayed.UNCHECKED_ACTIVATIONS);
    FlowScopes scopes = checks ? inHandler(from, element, ending, turn) : null;
    if (scopes == null)
      scopes =
          ancestorKey > 0
              ? below(from, root, element)
              : descend(root, path(model, element), ending, turn);
    if (scopes.problem != null) return scopes;
    for (int scope : scopes.missing)
      if (model.element(scope) instanceof MultiInstance loop) return refused(loop);
    return checks ? scopes.checked(ending, turn) : scopes;
  }

  /// Creates the missing scopes and a token, and returns the step that enters the element.
  ///
  /// @param variables gives the local variables of a new scope, and of the element
  /// @param steps see [EnterElement#steps]
  public EnterElement enter(
      Element element, Function<Element, JsonObject> variables, int steps, Turn turn) {
    long scopeKey = around.key();
    for (int index : missing) {
      Element scope = around.definition().model().element(index);
      scopeKey = Insertions.makeScope(scopeKey, scope, variables.apply(scope), turn);
    }
    turn.append(new TokenMade(scopeKey));
    return new EnterElement(scopeKey, element.index(), variables.apply(element), steps);
  }

  /// With an explicit ancestor, all scopes between the ancestor and the element are newly created.
  private static FlowScopes below(ElementInstance ancestor, ElementInstance root, int element) {
    ProcessModel model = ancestor.definition().model();
    List<Integer> path = path(model, element);
    int place = path.indexOf(ancestor.element().index());
    if (place < 0 && ancestor != root)
      return refused(
          "with an ancestor scope key that is not an ancestor of the element to activate:\n- instance '%d' of element '%s' is not an ancestor of element '%s'"
              .formatted(ancestor.key(), ancestor.element().id(), model.element(element).id()));
    return new FlowScopes(ancestor, List.copyOf(path.subList(place + 1, path.size())), null);
  }

  /// Descends through the existing scope instances as far as possible.
  ///
  /// @param between the indexes of the elements between the scope and the element
  private static FlowScopes descend(
      ElementInstance scope, List<Integer> between, Set<Long> ending, Turn turn) {
    ProcessModel model = scope.definition().model();
    ElementInstance at = scope;
    List<Integer> path = between;
    // Each activity of an ad-hoc sub-process begins in an activation of its own.
    while (!path.isEmpty() && !(model.element(path.getFirst()) instanceof AdHocActivation)) {
      List<ElementInstance> there = instances(at, path.getFirst(), ending, turn);
      if (there.size() > 1) return undecided(model.element(path.getFirst()));
      if (there.isEmpty()) break;
      at = there.getFirst();
      path = path.subList(1, path.size());
    }
    return new FlowScopes(at, List.copyOf(path), null);
  }

  /// `null` if the element does not belong to a compensation that runs below the ancestor.
  private static FlowScopes inHandler(
      ElementInstance ancestor, int element, Set<Long> ending, Turn turn) {
    ProcessModel model = ancestor.definition().model();
    int handler = RunningHandlers.around(element, model);
    if (handler < 0) return null;
    List<ElementInstance> places = RunningHandlers.places(ancestor, handler, element, ending, turn);
    if (places.size() > 1) return undecided(model.element(handler));
    List<Integer> path = path(model, element);
    List<Integer> fromHandler =
        element == handler ? List.of() : path.subList(path.indexOf(handler), path.size());
    ElementInstance at = places.isEmpty() ? ancestor : places.getFirst();
    if (at.element() instanceof CompensationThrowEvent)
      return new FlowScopes(at, List.copyOf(fromHandler), null);
    if (places.isEmpty()) return null;
    return descend(at, fromHandler.subList(1, fromHandler.size()), ending, turn);
  }

  /// Returns these scopes, or a refusal if the element could not run in them.
  private FlowScopes checked(Set<Long> ending, Turn turn) {
    // The iteration would have no item, and would overwrite the result of another one.
    if (around.element() instanceof MultiInstance loop) return refused(loop);
    for (ElementInstance at = around; at != null; at = turn.state().elements().get(at.scopeKey())) {
      if (ending.contains(at.key()))
        return refused(
            "whose flow scope is terminated by the same request: instance '%d' of element '%s'. Choose an ancestor that goes on."
                .formatted(at.key(), at.element().id()));
    }
    return this;
  }

  private static FlowScopes undecided(Element scope) {
    return refused(
        "for an element that has a flow scope with more than one active instance: '%s'. Can't decide in which instance of the flow scope the element should be activated. Please specify an ancestor element instance key for this activate instruction."
            .formatted(scope.id()));
  }

  private static FlowScopes refused(MultiInstance loop) {
    return refused(
        "that would result in the activation of multi-instance element '%s', which is currently unsupported."
            .formatted(loop.id()));
  }

  private static FlowScopes refused(String problem) {
    return new FlowScopes(null, List.of(), problem);
  }

  /// The indexes of the scopes around an element, outermost first, without the process.
  public static List<Integer> path(ProcessModel model, int element) {
    var path = new ArrayList<Integer>();
    for (int at = model.element(element).node().scope(); at > 0; ) {
      path.addFirst(at);
      at = model.element(at).node().scope();
    }
    return path;
  }

  private static List<ElementInstance> instances(
      ElementInstance scope, int element, Set<Long> ending, Turn turn) {
    return Children.of(scope, turn).stream()
        .filter(child -> child.element().index() == element)
        .filter(
            child -> child.isActive() && !child.isTerminating() && !ending.contains(child.key()))
        .toList();
  }
}
