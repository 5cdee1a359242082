package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Applies the mapping instructions of a migration to the tokens that wait at joins.
record MappedTokens(MigrationTargets counterparts, Turn turn) {

  /// Finds the flows of the target on which the tokens of a scope will wait.
  ///
  /// @param to the target of the scope's element
  /// @param counted receives pairs of a target flow's index and its token count
  /// @return why the tokens cannot be migrated, `null` if they can
  @Nullable String map(ElementInstance scope, Element to, List<Long> counted) {
    if (!scope.hasOnlyCountedTokens() && turn.replays(Replayed.MIGRATION_ONLY_AT_REST))
      return "a token is on its way in element with id '%s'. Try again."
          .formatted(scope.element().id());
    List<Long> waiting = scope.countedTokens();
    var taken = new HashSet<Integer>();
    for (int i = 0; i < waiting.size(); i += 2) {
      Flow flow = scope.definition().model().flows().get(waiting.get(i).intValue());
      Flow moved = counterparts.flowToJoin(flow);
      if (moved == null)
        return "a token waits at a join behind sequence flow '%s', and there is no such flow to a join in the target process. Map it to one."
            .formatted(flow.id());
      String problem = problemOf(scope, to, flow, moved, taken);
      if (problem != null) return problem;
      counted.add((long) moved.index());
      counted.add(waiting.get(i + 1));
    }
    return null;
  }

  /// @param taken indexes of the target flows that other tokens of the scope are mapped to
  private @Nullable String problemOf(
      ElementInstance scope, Element to, Flow flow, Flow moved, Set<Integer> taken) {
    Element join = counterparts.target().element(moved.target());
    String before = scope.definition().model().element(flow.target()).id();
    if (join.node().scope() != to.index())
      return "a token waits behind sequence flow '%s' in '%s', and sequence flow '%s' lies in another scope. The flow scope of a token cannot be changed."
          .formatted(flow.id(), scope.element().id(), moved.id());
    if (!counterparts.ids().getOrDefault(before, join.id()).equals(join.id()))
      return "a token waits behind sequence flow '%s' at '%s', which is mapped to '%s', but sequence flow '%s' leads to '%s'. Tokens must stay with their gateway."
          .formatted(flow.id(), before, counterparts.idOf(before), moved.id(), join.id());
    if (!taken.add(moved.index()))
      return "tokens wait behind several sequence flows that are mapped to '%s'. Sequence flows cannot be merged."
          .formatted(moved.id());
    return null;
  }
}
