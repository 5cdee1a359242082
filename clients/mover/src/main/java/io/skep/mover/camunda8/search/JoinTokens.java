package io.skep.mover.camunda8.search;

import io.skep.mover.camunda8.draft.Model;
import io.skep.mover.camunda8.draft.Visit;
import io.skep.mover.camunda8.draft.Visit.Token;
import io.skep.mover.camunda8.search.Trail.Step;
import io.skep.mover.model.Node;
import io.skep.mover.source.Notes;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Works out the tokens that wait at the joins of one scope: what has completed before a join, less
/// what has gone through it.
final class JoinTokens {
  private final Model model;
  private final List<Step> steps;
  private final Supplier<Set<String>> takenFlows;
  private final Notes notes;

  /// @param steps all that was entered in the scope, in that order
  /// @param takenFlows ids of the flows that the instance has taken, in any scope and however often
  JoinTokens(Model model, List<Step> steps, Supplier<Set<String>> takenFlows, Notes notes) {
    this.model = model;
    this.steps = steps;
    this.takenFlows = takenFlows;
    this.notes = notes;
  }

  void addTo(Visit scope) {
    for (Node join : model.node(scope.elementId).children()) {
      if (!Model.isJoin(join)) continue;
      int before = scope.tokens.size();
      for (Node flow : join.incoming())
        for (long left = waiting(join, flow); left > 0; left--)
          scope.tokens.add(new Token(join.id(), flow.id()));
      if (scope.tokens.size() > before)
        notes.workedOut(
            join.id(),
            "Waiting tokens: %d, from the elements that have completed before it"
                .formatted(scope.tokens.size() - before));
    }
  }

  private long waiting(Node join, Node flow) {
    Node source = model.node(flow.tag().attribute("sourceRef"));
    List<Step> passes = visitsOf(join.id());
    List<Step> visits = visitsOf(source.id());
    // The flows that an inclusive join consumed are unknown, but it waits for all pending tokens.
    boolean isCounted = join.kind().equals("parallelGateway");
    long arrived = 0;
    for (int i = 0; i < visits.size(); i++) {
      Step visit = visits.get(i);
      boolean isSpent = !isCounted && !passes.isEmpty() && isBefore(visit, passes.getLast());
      long untilKey = i + 1 < visits.size() ? visits.get(i + 1).key() : Long.MAX_VALUE;
      if (visit.isCompleted() && !isSpent && hasTaken(source, flow, visit, untilKey)) arrived++;
    }
    return isCounted ? arrived - passes.size() : arrived;
  }

  private static boolean isBefore(Step visit, Step pass) {
    return visit.key() <= pass.key() && visit.endMs() <= pass.startMs();
  }

  private List<Step> visitsOf(String elementId) {
    return steps.stream().filter(step -> step.elementId().equals(elementId)).toList();
  }

  /// @param untilKey that of the next visit of the same element
  private boolean hasTaken(Node source, Node flow, Step visit, long untilKey) {
    boolean isExclusive = source.kind().equals("exclusiveGateway");
    boolean decides = isExclusive || source.kind().equals("inclusiveGateway");
    if (!decides || source.outgoing().size() == 1) return true;
    if (!takenFlows.get().contains(flow.id())) return false;
    List<Node> others =
        source.outgoing().stream()
            .filter(other -> !other.id().equals(flow.id()))
            .filter(other -> takenFlows.get().contains(other.id()))
            .toList();
    boolean excludesOthers = isExclusive || source.tag().attribute("default").equals(flow.id());
    if (excludesOthers && others.stream().anyMatch(other -> isEntered(other, visit, untilKey)))
      return false;
    if (!others.isEmpty() && (!excludesOthers || others.stream().anyMatch(this::endsAtJoin)))
      notes.assumedTaken(source.id(), flow.id());
    return true;
  }

  private boolean endsAtJoin(Node flow) {
    return Model.isJoin(model.node(flow.tag().attribute("targetRef")));
  }

  private boolean isEntered(Node flow, Step from, long untilKey) {
    return !endsAtJoin(flow)
        && visitsOf(flow.tag().attribute("targetRef")).stream()
            .anyMatch(step -> step.key() > from.key() && step.key() < untilKey);
  }
}
