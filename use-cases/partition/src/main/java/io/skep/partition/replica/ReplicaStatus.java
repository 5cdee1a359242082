package io.skep.partition.replica;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.reach.Reachability;
import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryState;
import io.skep.partition.resources.DiskWatch;
import io.skep.partition.time.GuardedClock;
import io.skep.port.in.NodeStatus.PartitionReport;
import io.skep.port.out.Membership;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.PartitionMetrics;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tracks a replica's role and health, and publishes them to gossip, metrics and the monitoring
/// pages. It also decides which replicas are fit to receive the leadership.
final class ReplicaStatus {
  /// Commands wait during each attempt to hand leadership over.
  private static final long HANDOVER_PAUSE_NANOS = 10_000_000_000L;

  /// A replica whose log has waited this long for the disk is unhealthy. A disk that is merely busy
  /// takes less.
  private static final long MAX_DISK_WAIT_MS = 10_000;

  private final int partitionId;
  private final int self;
  private final Membership membership;
  private final PartitionMetrics metrics;
  private final DiskWatch disk;
  private final GuardedClock clock;
  private final Supplier<HistoryState> history;
  private volatile PartitionRole role = PartitionRole.INACTIVE;
  private volatile boolean broken;
  private long term;
  private boolean wasOutlier;
  private @Nullable ReplayWatch replay;
  private boolean isReplaying;
  private boolean wasStalled;
  private volatile boolean isDiskHanging;
  private long handOverAtNanos;

  ReplicaStatus(
      int partitionId,
      int self,
      Membership membership,
      PartitionMetrics metrics,
      DiskWatch disk,
      GuardedClock clock,
      Supplier<HistoryState> history) {
    this.partitionId = partitionId;
    this.self = self;
    this.membership = membership;
    this.metrics = metrics;
    this.disk = disk;
    this.clock = clock;
    this.handOverAtNanos = clock.nanoTime();
    this.history = history;
  }

  synchronized void become(PartitionRole role, long term) {
    // Elections ignore fitness, so a new leader may have to hand over at once.
    if (term != this.term) handOverAtNanos = clock.nanoTime();
    this.role = role;
    this.term = term;
    // A leader without its history still counts as healthy, because it still runs commands.
    boolean isFit =
        role == PartitionRole.LEADER
            || !(history.get().isUnavailable() || clock.isOutlier() || isReplaying);
    membership.publish(
        new PartitionState(partitionId, role, term, isWell() && isFit && !wasStalled));
    metrics.role(
        partitionId, role == PartitionRole.LEADER ? 3 : role == PartitionRole.FOLLOWER ? 1 : 0);
  }

  /// Changes the role within the current term.
  synchronized void become(PartitionRole role) {
    become(role, term);
  }

  /// Publishes the status again, for example after the disk's or the history's state has changed.
  synchronized void publishAgain() {
    if (role != PartitionRole.INACTIVE) become(role);
  }

  /// Reports a change of the clock's state.
  synchronized void followClock() {
    boolean isOutlier = clock.isOutlier();
    if (isOutlier != wasOutlier) publishAgain();
    wasOutlier = isOutlier;
  }

  /// Asks the log to hand over leadership while the clock is wrong or the disk is full. The log
  /// keeps the leadership if no other replica is fit.
  ///
  /// @param log `null` until it is open
  synchronized void handOverIfBlocked(@Nullable PartitionLog log) {
    if (!isBlocked() || role != PartitionRole.LEADER || log == null) return;
    long nanos = clock.nanoTime();
    if (nanos - handOverAtNanos < 0) return;
    handOverAtNanos = nanos + HANDOVER_PAUSE_NANOS;
    log.rebalance();
  }

  private boolean isBlocked() {
    return clock.isOutlier() || !disk.isEnoughToProcess();
  }

  /// To be called once, when the log is open.
  synchronized void watchReplay(PartitionLog.Progress start) {
    replay = new ReplayWatch(start);
  }

  /// Reports a follower as unhealthy while it is far behind in applying its log, as after a start.
  synchronized void followReplay(PartitionLog.Progress progress) {
    boolean wasReplaying = isReplaying;
    isReplaying = replay != null && replay.isBehind(progress);
    if (isReplaying != wasReplaying) publishAgain();
  }

  /// Reports a change of whether the disk hangs.
  synchronized void followDisk(PartitionLog log) {

    boolean isHanging = log.diskWaitMs() >= MAX_DISK_WAIT_MS;
    if (isHanging == isDiskHanging) return;

    isDiskHanging = isHanging;
    publishAgain();
  }

  /// Reports a change of whether the replica is stalled.
  synchronized void followStall(boolean isStalled) {
    if (isStalled == wasStalled) return;
    wasStalled = isStalled;
    publishAgain();
  }

  boolean isDiskHanging() {
    return isDiskHanging;
  }

  /// See [io.skep.port.out.Replica#bestConnected].
  List<Integer> bestConnected(List<Integer> candidates) {
    Reachability links = membership.reachability();
    return links.recent().isEmpty() ? candidates : links.bestConnected(candidates);
  }

  /// Marks the replica as unhealthy permanently, because its log has failed.
  void breakDown() {
    broken = true;
  }

  private boolean isWell() {
    return !broken && !isDiskHanging && disk.isEnoughToProcess();
  }

  /// See [io.skep.port.out.Replica#isFitToLead].
  boolean isFitToLead(int nodeId) {
    if (nodeId == self) return !(history.get().isUnavailable() || isBlocked());
    Broker broker = membership.topology().broker(nodeId);
    // A starting broker lists a partition only once its replica is open.
    return broker == null
        || broker.partitions().stream()
            .anyMatch(each -> each.partitionId() == partitionId && each.healthy());
  }

  /// Builds the replica's report for the monitoring pages.
  ///
  /// @param log `null` until it is open
  /// @param position the position of the last applied record
  PartitionReport report(
      PartitionLog log,
      long position,
      HistoryStatus status,
      ReplicaErasure erasure,
      boolean isStalled) {
    if (log == null)
      return new PartitionReport(
          partitionId, role.name(), 0, position, -1, -1, -1, false, false, null, null);
    PartitionLog.Progress progress = log.progress();
    return new PartitionReport(
        partitionId,
        role.name(),
        progress.term(),
        position,
        progress.committedIndex(),
        progress.appliedIndex(),
        progress.snapshotIndex(),
        // Gossip omits a failing checkpoint, because the replica can still lead.
        progress.healthy()
            && isWell()
            && !isStalled
            && !status.state().isUnavailable()
            && log.checkpointFailure() == null,
        // A full disk does not change readiness: a restart would not free any space.
        !broken && !isDiskHanging && isLed(log) && log.hold() == null,
        status,
        erasure.report(log));
  }

  /// Whether there is a leader that accepts commands. This member is elected before it has applied
  /// its log, which may take long. As a follower it must have caught up once: until then, the
  /// leader could commit nothing if another broker stopped.
  private boolean isLed(PartitionLog log) {
    int leader = log.leader();
    return leader >= 0 && (role == PartitionRole.LEADER || (leader != self && log.hasCaughtUp()));
  }
}
