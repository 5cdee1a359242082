package io.skep.adapter.raft.ratis;

import io.skep.adapter.raft.log.CopiedPartition;
import io.skep.adapter.raft.log.Housekeeping.Cancellable;
import io.skep.adapter.raft.log.LogFollower;
import io.skep.adapter.raft.log.LogGuard;
import io.skep.adapter.raft.log.LogHost;
import io.skep.adapter.raft.log.LogScan;
import io.skep.adapter.raft.log.MemberLog;
import io.skep.adapter.raft.ratis.fastpath.FastAppendPaths;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.settings.LogCache;
import io.skep.adapter.raft.snapshot.LostState;
import io.skep.adapter.raft.snapshot.SnapshotStore;
import io.skep.adapter.raft.snapshot.Snapshots;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.domain.engine.admin.audit.Failure;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.port.out.LogException;
import io.skep.port.out.Replica;
import io.skep.port.out.Reply;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.PartitionCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A partition's log as a group of Ratis.
public final class RatisPartitionLog implements MemberLog {
  private static final Logger LOG = LoggerFactory.getLogger(RatisPartitionLog.class);

  /// A lost majority should be noticed soon.
  private static final long LOOK_MS = 100;

  private static final long LEFTOVERS_LOOK_MS = 10_000;

  /// Each replica writes its own: with several a second three brokers on one disk created 0.86
  /// times as many instances.
  private static final long SNAPSHOT_REST_NANOS = 2_000_000_000;

  private final Replicas partition;
  private final UUID uuid;
  private final InternalApiSettings settings;
  private final LogHost host;
  private final RatisServer server;
  private final Proposals proposals = new Proposals();
  private final SnapshotStore store;
  private final Snapshots snapshots;
  private final ReplicaStateMachine machine;
  private final RatisGroup group;
  private final FastAppendReceiver intake;
  private final Watchdog watchdog;
  private final DiskWait diskWait;
  private final Handover handover;
  private final Succession succession;
  private final AdaptiveElectionTimeout electionTimeout =
      new AdaptiveElectionTimeout(System::nanoTime, LOOK_MS);
  private final HeartbeatGaps silence;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Object leaving = new Object();
  private final LogGuard guard;
  private final LogFollower follower;
  private final ReplicaGuard replicaGuard;
  private final List<Cancellable> care;
  private volatile Collection<Integer> members;

  /// See [io.skep.port.out.PartitionLogs#open].
  public static RatisPartitionLog open(
      Replicas partition,
      Replica replica,
      InternalApiSettings settings,
      LogHost host,
      RatisServer server) {
    return open(partition, replica, settings, host, server, System::nanoTime, () -> 0);
  }

  /// @param successionNanos the clock of [Succession]
  /// @param extraTimeoutMs added to the election timeouts; asked on any thread
  static RatisPartitionLog open(
      Replicas partition,
      Replica replica,
      InternalApiSettings settings,
      LogHost host,
      RatisServer server,
      LongSupplier successionNanos,
      LongSupplier extraTimeoutMs) {
    var log =
        new RatisPartitionLog(
            partition, replica, settings, host, server, successionNanos, extraTimeoutMs);
    host.logs().add(log);
    return log;
  }

  private RatisPartitionLog(
      Replicas partition,
      Replica replica,
      InternalApiSettings settings,
      LogHost host,
      RatisServer server,
      LongSupplier successionNanos,
      LongSupplier extraTimeoutMs) {
    this.partition = partition;
    this.settings = settings;
    this.host = host;
    this.server = server;
    int id = partition.partitionId();
    uuid = host.marker().groupOf(id);
    var ratisGroup = RatisServer.group(uuid, settings.clusterName(), partition);
    host.marker().expectLog(id, uuid);

    follower = new LogFollower(host.marker().logOf(uuid));
    store = new SnapshotStore(id, uuid);
    snapshots =
        new Snapshots(
            store, host.housekeeping().snapshots(), replica, id, settings, SNAPSHOT_REST_NANOS);
    guard = new LogGuard(id, settings.appendBytes());
    machine =
        new ReplicaStateMachine(
            id,
            replica,
            proposals,
            store,
            snapshots,
            guard,
            server.promises(),
            server.inspections(),
            settings.entriesKept(),
            this::leaveSoon);
    members = partition.nodeIds();
    replicaGuard = new ReplicaGuard(id, host.marker(), server.peers(), machine);
    server.paths().open(uuid, new FastAppendPaths.Partition(id, this::writeNothing));
    try {
      forgetInitialMembers(host.marker().logOf(uuid));
      group = server.join(ratisGroup, machine, replicaGuard);
    } catch (IOException e) {
      throw refused(e);
    }
    host.marker().remember(id, uuid);
    intake = new FastAppendReceiver(group, host.room(), replicaGuard);
    watchdog = new Watchdog(group, machine, proposals, id, settings);
    diskWait = new DiskWait(group);
    handover = new Handover(group, replica, partition, settings);
    succession = new Succession(group, partition, settings, successionNanos);
    silence = new HeartbeatGaps(group, electionTimeout, settings);
    electionTimeout.looked();
    group.prolongTimeouts(() -> electionTimeout.extraMs() + extraTimeoutMs.getAsLong());
    care =
        List.of(
            host.housekeeping().every(LOOK_MS, this::look),
            LogScan.start(id, host.marker().logOf(uuid), snapshots, host.housekeeping()),
            // By itself: it may have to wait for the disk.
            host.housekeeping().every(LogGuard.LOOK_MS, this::rememberSynced),
            host.housekeeping().every(LEFTOVERS_LOOK_MS, store::deleteAbandonedTransfers));
  }

  /// Until a replica has applied its first entry, Ratis refuses to open it with other members than
  /// at its last start. The cluster may have been scaled since then.
  private static void forgetInitialMembers(Path log) throws IOException {
    Files.deleteIfExists(log.resolve("current").resolve("raft-meta.bootstrap"));
  }

  private LogException refused(IOException e) {
    machine.abandon();
    if (machine.refusal() != null) return machine.refusal();
    return LostState.cannotOpen(host.marker().logOf(uuid), partition.partitionId(), e);
  }

  @Override
  public void propose(byte[] content, Proposal proposal) {
    // Ratis lets a leader step down that gets an entry too large for it.
    checkSize(content);
    if (!machine.isLeading()) {
      proposal.failed(Failure.REFUSED);
      return;
    }
    var pending = proposals.begin(content, proposal);
    if (!pending.hasEnded()) group.submit(pending, proposals.forgettable());
  }

  @Override
  public void append(AppendEntries entries, Reply.Listener leader) {
    intake.append(entries, leader);
  }

  @Override
  public int maxEntryBytes() {
    return settings.maxEntryBytes();
  }

  @Override
  public int fileBytes() {
    return settings.segmentBytes();
  }

  @Override
  public boolean keepsErased() {
    // A replica keeps the files that it has set aside as damaged until it has caught up.
    return snapshots.keepsErased() || host.marker().isCatchingUp(partition.partitionId());
  }

  @Override
  public @Nullable String checkpointFailure() {
    return snapshots.failure();
  }

  @Override
  public @Nullable String closedGroup() {
    return machine.wasClosedByRatis()
        ? "the Raft group of partition %d has closed".formatted(partition.partitionId())
        : null;
  }

  @Override
  public long stateBytes() {
    return store.stateBytes();
  }

  @Override
  public int leader() {
    return closed.get() || machine.hasFailed() ? -1 : group.leader();
  }

  @Override
  public CompletionStage<Boolean> confirmLead() {
    if (!machine.isLeading()) return CompletableFuture.completedFuture(false);
    return group.awaitQuorum().thenApply(isReached -> isReached && machine.isLeading());
  }

  @Override
  public Progress progress() {
    var snapshot = store.getLatestSnapshot();
    boolean healthy =
        leader() >= 0 && group.isRunning() && !watchdog.isAlarmed() && replicaGuard.mayVote();
    return new Progress(
        group.term(),
        group.committedIndex(),
        group.appliedIndex(),
        snapshot == null ? -1 : snapshot.getIndex(),
        healthy);
  }

  @Override
  public boolean hasCaughtUp() {
    return replicaGuard.hasCaughtUp();
  }

  @Override
  public long diskWaitMs() {
    return closed.get() || machine.hasFailed() ? 0 : diskWait.ms();
  }

  @Override
  public ReplicaHold hold() {
    return replicaGuard.hold(leader() >= 0, members);
  }

  @Override
  public void stopAsForeign(String detail) {
    replicaGuard.stop(detail);
  }

  @Override
  public void rebalance() {
    handover.hurry();
  }

  @Override
  public void prefer(Replicas candidates) {
    members = candidates.nodeIds();
    handover.prefer(candidates);
    succession.prefer(candidates);
  }

  @Override
  public void expectRemoval() {
    machine.expectRemoval();
  }

  @Override
  public CompletableFuture<Void> changeMembers(Replicas members) {
    return group
        .setMembers(RatisServer.group(uuid, settings.clusterName(), members).getPeers())
        // A leader of the past agrees that nothing has to change, by what it knew.
        .thenCompose(_ -> confirmLead())
        .thenAccept(
            leads -> {
              if (!leads) throw new IllegalStateException("leadership was lost");
            });
  }

  @Override
  public List<LogEntry> read(long first, long last, int maxBytes) throws IOException {
    return follower.read(first, last, maxBytes);
  }

  @Override
  public PartitionCopy copy(long index, PartitionCopy.Addition records) throws IOException {

    return CopiedPartition.make(
        host.marker().logOf(uuid), uuid, index, LogCache.of(settings).segmentBytes(), records);
  }

  /// Ratis believes what a follower acknowledged to this leader in its former life: asked by
  /// heartbeats alone, the two would disagree for ever about where to go on. And it counts no vote
  /// of a member without entries, so that an idle partition would be left without a majority by the
  /// next failure.
  @Override
  public void writeNothing() {
    if (closed.get() || !machine.isLeading()) return;
    try {
      group.submitNothing();
    } catch (IOException e) {
      // It is being closed.
      LOG.debug("Partition {}: could not write an empty entry", partition.partitionId(), e);
    }
  }

  @Override
  public void vanished(int nodeId, Collection<Integer> present) {
    if (!closed.get() && !machine.hasFailed() && replicaGuard.mayVote())
      succession.vanished(nodeId, present);
  }

  private void look() {
    // Ratis notifies the state machine only at the end of closing, which can hang.
    if (!closed.get() && group.hasEnded()) machine.closedByRatis();
    if (closed.get() || machine.hasFailed()) return;
    electionTimeout.looks();
    try {
      // First, because the others may wait for a lock that is held until the disk responds.
      diskWait.look();
      silence.look();
      // Votes that come late count for nothing: the candidate has begun to ask anew.
      if (group.leader() < 0) server.prolongFirstElections(electionTimeout.extraMs());
      long now = System.nanoTime();
      watchdog.look(now);
      replicaGuard.look(now, group.leader() >= 0, members);
      if (machine.isLeading()) handover.balance(now);
      snapshots.check(machine::fail);
      if (snapshots.isDue(now)) requestSnapshot();
      else snapshots.sweep(now, index -> machine.purge(index, 0));
    } finally {
      electionTimeout.looked();
    }
  }

  private void rememberSynced() {
    if (machine.hasFailed()) return;
    try {
      guard.remember(group.synced());
      replicaGuard.rememberCommitted();
    } catch (IOException e) {
      machine.fail(e);
    }
  }

  private void requestSnapshot() {
    try {
      group.requestSnapshot();
    } catch (IOException e) {
      // It is being closed.
      LOG.debug("Partition {}: could not request a snapshot", partition.partitionId(), e);
    }
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) return;
    care.forEach(Cancellable::cancel);
    if (machine.isLeading()) handover.handOver();
    machine.closing();
    proposals.close();
    rememberSynced();
    leave();
    server.paths().close(uuid);
    host.logs().remove(this);
  }

  /// After a failure, so that another member can lead. Comes from Ratis' threads, which leaving
  /// would wait for.
  private void leaveSoon() {
    Thread.startVirtualThread(this::leave);
  }

  private void leave() {
    // Ratis forgets a group before it unlocks its directory, so a second caller must wait for the
    // first. Otherwise close() returns while the directory is still locked.
    synchronized (leaving) {
      try {
        server.leave(RaftGroupId.valueOf(uuid), machine.exit);
      } catch (IOException e) {
        // It has left before.
        LOG.debug("Partition {}: could not leave the Raft group", partition.partitionId(), e);
      }
    }
  }
}
