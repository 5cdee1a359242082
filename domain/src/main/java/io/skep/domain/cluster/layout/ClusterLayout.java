package io.skep.domain.cluster.layout;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.KeyLeap;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Which brokers and partitions a cluster has, and who holds what. The first layout follows from
/// the configuration; each later one is committed by partition 1 before anybody acts on it.
///
/// @param version counts from [#FIRST_VERSION]
/// @param brokers node ids, rising
/// @param partitions in the order of their ids, from 1; as they are before the running steps
/// @param nextBase see [PartitionLayout#base]
/// @param change the one under way or else the last one, `null` if there was none
/// @param slotOwners how many partitions share the [Slots], before the running step; 0 if no slot
///   has ever moved
/// @param zones empty if the cluster has none. During a change, they include the brokers and zones
///   that join or leave. See [Zones]
/// @param recovery the last forced one, `null` if there was none. Earlier releases cannot read a
///   layout with one, so their removed brokers keep their files
public record ClusterLayout(
    long version,
    Founding founding,
    List<Integer> brokers,
    List<PartitionLayout> partitions,
    long nextBase,
    @Nullable ClusterChange change,
    int slotOwners,
    List<Zone> zones,
    @Nullable Recovery recovery) {

  public static final long FIRST_VERSION = 1;

  /// More records than a partition can produce between reporting its position and being deleted.
  private static final long BASE_MARGIN = 1_000_000_000;

  /// A [#nextBase] of at least this value means that keys leap. A separate component would keep
  /// older gateways from reading the layout.
  private static final long LEAPING_BASE = 1L << 44;

  /// Creates the first layout of a cluster that is restored from a backup, and whose keys leap
  /// ahead.
  ///
  /// @param nextBase of the cluster that took the backup
  public static ClusterLayout restored(
      Founding founding, List<PartitionLayout> partitions, long nextBase) {
    return first(founding, partitions, Math.max(nextBase, LEAPING_BASE));
  }

  /// Returns a copy with these slot owners and this change.
  public ClusterLayout withSlots(int owners, @Nullable ClusterChange withSteps) {
    return new ClusterLayout(
        version, founding, brokers, partitions, nextBase, withSteps, owners, zones, recovery);
  }

  /// The same with other zones, and the same brokers.
  public ClusterLayout withZones(Zones others) {
    return new ClusterLayout(
        version,
        founding,
        brokers,
        partitions,
        nextBase,
        change,
        slotOwners,
        others.all(),
        recovery);
  }

  /// A first layout with the brokers of these zones, if there are any.
  public ClusterLayout inZones(Zones others) {
    if (others.isEmpty()) return this;
    return new ClusterLayout(
        version,
        founding,
        others.nodeIds(),
        partitions,
        nextBase,
        change,
        slotOwners,
        others.all(),
        recovery);
  }

  ClusterLayout withPartitions(List<PartitionLayout> others) {
    return new ClusterLayout(
        version, founding, brokers, others, nextBase, change, slotOwners, zones, recovery);
  }

  /// Creates the first layout of an empty cluster.
  public static ClusterLayout first(int clusterSize, PartitionDistribution distribution) {
    var partitions =
        distribution.partitions().stream()
            .map(each -> new PartitionLayout(each.partitionId(), each.members(), 0, ""))
            .toList();
    return first(new Founding(clusterSize, partitions.size(), 0), partitions, 0)
        .inZones(distribution.zones());
  }

  /// Creates the first layout of a cluster with these partitions.
  public static ClusterLayout first(
      Founding founding, List<PartitionLayout> partitions, long nextBase) {
    var brokers = IntStream.range(0, founding.brokers()).boxed().toList();
    return new ClusterLayout(
        FIRST_VERSION, founding, brokers, partitions, nextBase, null, 0, List.of(), null);
  }

  /// Reads a layout from its bytes.
  ///
  /// @throws CorruptStateException if it is not what [#toBytes] gives
  public static ClusterLayout read(byte[] bytes) {
    var in = new StateReader(bytes);
    ClusterLayout layout = RecordForm.of(ClusterLayout.class).read(in);
    if (layout == null || layout.founding == null || layout.partitions.isEmpty())
      throw new CorruptStateException("Expected a layout with partitions, but it has none");
    return SlotEncoding.read(layout, in);
  }

  public byte[] toBytes() {
    return SlotEncoding.toBytes(this);
  }

  /// Whether the cluster was restored by a version that has keys leap ahead, see [KeyLeap].
  public boolean skipsKeys() {
    return founding.backupId() != 0 && nextBase >= LEAPING_BASE;
  }

  /// The first running step, `null` if nothing changes.
  public @Nullable ChangeStep step() {
    return change == null || change.pending().isEmpty() ? null : change.pending().getFirst();
  }

  /// See [ClusterChange#running]. Empty if nothing changes.
  public List<ChangeStep> runningSteps() {
    return change == null ? List.of() : change.running();
  }

  /// The running step that names a partition, `null` if there is none.
  public @Nullable ChangeStep stepOf(int partitionId) {
    for (ChangeStep step : runningSteps()) if (step.partitionId() == partitionId) return step;
    return null;
  }

  /// The version of the layout that started one of the [#runningSteps].
  public long startVersion(ChangeStep step) {
    return requireNonNull(change).startVersion(step, version);
  }

  /// Whether a running step does this to that partition.
  public boolean isAt(Operation operation, int partitionId) {
    ChangeStep step = stepOf(partitionId);
    return step != null && step.operation() == operation;
  }

  /// Whether a running step removes a broker's replica of a partition.
  public boolean isLeaving(int partitionId, int nodeId) {
    return isAt(Operation.PARTITION_LEAVE, partitionId)
        && requireNonNull(stepOf(partitionId)).brokerId() == nodeId;
  }

  /// How many partitions clients see.
  public int partitionCount() {
    int last = partitions.size();
    return isAt(Operation.PARTITION_DELETE, last) ? last - 1 : last;
  }

  /// How many partitions take new instances, from 1 on.
  public int openPartitionCount() {
    int last = partitions.size();
    return isUnsettled() || isAt(Operation.PARTITION_DRAIN, last) ? last - 1 : last;
  }

  /// Whether a partition takes no new instances because it is about to be deleted.
  public boolean isClosing(int partitionId) {
    return isAt(Operation.PARTITION_DRAIN, partitionId)
        || isAt(Operation.PARTITION_RETIRE, partitionId)
        || isAt(Operation.PARTITION_DELETE, partitionId);
  }

  /// Returns the partition whose history has the entity with this key: the partition that generated
  /// the key, or the first partition if that one was removed.
  public int historyOf(long key) {
    int id = Routing.ofKey(key);
    if (id <= founding.partitions()) return id;
    boolean isThere =
        id <= partitionCount() && key > Routing.key(id, requireNonNull(partition(id)).base());
    return isThere ? id : Routing.DEPLOYMENT_PARTITION;
  }

  /// Whether partitions may disagree on the partition count, which prevents a consistent backup.
  public boolean isUnsettled() {
    int last = partitions.size();
    return isAt(Operation.PARTITION_ACTIVATE, last)
        || isAt(Operation.PARTITION_RETIRE, last)
        || isAt(Operation.PARTITION_DELETE, last);
  }

  /// Whether the partitions are still reconciling after a forced recovery.
  public boolean isRecovering() {
    return step() != null
        && requireNonNull(change).steps().getLast().operation()
            == Operation.PARTITION_FORCE_RECONFIGURE;
  }

  /// Whether a backup can begin: its layout must say which partitions there are and where their
  /// slots are, and the partitions must agree on their messages.
  public boolean allowsBackups() {
    return !isUnsettled() && !areSlotsMoving() && !isRecovering();
  }

  /// Whether this layout replaces another one. Versions count only within the same [Recovery].
  public boolean isNewerThan(ClusterLayout other) {
    long otherId = Recovery.idOf(other);
    return Recovery.idOf(this) == otherId
        ? version > other.version
        : Recovery.supersedes(this, otherId);
  }

  /// Whether a running step moves slots.
  public boolean areSlotsMoving() {
    ChangeStep step = step();
    return step != null && step.operation() == Operation.SLOTS_MOVE;
  }

  /// Whether a slot may have been on the move at some time from an earlier layout up to this one.
  public boolean mayHaveMovedSlotsSince(ClusterLayout earlier) {
    if (areSlotsMoving() || earlier.areSlotsMoving() || slotOwners != earlier.slotOwners)
      return true;
    // One change moves slots once at most. Two may have moved them away and back.
    return slotOwners != 0 && change != null && change.id() > earlier.version + 1;
  }

  /// Whether slots have moved or are going to, which older brokers do not support.
  public boolean usesSlots() {
    return slotOwners != 0
        || (change != null
            && change.steps().stream().anyMatch(step -> step.operation() == Operation.SLOTS_MOVE));
  }

  /// How many partitions share the slots, before the running step.
  public int slotOwnerCount() {
    return Math.max(slotOwners, founding.partitions());
  }

  /// Returns the lowest number of replicas that any partition has.
  public int replicationFactor() {
    return partitions.stream().mapToInt(each -> each.members().size()).min().orElseThrow();
  }

  /// A partition, also one that is being made; `null` if there is none.
  public @Nullable PartitionLayout partition(int partitionId) {
    if (partitionId >= 1 && partitionId <= partitions.size())
      return partitions.get(partitionId - 1);
    if (!isAt(Operation.PARTITION_BOOTSTRAP, partitionId)) return null;
    return new PartitionLayout(partitionId, requireNonNull(step()).members(), nextBase, "");
  }

  /// The brokers that need a replica of a partition, with one that is joining or leaving.
  public Set<Integer> holders(int partitionId) {
    var holders = new TreeSet<Integer>();
    PartitionLayout partition = partition(partitionId);
    if (partition != null) holders.addAll(partition.replicas().nodeIds());
    if (isAt(Operation.PARTITION_JOIN, partitionId) || isAt(Operation.PARTITION_LEAVE, partitionId))
      holders.add(requireNonNull(stepOf(partitionId)).brokerId());
    return holders;
  }

  /// The partitions that a broker needs a replica of, in the order of their ids.
  public List<PartitionLayout> heldBy(int nodeId) {
    return IntStream.rangeClosed(1, partitions.size() + 1)
        .filter(id -> holders(id).contains(nodeId))
        .mapToObj(this::partition)
        .toList();
  }

  /// The members of a partition that may lead it: none that is joining or leaving.
  public Replicas candidates(int partitionId) {
    return isAt(Operation.PARTITION_LEAVE, partitionId)
        ? new Replicas(partitionId, requireNonNull(stepOf(partitionId)).members())
        : requireNonNull(partition(partitionId)).replicas();
  }

  /// Returns the layout with a new change, whose first step is running.
  ///
  /// @param nowMs epoch milliseconds
  public ClusterLayout begin(List<ChangeStep> steps, long nowMs) {
    var begun = new ClusterChange(version + 1, steps, 0, false, nowMs, nowMs, List.of());
    // The cluster that took the backup may have added the same partitions afterwards.
    long base = skipsKeys() ? KeyLeap.behind(nextBase, nowMs) : nextBase;
    return new ClusterLayout(
        version + 1, founding, brokers, partitions, base, begun, slotOwners, zones, recovery);
  }

  /// Returns the layout after the first running step, in a change that runs one step at a time.
  ///
  /// @param position of the last record of the partition that has taken it
  /// @param nowMs epoch milliseconds
  public ClusterLayout advance(long position, long nowMs) {
    return advance(List.of(requireNonNull(step())), position, StepLimits.SEQUENTIAL, nowMs);
  }

  /// Returns the layout after some running steps, and starts as many others as the limits allow.
  ///
  /// @param finished may be empty
  /// @param position of the last record of the partition that has taken a step that runs alone
  /// @param nowMs epoch milliseconds
  public ClusterLayout advance(
      List<ChangeStep> finished, long position, StepLimits limits, long nowMs) {
    var nodes = new ArrayList<>(brokers);
    var all = new ArrayList<>(partitions);
    long base = nextBase;
    int owners = slotOwners;
    for (ChangeStep step : finished) {
      int id = step.partitionId();
      switch (step.operation()) {
        case BROKER_ADD ->
            nodes.add(-Collections.binarySearch(nodes, step.brokerId()) - 1, step.brokerId());
        case BROKER_REMOVE -> nodes.remove(Integer.valueOf(step.brokerId()));
        case PARTITION_JOIN, PARTITION_LEAVE, PARTITION_RECONFIGURE_PRIORITY ->
            all.set(id - 1, requireNonNull(partition(id)).with(step.members()));
        case PARTITION_BOOTSTRAP -> all.add(partition(id));
        case PARTITION_RETIRE -> base = Math.max(base, position) + BASE_MARGIN;
        case PARTITION_DELETE -> all.removeLast();
        case SLOTS_MOVE -> owners = id;
        case PARTITION_ACTIVATE, PARTITION_DRAIN, PARTITION_FORCE_RECONFIGURE -> {}
      }
    }
    return new ClusterLayout(
            version + 1,
            founding,
            List.copyOf(nodes),
            List.copyOf(all),
            base,
            requireNonNull(change).advanced(finished, limits, version, nowMs),
            owners,
            zones,
            recovery)
        .withoutAbsentBrokers();
  }

  /// When a change has ended, zones list only the brokers that the cluster has.
  private ClusterLayout withoutAbsentBrokers() {
    return step() == null ? withZones(Zones.of(this).retaining(brokers)) : this;
  }

  /// Returns the layout after all steps have completed.
  public ClusterLayout expected() {
    ClusterLayout layout = this;
    while (layout.step() != null) layout = layout.advance(0, requireNonNull(change).updatedAtMs());
    return layout;
  }

  /// Cancels the change. Waiting steps are dropped. Running steps are undone if possible, and
  /// otherwise finished.
  ///
  /// @param nowMs epoch milliseconds
  public ClusterLayout cancel(long nowMs) {
    var rest = runningSteps().stream().flatMap(step -> afterCancel(step).stream()).toList();
    // Replicas of the canceled partition must not be mistaken for those of a later attempt.
    boolean isBootstrap = requireNonNull(step()).operation() == Operation.PARTITION_BOOTSTRAP;
    long base = isBootstrap ? nextBase + BASE_MARGIN : nextBase;
    return new ClusterLayout(
            version + 1,
            founding,
            brokers,
            partitions,
            base,
            requireNonNull(change).cancelled(rest, version, nowMs),
            slotOwners,
            zones,
            recovery)
        .withoutAbsentBrokers();
  }

  /// The steps that undo or finish a running step.
  List<ChangeStep> afterCancel(ChangeStep step) {
    int id = step.partitionId();
    return switch (step.operation()) {
      case BROKER_ADD,
          BROKER_REMOVE,
          PARTITION_RECONFIGURE_PRIORITY,
          PARTITION_BOOTSTRAP,
          PARTITION_DRAIN ->
          List.of();
      // The joining replica may already vote.
      case PARTITION_JOIN ->
          List.of(
              new ChangeStep(
                  Operation.PARTITION_LEAVE,
                  id,
                  step.brokerId(),
                  requireNonNull(partition(id)).members()));
      case PARTITION_LEAVE,
          PARTITION_ACTIVATE,
          PARTITION_DELETE,
          SLOTS_MOVE,
          PARTITION_FORCE_RECONFIGURE ->
          List.of(step);
      case PARTITION_RETIRE ->
          List.of(step, ChangeStep.ofPartition(Operation.PARTITION_DELETE, id));
    };
  }
}
