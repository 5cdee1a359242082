package io.skep.domain.cluster.layout;

import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Chooses the steps of a change that start next.
///
/// The steps that change one partition's replicas are its move, and run in the order of the plan. A
/// move counts toward the [StepLimits] from its first step to its last, because its new replicas
/// fetch the history in between. Any other step runs alone, after all steps that the plan has
/// before it.
final class StepScheduler {
  private final StepLimits limits;

  /// By partition, the steps of the whole change that add a replica.
  private final Map<Integer, List<ChangeStep>> joins = new HashMap<>();

  /// The partitions whose moves have started and not ended.
  private final Set<Integer> moving = new HashSet<>();

  /// By node id, in how many of these moves the broker sends or receives a replica.
  private final Map<Integer, Integer> loads = new HashMap<>();

  private boolean movesOnlyReplica;

  private StepScheduler(StepLimits limits) {
    this.limits = limits;
  }

  /// The waiting steps that may start now. There is one at least if none is running.
  static List<ChangeStep> next(
      List<ChangeStep> completed,
      List<ChangeStep> running,
      List<ChangeStep> waiting,
      StepLimits limits) {
    if (waiting.isEmpty() || running.stream().anyMatch(ChangeStep::runsAlone)) return List.of();
    if (limits.isSequential() || waiting.getFirst().runsAlone())
      return running.isEmpty() ? List.of(waiting.getFirst()) : List.of();
    var reachable = waiting.stream().takeWhile(step -> !step.runsAlone()).toList();
    return new StepScheduler(limits).choose(completed, running, reachable);
  }

  private List<ChangeStep> choose(
      List<ChangeStep> completed, List<ChangeStep> running, List<ChangeStep> waiting) {
    for (List<ChangeStep> steps : List.of(completed, running, waiting))
      for (ChangeStep step : steps)
        if (step.operation() == Operation.PARTITION_JOIN)
          joins.computeIfAbsent(step.partitionId(), _ -> new ArrayList<>()).add(step);

    var candidates = new LinkedHashMap<Integer, ChangeStep>();
    for (ChangeStep step : waiting) candidates.putIfAbsent(step.partitionId(), step);
    for (ChangeStep step : running) {
      candidates.remove(step.partitionId());
      count(step.partitionId());
    }
    // Moves that have started go first, so that partitions lose their extra replicas soon.
    var chosen = new ArrayList<ChangeStep>();
    for (ChangeStep step : completed) {
      ChangeStep next = step.runsAlone() ? null : candidates.remove(step.partitionId());
      if (next == null) continue;
      if (moving.size() < limits.total()) chosen.add(next);
      count(step.partitionId());
    }
    for (ChangeStep step : candidates.values()) {
      if (moving.size() >= limits.total()) break;
      if (!hasRoomFor(step.partitionId())) continue;
      chosen.add(step);
      count(step.partitionId());
    }
    return chosen;
  }

  private boolean hasRoomFor(int partitionId) {
    // A partition with one old and one new replica stops if either fails, so move only one at a
    // time.
    if (movesOnlyReplica && hasOnlyOneReplica(partitionId)) return false;
    return brokersOf(partitionId).stream()
        .allMatch(nodeId -> loads.getOrDefault(nodeId, 0) < limits.perBroker());
  }

  private void count(int partitionId) {
    moving.add(partitionId);
    brokersOf(partitionId).forEach(nodeId -> loads.merge(nodeId, 1, Integer::sum));
    movesOnlyReplica |= hasOnlyOneReplica(partitionId);
  }

  private boolean hasOnlyOneReplica(int partitionId) {
    List<ChangeStep> steps = joins.get(partitionId);
    return steps != null && steps.getFirst().members().size() == 2;
  }

  /// The brokers that receive a replica, and the preferred leader, which sends the snapshots.
  private Collection<Integer> brokersOf(int partitionId) {
    List<ChangeStep> steps = joins.get(partitionId);
    if (steps == null) return List.of();
    var brokers = new ArrayList<Integer>();
    for (ChangeStep step : steps) brokers.add(step.brokerId());
    var members = new Replicas(partitionId, steps.getFirst().members());
    var former = members.nodeIds().stream().filter(nodeId -> !brokers.contains(nodeId)).toList();
    members.leaderAmong(former).ifPresent(brokers::add);
    return Collections.unmodifiableCollection(brokers);
  }
}
