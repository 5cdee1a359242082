package io.skep.domain.engine.operation.modification;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.Move;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.adhoc.AdHocActivation;
import io.skep.domain.engine.process.element.event.CompensationThrowEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.Children;
import io.skep.domain.engine.process.instance.FlowScopes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Rewrites the moves and element IDs of a modification as activations and terminations by key.
///
/// @param command the rewritten modification, `null` if there is a problem
/// @param problem why it cannot be rewritten, `null` if it can
record Moves(@Nullable ModifyProcessInstance command, @Nullable String problem) {

  static Moves resolve(ModifyProcessInstance command, ElementInstance root, Turn turn) {
    if (command.terminatedElementIds().isEmpty() && command.moves().isEmpty())
      return new Moves(command, null);
    var terminations = new ArrayList<>(command.terminations());
    var activations = new ArrayList<>(command.activations());
    for (String id : command.terminatedElementIds()) {
      List<ElementInstance> found = active(id, root, turn);
      if (found.isEmpty()) return refused("terminate", id);
      for (ElementInstance instance : found) terminations.add(instance.key());
    }
    for (Move move : command.moves()) {
      List<ElementInstance> sources = sources(move, root, turn);
      if (sources.isEmpty())
        return refused(
            "move", move.sourceKey() > 0 ? Long.toString(move.sourceKey()) : move.sourceId());
      // The token of an element that is terminated is gone, or on its way to a boundary event.
      if (!turn.replays(Replayed.UNCHECKED_ACTIVATIONS)) {
        ElementInstance first = sources.getFirst();
        sources = sources.stream().filter(each -> hasToken(each, turn)).toList();
        if (sources.isEmpty())
          return new Moves(
              null,
              "it contains one or more move instructions for an element that is being terminated already: instance '%d' of '%s'"
                  .formatted(first.key(), first.element().id()));
      }
      for (ElementInstance source : sources) {
        terminations.add(source.key());
        activations.add(
            new Activation(move.targetId(), ancestorKey(move, source, turn), move.variables()));
      }
    }
    return new Moves(
        new ModifyProcessInstance(command.processInstanceKey(), activations, terminations), null);
  }

  private static boolean hasToken(ElementInstance source, Turn turn) {
    return !source.isTerminating()
        && source.endedBy() < 0
        && Subscriptions.goesOn(turn.state().elements().get(source.scopeKey()), turn);
  }

  private static Moves refused(String instruction, String source) {
    return new Moves(
        null,
        "it contains one or more %s instructions for an element that has no active instance: '%s'"
            .formatted(instruction, source));
  }

  private static List<ElementInstance> sources(Move move, ElementInstance root, Turn turn) {
    if (move.sourceKey() <= 0) return active(move.sourceId(), root, turn);
    ElementInstance source = turn.state().elements().get(move.sourceKey());
    boolean isFound =
        source != null && source.processInstanceKey() == root.key() && source.scopeKey() != 0;
    return isFound ? List.of(source) : List.of();
  }

  /// Returns all instances of an element; for a multi-instance activity, the bodies.
  private static List<ElementInstance> active(String id, ElementInstance scope, Turn turn) {
    var found = new ArrayList<ElementInstance>();
    for (ElementInstance child : Children.of(scope, turn)) {
      if (child.element().id().equals(id)) found.add(child);
      else found.addAll(active(id, child, turn));
    }
    return found;
  }

  private static long ancestorKey(Move move, ElementInstance source, Turn turn) {
    return switch (move.ancestry()) {
      case GIVEN ->
          move.ancestorKey() <= 0 && !turn.replays(Replayed.UNCHECKED_ACTIVATIONS)
              ? withinOwnRun(move.targetId(), source, turn)
              : move.ancestorKey();
      case SOURCE_PARENT -> source.scopeKey();
      case INFERRED -> common(move.targetId(), source, turn);
    };
  }

  /// A token that is moved within an ad-hoc activation or a compensation handler stays in that
  /// instance, which has its variables and waits for it.
  ///
  /// @return 0 if it is not moved within one
  private static long withinOwnRun(String targetId, ElementInstance source, Turn turn) {
    long common = common(targetId, source, turn);
    for (ElementInstance at = turn.state().elements().get(common);
        at != null;
        at = turn.state().elements().get(at.scopeKey())) {
      if (at.element() instanceof AdHocActivation || at.element() instanceof CompensationThrowEvent)
        return common;
    }
    return 0;
  }

  /// Returns the key of the source's innermost ancestor that can also contain the target.
  private static long common(String targetId, ElementInstance source, Turn turn) {
    ProcessModel model = source.definition().model();
    Element target = model.find(targetId);
    // The validation of the activation reports the unknown element later.
    if (target == null) return 0;
    List<Integer> around = FlowScopes.path(model, target.index());
    ElementInstance at = turn.state().elements().get(source.scopeKey());
    while (at.scopeKey() != 0 && !around.contains(at.element().index()))
      at = turn.state().elements().get(at.scopeKey());
    return at.key();
  }
}
