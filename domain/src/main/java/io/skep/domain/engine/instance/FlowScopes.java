package io.skep.domain.engine.instance;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.element.ElementInstance;
import io.skep.domain.engine.element.ProcessModel;
import io.skep.domain.engine.element.container.AdHocActivation;
import io.skep.domain.engine.element.container.MultiInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Where in a process instance an element is to be: the instances around it that there are, and
/// those that are missing.
///
/// @param around the innermost instance that there is
/// @param missing indexes of the elements between that and the element, from outside to inside
/// @param problem why it cannot be there, `null` if it can
record FlowScopes(ElementInstance around, List<Integer> missing, String problem) {

  /// @param root the process instance as it is by now: what was begun before may have changed it
  /// @param element index of the element
  /// @param ending keys of instances that are about to end
  static FlowScopes of(
      ElementInstance root, int element, long ancestorKey, Set<Long> ending, Turn turn) {
    ProcessModel model = root.definition().model();
    List<Integer> path = path(model, element);
    ElementInstance at = root;
    if (ancestorKey > 0) {
      at = turn.state().elements().get(ancestorKey);
      if (at == null || !at.isActive())
        return refused(
            "with an ancestor scope key that does not exist, or is not in an active state: '%d'"
                .formatted(ancestorKey));
      if (at.processInstanceKey() != root.key())
        return refused(
            "with an ancestor scope key that does not belong to the modified process instance: '%d'"
                .formatted(ancestorKey));
      int place = path.indexOf(at.element().index());
      if (place < 0 && at != root)
        return refused(
            "with an ancestor scope key that is not an ancestor of the element to activate:\n- instance '%d' of element '%s' is not an ancestor of element '%s'"
                .formatted(ancestorKey, at.element().id(), model.element(element).id()));
      path = path.subList(place + 1, path.size());
    } else {
      // Each activity of an ad-hoc sub-process begins in an activation of its own.
      while (!path.isEmpty() && !(model.element(path.getFirst()) instanceof AdHocActivation)) {
        List<ElementInstance> there = instances(at, path.getFirst(), ending, turn);
        if (there.size() > 1) {
          String id = model.element(path.getFirst()).id();
          return refused(
              "for an element that has a flow scope with more than one active instance: '%s'. Can't decide in which instance of the flow scope the element should be activated. Please specify an ancestor element instance key for this activate instruction."
                  .formatted(id));
        }
        if (there.isEmpty()) break;
        at = there.getFirst();
        path = path.subList(1, path.size());
      }
    }
    for (int scope : path) {
      if (model.element(scope) instanceof MultiInstance loop)
        return refused(
            "that would result in the activation of multi-instance element '%s', which is currently unsupported."
                .formatted(loop.id()));
    }
    return new FlowScopes(at, List.copyOf(path), null);
  }

  private static FlowScopes refused(String problem) {
    return new FlowScopes(null, List.of(), problem);
  }

  /// Indexes of the elements around one, from outside to inside, without the process.
  static List<Integer> path(ProcessModel model, int element) {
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
        .filter(child -> child.isActive() && !ending.contains(child.key()))
        .toList();
  }
}
