package io.skep.domain.cluster.layout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeSet;

/// Finds the steps from a layout to the one that is asked for, in which replicas are spread round
/// robin. No partition has fewer replicas on the way than at the beginning and at the end.
public final class ChangePlan {
  /// Every broker gossips the layout, with all steps.
  private static final int MAX_LAYOUT_BYTES = 12 << 10;

  private final ClusterLayout from;
  private final List<Integer> brokers;
  private final int partitionCount;
  private final int replicationFactor;
  private final List<ChangeStep> steps = new ArrayList<>();

  private ChangePlan(ClusterLayout from, ChangeRequest request) {
    this.from = from;
    var wanted = new TreeSet<>(Objects.requireNonNullElse(request.brokers(), from.brokers()));
    wanted.addAll(request.added());
    request.removed().forEach(wanted::remove);
    brokers = List.copyOf(wanted);
    partitionCount = Objects.requireNonNullElse(request.partitionCount(), from.partitionCount());
    replicationFactor =
        Objects.requireNonNullElse(request.replicationFactor(), from.replicationFactor());
  }

  /// Plans the steps that fulfil a request.
  ///
  /// @param from without a change under way
  /// @return none if it is as wanted already
  /// @throws IllegalArgumentException if that cannot be had; the message says why
  public static List<ChangeStep> steps(ClusterLayout from, ChangeRequest request) {
    var plan = new ChangePlan(from, request);
    plan.check();
    plan.plan();
    int bytes = from.begin(plan.steps, 0).toBytes().length;
    if (bytes > MAX_LAYOUT_BYTES)
      throw refusal(
          "Expected a change plan of at most %d bytes, but its %d steps take %d. Split it into smaller changes",
          MAX_LAYOUT_BYTES, plan.steps.size(), bytes);
    return List.copyOf(plan.steps);
  }

  private void check() {
    if (brokers.isEmpty() || brokers.getFirst() < 0)
      throw refusal(
          "Expected one broker or more, with ids of 0 or more, but they would be %s", brokers);
    if (replicationFactor < 1 || replicationFactor > brokers.size())
      throw refusal(
          "Expected a replication factor of 1 to %d for the brokers %s, but it would be %d. Add brokers, or choose another replication factor",
          brokers.size(), brokers, replicationFactor);
    int first = from.founding().partitions();
    if (partitionCount < first || partitionCount > Routing.MAX_PARTITIONS)
      throw refusal(
          "Expected %d to %d partitions, but they would be %d. The cluster's initial partitions hold its messages and cannot be removed",
          first, Routing.MAX_PARTITIONS, partitionCount);
    if (isFixed())
      throw refusal(
          "Expected partitions that are distributed round robin, but they are FIXED. Restore a backup into a cluster of the size that you want");
  }

  private boolean isFixed() {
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
  private static IllegalArgumentException refusal(String form, Object... values) {
    return new IllegalArgumentException(String.format(Locale.ROOT, form, values));
  }

  private void plan() {
    for (int broker : brokers)
      if (!from.brokers().contains(broker))
        steps.add(ChangeStep.ofBroker(Operation.BROKER_ADD, broker));
    for (Replicas spread :
        PartitionDistribution.roundRobin(brokers.size(), partitionCount, replicationFactor)
            .partitions()) {
      int id = spread.partitionId();
      var members =
          spread.members().stream()
              .map(each -> new Replica(brokers.get(each.nodeId()), each.priority()))
              .toList();
      if (id <= from.partitionCount()) {
        move(requireNonNull(from.partition(id)).replicas(), new Replicas(id, members));
      } else {
        steps.add(new ChangeStep(Operation.PARTITION_BOOTSTRAP, id, -1, members));
        steps.add(ChangeStep.ofPartition(Operation.PARTITION_ACTIVATE, id));
      }
    }
    for (int id = from.partitionCount(); id > partitionCount; id--) {
      steps.add(ChangeStep.ofPartition(Operation.PARTITION_DRAIN, id));
      steps.add(ChangeStep.ofPartition(Operation.PARTITION_RETIRE, id));
      steps.add(ChangeStep.ofPartition(Operation.PARTITION_DELETE, id));
    }
    for (int broker : from.brokers())
      if (!brokers.contains(broker))
        steps.add(ChangeStep.ofBroker(Operation.BROKER_REMOVE, broker));
  }

  private void move(Replicas now, Replicas wanted) {
    int id = now.partitionId();
    var members = new ArrayList<>(now.members());
    for (Replica joining : wanted.members()) {
      if (now.nodeIds().contains(joining.nodeId())) continue;
      members.add(joining);
      steps.add(
          new ChangeStep(Operation.PARTITION_JOIN, id, joining.nodeId(), List.copyOf(members)));
    }
    // Brokers that leave the cluster go first: they may be dead, and would weigh more with each
    // other one that is gone.
    var leaving =
        now.members().stream()
            .filter(member -> !wanted.nodeIds().contains(member.nodeId()))
            .sorted(Comparator.comparing(member -> brokers.contains(member.nodeId())))
            .toList();
    for (Replica member : leaving) {
      members.remove(member);
      steps.add(
          new ChangeStep(Operation.PARTITION_LEAVE, id, member.nodeId(), List.copyOf(members)));
    }
    if (!members.containsAll(wanted.members()))
      steps.add(new ChangeStep(Operation.PARTITION_RECONFIGURE_PRIORITY, id, -1, wanted.members()));
  }
}
