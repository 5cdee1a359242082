package io.skep.domain.cluster.layout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeSet;

/// Plans the steps from the current layout to a requested one, with the replicas that [Placement]
/// chooses. During the change, no partition has fewer replicas than both before and after it.
public final class ChangePlan {
  /// The most bytes of a layout with all its steps. Every broker gossips the layout, and a gossip
  /// frame of 1 MiB must have room for the records of three brokers.
  public static final int MAX_LAYOUT_BYTES = 256 << 10;

  /// The most brokers after a change. Bounds the time that planning takes.
  public static final int MAX_BROKERS = 1_000;

  /// The minimum size of one replica in a layout.
  private static final int REPLICA_BYTES = 3;

  /// The minimum size of a step, without its members.
  private static final int STEP_BYTES = 5;

  /// How many partitions may have their new replicas while they still have the old ones, if steps
  /// run one at a time. A new replica fetches the history after it has joined, so these partitions
  /// fetch at the same time.
  static final int MAX_MOVING = 4;

  private final ClusterLayout from;
  private final List<Integer> brokers;
  private final int partitionCount;
  private final int replicationFactor;
  private final List<ChangeStep> steps = new ArrayList<>();

  /// The zones after the change.
  private final Zones zones;

  private final boolean isFixed;

  /// A planned change.
  ///
  /// @param steps none if nothing has to move
  /// @param zones that the layout has from the beginning of the change
  public record Planned(List<ChangeStep> steps, Zones zones) {}

  private ChangePlan(
      ClusterLayout from,
      List<Integer> brokers,
      int partitionCount,
      int replicationFactor,
      Zones zones) {
    this.from = from.withZones(new ZoneChanges(from).during(zones));
    this.brokers = brokers;
    this.partitionCount = partitionCount;
    this.replicationFactor = replicationFactor;
    this.zones = zones;
    isFixed = zones.isEmpty() && from.zones().isEmpty() && isFixed(from);
  }

  private static ChangePlan scaling(ClusterLayout from, ChangeRequest request) {
    var wanted = new TreeSet<>(Objects.requireNonNullElse(request.brokers(), from.brokers()));
    wanted.addAll(request.added());
    request.removed().forEach(wanted::remove);
    List<Integer> brokers = List.copyOf(wanted);
    int partitions = Objects.requireNonNullElse(request.partitionCount(), from.partitionCount());
    Integer factor = request.replicationFactor();
    if (from.zones().isEmpty()) {
      for (int nodeId : brokers)
        if (BrokerId.isZoned(nodeId))
          throw refusal(
              "Expected brokers without a zone, but %d is the node ID of a broker with one. Define the zones first, with PUT /actuator/cluster/partitioning",
              nodeId);
      int replicas = Objects.requireNonNullElse(factor, from.replicationFactor());
      return new ChangePlan(from, brokers, partitions, replicas, Zones.NONE);
    }
    checkBrokers(brokers, Objects.requireNonNullElse(factor, 1));
    Zones zones = new ZoneChanges(from).scaled(brokers, factor);
    return new ChangePlan(from, brokers, partitions, zones.replicationFactor(), zones);
  }

  private static ChangePlan zoning(ClusterLayout from, Zones zones) {
    int partitions = from.partitionCount();
    return zones.isEmpty()
        ? new ChangePlan(from, from.brokers(), partitions, from.replicationFactor(), zones)
        : new ChangePlan(from, zones.nodeIds(), partitions, zones.replicationFactor(), zones);
  }

  /// The steps of [#of], for a cluster whose zones do not change.
  public static List<ChangeStep> steps(ClusterLayout from, ChangeRequest request) {
    return of(from, request, List.of()).steps();
  }

  /// Plans the change that fulfils a request.
  ///
  /// @param from without a change under way
  /// @param running the node ids of the brokers that are up, also of those that wait to be added
  /// @throws IllegalArgumentException if that cannot be had; the message says why
  public static Planned of(ClusterLayout from, LayoutRequest request, Collection<Integer> running) {
    ChangePlan plan =
        switch (request) {
          case ChangeRequest sizes -> scaling(from, sizes.resolved(Zones.of(from)));
          case ZoneRequest zones -> zoning(from, new ZoneChanges(from).after(zones, running));
        };
    plan.check();
    if (plan.zones.isEmpty()) plan.checkCopies();
    plan.plan();
    plan.checkSize();
    return new Planned(List.copyOf(plan.steps), Zones.of(plan.from));
  }

  private static void checkBrokers(List<Integer> brokers, int replicationFactor) {
    if (brokers.isEmpty() || brokers.getFirst() < 0)
      throw refusal(
          "Expected one broker or more, with ids of 0 or more, but they would be %s", brokers);
    if (brokers.size() > MAX_BROKERS)
      throw refusal(
          "Expected at most %d brokers, but they would be %d", MAX_BROKERS, brokers.size());
    if (replicationFactor < 1 || replicationFactor > brokers.size())
      throw refusal(
          "Expected a replication factor of 1 to %d for the brokers %s, but it would be %d. Add brokers, or choose another replication factor",
          brokers.size(), brokers, replicationFactor);
  }

  private void check() {
    checkBrokers(brokers, replicationFactor);
    int first = from.founding().partitions();
    if (partitionCount < first || partitionCount > Routing.MAX_PARTITIONS)
      throw refusal(
          "Expected %d to %d partitions, but they would be %d. The cluster's initial partitions cannot be removed",
          first, Routing.MAX_PARTITIONS, partitionCount);
    if (partitionCount * replicationFactor > MAX_LAYOUT_BYTES / REPLICA_BYTES)
      throw refusal(
          "Expected a layout of at most %d bytes, but %d partitions with %d replicas each take more. Choose fewer partitions or replicas",
          MAX_LAYOUT_BYTES, partitionCount, replicationFactor);
    if (isFixed)
      throw refusal(
          "Expected partitions that are distributed round robin, but they are FIXED. Restore a backup into a cluster of the size that you want");
  }

  /// Refuses a change that is far too large before its placement is computed, which takes seconds.
  private void checkCopies() {
    int kept = Math.min(partitionCount, from.partitionCount());
    int[] loads = new int[brokers.size()];
    for (PartitionLayout partition : from.partitions().subList(0, kept))
      for (Replica member : partition.members()) {
        int broker = Collections.binarySearch(brokers, member.nodeId());
        if (broker >= 0) loads[broker]++;
      }
    // No broker of a new cluster holds more, and so none does after a change.
    int most = Math.ceilDiv(partitionCount, brokers.size()) * replicationFactor;
    int copies =
        kept * replicationFactor - Arrays.stream(loads).map(load -> Math.min(load, most)).sum();
    int fewestMembers = Math.min(from.replicationFactor(), replicationFactor - 1) + 1;
    int leaves = copies - kept * (replicationFactor - from.replicationFactor());
    long bytes =
        (long) (copies + Math.max(0, leaves)) * (STEP_BYTES + fewestMembers * REPLICA_BYTES);
    if (bytes > MAX_LAYOUT_BYTES)
      throw refusal(
          "Expected a change plan of at most %d bytes, but it would copy %d replicas or more, which takes over %d. Split it into smaller changes",
          MAX_LAYOUT_BYTES, copies, bytes);
  }

  /// The layout keeps all steps until the last one is done, and grows with each new replica.
  private void checkSize() {
    ClusterLayout begun = from.begin(steps, 0);
    int bytes = begun.toBytes().length;
    if (bytes <= MAX_LAYOUT_BYTES) {
      int before = from.begin(List.of(), 0).toBytes().length;
      bytes += Math.max(0, begun.expected().toBytes().length - before);
    }
    if (bytes > MAX_LAYOUT_BYTES)
      throw refusal(
          "Expected a change plan of at most %d bytes, but its %d steps take %d. Split it into smaller changes",
          MAX_LAYOUT_BYTES, steps.size(), bytes);
  }

  private static boolean isFixed(ClusterLayout from) {
    return from.version() == ClusterLayout.FIRST_VERSION
        && !from.partitions().stream()
            .map(PartitionLayout::replicas)
            .toList()
            .equals(
                PartitionDistribution.roundRobin(
                        from.brokers().size(), from.partitionCount(), from.replicationFactor())
                    .partitions());
  }

  @SuppressWarnings("AnnotateFormatMethod") // the domain does not depend on that annotation
  static IllegalArgumentException refusal(String form, Object... values) {
    return new IllegalArgumentException(String.format(Locale.ROOT, form, values));
  }

  private void plan() {
    for (int broker : brokers)
      if (!from.brokers().contains(broker))
        steps.add(ChangeStep.ofBroker(Operation.BROKER_ADD, broker));
    List<Replicas> wanted =
        zones.isEmpty()
            ? Placement.of(from, brokers, partitionCount, replicationFactor)
            : ZonePlacement.of(from, zones, partitionCount);
    int kept = Math.min(partitionCount, from.partitionCount());
    moveAll(wanted.subList(0, kept));
    for (Replicas added : wanted.subList(kept, partitionCount)) {
      int id = added.partitionId();
      steps.add(new ChangeStep(Operation.PARTITION_BOOTSTRAP, id, -1, added.members()));
      steps.add(ChangeStep.ofPartition(Operation.PARTITION_ACTIVATE, id));
    }
    if (partitionCount != from.slotOwnerCount() || partitionCount < from.partitionCount())
      steps.add(ChangeStep.ofPartition(Operation.SLOTS_MOVE, partitionCount));
    for (int id = from.partitionCount(); id > partitionCount; id--) {
      steps.add(ChangeStep.ofPartition(Operation.PARTITION_DRAIN, id));
      steps.add(ChangeStep.ofPartition(Operation.PARTITION_RETIRE, id));
      steps.add(ChangeStep.ofPartition(Operation.PARTITION_DELETE, id));
    }
    for (int broker : from.brokers())
      if (!brokers.contains(broker))
        steps.add(ChangeStep.ofBroker(Operation.BROKER_REMOVE, broker));
  }

  private void moveAll(List<Replicas> wanted) {
    // A partition with one old and one new replica stops if either fails, so move only one at a
    // time.
    int most = from.replicationFactor() == 1 ? 1 : MAX_MOVING;
    var moving = new ArrayDeque<List<ChangeStep>>();
    for (Replicas partition : wanted) {
      Replicas now = requireNonNull(from.partition(partition.partitionId())).replicas();
      int before = steps.size();
      List<ChangeStep> rest =
          zones.isEmpty() ? leave(join(now, partition), partition) : joinInZones(now, partition);
      if (steps.size() == before) steps.addAll(rest);
      else moving.add(rest);
      if (moving.size() == most) steps.addAll(moving.remove());
    }
    moving.forEach(steps::addAll);
  }

  /// Adds the steps of a partition up to the first one that gives it no new replica.
  ///
  /// @return the other steps
  private List<ChangeStep> joinInZones(Replicas now, Replicas wanted) {
    List<ChangeStep> all = ZoneMove.steps(now, wanted, Zones.of(from), brokers);
    var joins =
        all.stream().takeWhile(step -> step.operation() == Operation.PARTITION_JOIN).toList();
    steps.addAll(joins);
    return all.subList(joins.size(), all.size());
  }

  /// Adds the steps that give a partition its new replicas.
  ///
  /// @return the old and the new members
  private List<Replica> join(Replicas now, Replicas wanted) {
    int id = now.partitionId();
    var members = new ArrayList<>(now.members());
    for (Replica joining : wanted.members()) {
      if (now.nodeIds().contains(joining.nodeId())) continue;
      members.add(joining);
      steps.add(
          new ChangeStep(Operation.PARTITION_JOIN, id, joining.nodeId(), List.copyOf(members)));
    }
    return members;
  }

  /// Returns the steps that remove a partition's old replicas and set its priorities.
  private List<ChangeStep> leave(List<Replica> joined, Replicas wanted) {
    int id = wanted.partitionId();
    var members = new ArrayList<>(joined);
    var rest = new ArrayList<ChangeStep>();
    // Brokers that leave the cluster go first: they may be dead, and their share of the votes would
    // grow with each other replica that leaves.
    var leaving =
        joined.stream()
            .filter(member -> !wanted.nodeIds().contains(member.nodeId()))
            .sorted(Comparator.comparing(member -> brokers.contains(member.nodeId())))
            .toList();
    for (Replica member : leaving) {
      members.remove(member);
      rest.add(
          new ChangeStep(Operation.PARTITION_LEAVE, id, member.nodeId(), List.copyOf(members)));
    }
    if (!members.containsAll(wanted.members()))
      rest.add(new ChangeStep(Operation.PARTITION_RECONFIGURE_PRIORITY, id, -1, wanted.members()));
    return rest;
  }
}
