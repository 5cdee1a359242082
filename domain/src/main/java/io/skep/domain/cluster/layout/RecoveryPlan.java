package io.skep.domain.cluster.layout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.KeyLeap;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The result of a forced recovery, computed from the reports of all survivors.
///
/// @param after the same as `before` if there is nothing to do
/// @param reaches one for each partition; empty if there is nothing to do
public record RecoveryPlan(ClusterLayout before, ClusterLayout after, List<Reach> reaches) {
  /// A removed leader that still runs must not meet its own term in the new history.
  private static final long TERM_LEAP = 1_000;

  /// The end of a partition's surviving data.
  ///
  /// @param nodeId of a broker with the longest log
  /// @param index of that log's last entry
  /// @param timeMs see [SurvivingLog#timeMs]
  /// @param isComplete whether every majority of the former replicas included a survivor, so that
  ///   no acknowledged command is lost
  public record Reach(int partitionId, int nodeId, long index, long timeMs, boolean isComplete) {}

  /// Plans a recovery.
  ///
  /// @param survivors one or more, by ascending node ID
  /// @throws IllegalArgumentException if a partition has no surviving replica, or a survivor is not
  ///   a member
  public static RecoveryPlan of(RecoveryOrder order, List<Survivor> survivors) {
    long id = order.id();
    ClusterLayout before = newest(survivors);
    List<Integer> brokers = survivors.stream().map(Survivor::nodeId).toList();
    if (!before.brokers().containsAll(brokers))
      throw new IllegalArgumentException(
          "Expected survivors among the cluster's brokers %s, but got %s"
              .formatted(before.brokers(), brokers));
    boolean isPending =
        survivors.stream()
            .anyMatch(each -> each.order() != null && each.order().isPendingIn(before));
    if (!order.isPendingIn(before) || (brokers.equals(before.brokers()) && !isPending))
      return new RecoveryPlan(before, before, List.of());
    checkReplicas(before, survivors);
    var partitions = new ArrayList<PartitionLayout>();
    var forks = new ArrayList<Recovery.Fork>();
    var reaches = new ArrayList<Reach>();
    for (PartitionLayout partition : keptPartitions(before)) {
      SortedMap<Integer, SurvivingLog> logs = logsOf(partition, before, survivors);
      var byLength = SurvivingLog.byLength(Recovery.forkOf(before, partition.partitionId()));
      var longest = Collections.max(logs.entrySet(), Map.Entry.comparingByValue(byLength));
      SurvivingLog log = longest.getValue();
      long term =
          logs.values().stream()
              .mapToLong(each -> Math.max(each.currentTerm(), each.lastTerm()))
              .max()
              .orElseThrow();
      partitions.add(partition.with(members(partition, logs.keySet())));
      forks.add(
          new Recovery.Fork(
              partition.base(),
              log.lastTerm(),
              log.lastIndex(),
              term + TERM_LEAP,
              List.copyOf(logs.keySet())));
      reaches.add(
          new Reach(
              partition.partitionId(),
              longest.getKey(),
              log.lastIndex(),
              log.timeMs(),
              isComplete(partition, before, logs)));
    }
    int active =
        before.isAt(Operation.PARTITION_ACTIVATE, partitions.size())
            ? partitions.size() - 1
            : partitions.size();
    var recovery = new Recovery(id, order.superseded(), active, List.copyOf(forks));
    long version = before.version() + 1;
    var change = new ClusterChange(version, steps(before), 0, false, id, id, List.of());
    // The removed brokers may have added partitions that the survivors have never heard of.
    long nextBase = KeyLeap.behind(before.nextBase(), id);
    var after =
        new ClusterLayout(
            version,
            before.founding(),
            brokers,
            List.copyOf(partitions),
            nextBase,
            change,
            before.slotOwners(),
            Zones.of(before).retaining(brokers).all(),
            recovery);
    return new RecoveryPlan(before, after, List.copyOf(reaches));
  }

  /// Whether the survivors already are the cluster.
  public boolean changesNothing() {
    return reaches.isEmpty();
  }

  /// The node IDs of the brokers that are removed.
  public List<Integer> removed() {
    return before.brokers().stream().filter(nodeId -> !after.brokers().contains(nodeId)).toList();
  }

  /// Returns human-readable warnings about what the recovery may lose.
  public List<String> warnings() {
    var warnings = new ArrayList<String>();
    List<Integer> incomplete =
        reaches.stream().filter(each -> !each.isComplete()).map(Reach::partitionId).toList();
    if (!incomplete.isEmpty())
      warnings.add(
          "The partitions %s have lost a majority of their replicas. Commands that they acknowledged after the reported time are lost"
              .formatted(incomplete));
    if (changesNothing()) return warnings;
    if (before.step() != null && !before.isRecovering())
      warnings.add(
          "Change %d is canceled. Request it again afterward"
              .formatted(requireNonNull(before.change()).id()));
    if (before.areSlotsMoving() && !incomplete.isEmpty())
      warnings.add(
          "Slots were moving. Buffered messages and business IDs that were in transit may be lost");
    return warnings;
  }

  private static ClusterLayout newest(List<Survivor> survivors) {
    ClusterLayout newest = survivors.getFirst().layout();
    for (Survivor each : survivors) if (each.layout().isNewerThan(newest)) newest = each.layout();
    for (Survivor each : survivors) {
      long own = Recovery.idOf(each.layout());
      if (!each.layout().founding().equals(newest.founding())
          || (own != Recovery.idOf(newest) && !Recovery.supersedes(newest, own)))
        throw new IllegalArgumentException(
            "Expected survivors of one history, but broker %d has another one. Stop it, and remove it too"
                .formatted(each.nodeId()));
    }
    return newest;
  }

  /// A partition that is being created or deleted has no data, and is left out.
  private static List<PartitionLayout> keptPartitions(ClusterLayout layout) {
    return layout.partitions().subList(0, layout.partitionCount());
  }

  private static void checkReplicas(ClusterLayout layout, List<Survivor> survivors) {
    List<Integer> lost =
        keptPartitions(layout).stream()
            .filter(each -> logsOf(each, layout, survivors).isEmpty())
            .map(PartitionLayout::partitionId)
            .toList();
    if (lost.isEmpty()) return;
    throw new IllegalArgumentException(
        "Expected a surviving replica of every partition, but the partitions %s have none: partition %d was on the brokers %s. Bring back a broker with its disk, or restore a backup"
            .formatted(lost, lost.getFirst(), layout.holders(lost.getFirst())));
  }

  /// By node ID.
  private static SortedMap<Integer, SurvivingLog> logsOf(
      PartitionLayout partition, ClusterLayout layout, List<Survivor> survivors) {
    Set<Integer> holders = layout.holders(partition.partitionId());
    var logs = new TreeMap<Integer, SurvivingLog>();
    for (Survivor survivor : survivors) {
      if (!holders.contains(survivor.nodeId())) continue;
      for (SurvivingLog log : survivor.logs())
        if (log.partitionId() == partition.partitionId() && log.base() == partition.base())
          logs.put(survivor.nodeId(), log);
    }
    return logs;
  }

  /// A replica that was joining gets the lowest priority.
  private static List<Replica> members(PartitionLayout partition, Set<Integer> nodeIds) {
    var members = new ArrayList<>(partition.members());
    members.removeIf(member -> !nodeIds.contains(member.nodeId()));
    for (int nodeId : nodeIds)
      if (!partition.replicas().nodeIds().contains(nodeId)) members.add(new Replica(nodeId, 1));
    return List.copyOf(members);
  }

  /// While a replica joins or leaves, the members with it and those without it may have committed.
  private static boolean isComplete(
      PartitionLayout partition, ClusterLayout layout, Map<Integer, SurvivingLog> logs) {
    ChangeStep step = layout.stepOf(partition.partitionId());
    List<Replica> next =
        step == null || step.members().isEmpty() ? partition.members() : step.members();
    return Stream.of(partition.members(), next)
        .allMatch(
            members ->
                2
                        * members.stream()
                            .map(member -> logs.get(member.nodeId()))
                            .filter(log -> log != null && !log.isCatchingUp())
                            .count()
                    >= members.size());
  }

  /// Steps that cannot be undone are finished, as after a cancel.
  private static List<ChangeStep> steps(ClusterLayout before) {
    var steps = new ArrayList<ChangeStep>();
    for (ChangeStep step : before.runningSteps())
      if (EnumSet.of(Operation.PARTITION_ACTIVATE, Operation.PARTITION_RETIRE, Operation.SLOTS_MOVE)
          .contains(step.operation())) steps.addAll(before.afterCancel(step));
    steps.add(ChangeStep.ofPartition(Operation.PARTITION_FORCE_RECONFIGURE, 0));
    return List.copyOf(steps);
  }
}
