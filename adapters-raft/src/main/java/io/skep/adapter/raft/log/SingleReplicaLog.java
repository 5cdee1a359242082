package io.skep.adapter.raft.log;

import io.skep.adapter.raft.log.Housekeeping.Cancellable;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.adapter.raft.settings.LogCache;
import io.skep.adapter.raft.snapshot.LostState;
import io.skep.adapter.raft.snapshot.SnapshotStore;
import io.skep.adapter.raft.snapshot.Snapshots;
import io.skep.disk.Disk;
import io.skep.disk.FullDisk;
import io.skep.domain.cluster.PartitionDistribution.Replicas;
import io.skep.domain.cluster.admission.ReplicaHold;
import io.skep.domain.engine.admin.audit.Failure;
import io.skep.port.out.OtherHistoryException;
import io.skep.port.out.Replica;
import io.skep.port.out.backup.LogEntry;
import io.skep.port.out.backup.PartitionCopy;
import io.skep.threads.Arrivals;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The log of a partition that has one replica. There is nobody to agree with: the event loop that
/// brings commands applies them and brings them onto the disk, once for all that it has read at a
/// time. Only what takes too long for that, or comes from elsewhere, is left to the partition's own
/// thread. Its files are those that Ratis writes.
public final class SingleReplicaLog implements MemberLog {
  /// After applying for so long, entries are committed though more wait. A long run proposes its
  /// next slice with each one, and no answer is released before a commit.
  private static final long MAX_UNCOMMITTED_NANOS = 2_000_000;

  private static final Logger LOG = LoggerFactory.getLogger(SingleReplicaLog.class);

  /// While a state grows there is a checkpoint each time.
  private static final long CHECKPOINT_LOOK_MS = 100;

  private static final long CLOSE_MS = 10_000;

  /// A second fence: proposers keep few entries in flight.
  private static final int MOST_WAITING = 256;

  private final int partitionId;
  private final UUID group;
  private final int nodeId;
  private final Replica replica;
  private final InternalApiSettings settings;
  private final LogHost host;
  private final Disk disk;
  private final Path directory;
  private final SnapshotStore store;
  private final Snapshots snapshots;
  private final LogGuard guard;
  private final LogFollower follower;
  private final LockedFiles files;
  private final Thread thread;
  private final BlockingQueue<Entry> waiting = new ArrayBlockingQueue<>(MOST_WAITING);

  /// Held by who applies entries.
  private final ReentrantLock turn = new ReentrantLock();

  private final Pace entries;
  private final Sources sources = new Sources();
  private final Runnable applyHere = this::applyHere;
  private final Runnable commitHere = this::commitHere;

  private final AtomicBoolean closed = new AtomicBoolean();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private List<Cancellable> care = List.of();
  private LogWriter writer;

  /// `null` until it leads.
  private volatile Commits commits;

  /// The index of the last entry that the guard was told of, or of the last one before it led.
  private volatile long remembered;

  /// Taken from those that wait, and not applied. Of who has the turn.
  private Entry current;

  private long term;
  private long appliedTerm;
  private volatile long applied = -1;
  private volatile ReplicaHold hold;
  private volatile boolean leading;
  private volatile boolean asleep;
  private volatile boolean checkpointDue;
  private volatile boolean ended;

  private record Entry(byte[] content, Proposal proposal) {}

  /// See [io.skep.port.out.PartitionLogs#open].
  public static SingleReplicaLog open(
      Replicas partition, Replica replica, InternalApiSettings settings, LogHost host, Disk disk) {
    return open(partition, replica, settings, host, disk, new Pace());
  }

  /// @param entries decides whether the event loop applies entries itself
  static SingleReplicaLog open(
      Replicas partition,
      Replica replica,
      InternalApiSettings settings,
      LogHost host,
      Disk disk,
      Pace entries) {
    var log = new SingleReplicaLog(partition, replica, settings, host, disk, entries);
    log.open();
    return log;
  }

  private SingleReplicaLog(
      Replicas partition,
      Replica replica,
      InternalApiSettings settings,
      LogHost host,
      Disk disk,
      Pace entries) {
    this.disk = disk;
    this.entries = entries;
    this.partitionId = partition.partitionId();
    this.nodeId = settings.nodeId();
    this.replica = replica;
    this.settings = settings;
    this.host = host;
    group = host.marker().groupOf(partitionId);
    host.marker().expectLog(partitionId, group);
    directory = host.marker().logOf(group);
    follower = new LogFollower(directory);
    store = new SnapshotStore(partitionId, group);
    snapshots =
        new Snapshots(store, host.housekeeping().snapshots(), replica, partitionId, settings, 0);
    guard = new LogGuard(partitionId, settings.appendBytes());
    files = new LockedFiles(store, guard);
    thread = Thread.ofPlatform().daemon().name("partition-" + partitionId).unstarted(this::run);
    try {
      TermIndex restored = files.open(directory, replica, settings, disk);
      if (restored != null) {
        applied = restored.getIndex();
        appliedTerm = restored.getTerm();
      }
      term = files.term();
      host.marker().remember(partitionId, group);
    } catch (IOException e) {
      release();
      throw LostState.cannotOpen(directory, partitionId, e);
    } catch (RuntimeException | Error e) {
      release();
      throw e;
    }
  }

  // ---- opening

  private void open() {
    host.logs().add(this);
    care =
        List.of(
            host.housekeeping().everyBriefly(CHECKPOINT_LOOK_MS, this::look),
            LogScan.start(partitionId, directory, snapshots, host.housekeeping()),
            // By itself: it may have to wait for the disk.
            host.housekeeping().every(LogGuard.LOOK_MS, this::hasSyncedMore, this::rememberSynced));
    thread.start();
  }

  // ---- the partition's thread

  private void run() {
    try {
      writer = replay();
      if (writer != null) lead();
      while (!isEnding()) {
        if (checkpointDue) takeCheckpoint();
        applyWaiting();
        commits.commit();
        rest();
      }
    } catch (Throwable e) {
      // Also what nobody has declared, as Scala may throw.
      fail(e);
    } finally {
      end();
    }
  }

  private boolean isEnding() {
    return closed.get() || failure.get() != null;
  }

  /// Applies what the log has beyond the snapshot.
  ///
  /// @return what goes on with it, `null` if this was closed before
  private LogWriter replay() throws IOException {
    long from = applied + 1;
    LogReader.Found found = LogReader.read(files.log(), from, files.logEnd(), this::replay);
    if (found == null) return null;
    long next = Math.max(from, found.next());
    appliedTerm = Math.max(appliedTerm, found.term());
    // Ratis has entries of its own, which are not applied.
    applied = next - 1;
    return LogWriter.open(files.log(), disk, found, next, LogCache.of(settings).segmentBytes());
  }

  private void lead() {
    remembered = applied;
    commits = new Commits(writer, term, applied, replica);
    // What is proposed meanwhile is applied afterwards.
    turn.lock();
    try {
      leading = true;
      replica.leading(term);
    } finally {
      turn.unlock();
    }
  }

  private boolean replay(long entryTerm, long index, byte[] content) {
    apply(entryTerm, index, content, null);
    replica.committed(index);
    // The log is being read, so it is left to a later checkpoint to drop its files.
    if (snapshots.isUrgent())
      snapshots.makeRoom(TermIndex.valueOf(entryTerm, index), _ -> {}, this::fail);
    return !isEnding();
  }

  private void applyWaiting() {
    if (waiting.isEmpty()) return;
    turn.lock();
    try {
      long start = System.nanoTime();
      while (mayApply() && System.nanoTime() - start < MAX_UNCOMMITTED_NANOS) applyNext();
    } finally {
      turn.unlock();
    }
  }

  /// Nobody applies anything meanwhile.
  private void takeCheckpoint() throws IOException {
    turn.lock();
    try {
      checkpointDue = false;
      commits.commit();
      snapshots.take(TermIndex.valueOf(appliedTerm, applied), this::purge, this::fail);
    } finally {
      turn.unlock();
    }
  }

  private void rest() {
    asleep = true;
    if (waiting.isEmpty() && commits.areDone() && !checkpointDue && !isEnding())
      LockSupport.park(this);
    asleep = false;
  }

  private void wake() {
    if (asleep) LockSupport.unpark(thread);
  }

  // ---- an event loop

  private void applyHere() {
    boolean isRest = false;
    // Whoever else has the turn looks once more after giving it back.
    while (!isRest && !waiting.isEmpty() && turn.tryLock()) {
      try {
        while (mayApplyHere()) applyNext();
        isRest = !waiting.isEmpty();
      } catch (Throwable e) {
        // Also what nobody has declared, as Scala may throw.
        fail(e);
        return;
      } finally {
        turn.unlock();
      }
    }
    // If the disk hangs, the event loop must still serve the partitions of other brokers.
    boolean mayCommitHere =
        host.isOnlyBroker() && sources.isOnlyOne() && Arrivals.atLast(commitHere);
    if (isRest || !mayCommitHere) wake();
  }

  private boolean mayApplyHere() {
    return mayApply()
        && !checkpointDue
        && entries.isQuick()
        && !waiting.element().proposal.mayTakeLong();
  }

  private void commitHere() {
    try {
      // Other partitions would have to wait for this one's write to disk.
      if (Arrivals.isLeft() || !commits.commitIfQuick()) wake();
    } catch (Throwable e) {
      // Also what nobody has declared.
      fail(e);
    }
  }

  // ---- either of them

  private boolean mayApply() {
    return !waiting.isEmpty() && commits.haveRoom() && !isEnding();
  }

  private void applyNext() {
    current = waiting.remove();
    long index = applied + 1;
    long start = System.nanoTime();
    apply(term, index, current.content, current.proposal);
    entries.took(System.nanoTime() - start);
    commits.add(index, current.content);
    current = null;
  }

  private void apply(long entryTerm, long index, byte[] content, Proposal own) {
    replica.apply(index, content, own);
    snapshots.applied(content.length);
    appliedTerm = entryTerm;
    applied = index;
  }

  // ---- the end

  private void end() {
    leading = false;
    // Nobody applies anything from now on.
    turn.lock();
    if (commits != null) attempt("sync the log", commits::commit);
    if (writer != null && failure.get() == null) attempt("trim the log", writer::trim);
    snapshots.close();
    care.forEach(Cancellable::cancel);
    attempt("notify the replica", this::tellReplica);
    if (current != null) end(current, Failure.LEAD_LOST);
    ended = true;
    refuseWaiting();
    rememberSynced();
    release();
  }

  private void tellReplica() {
    Throwable cause = failure.get();
    if (cause == null) {
      replica.notLeading();
      return;
    }
    if (!(cause instanceof OtherHistoryException))
      LOG.error("Partition {} stops", partitionId, cause);
    replica.failed(cause);
  }

  private void refuseWaiting() {
    for (Entry entry; (entry = waiting.poll()) != null; ) end(entry, Failure.REFUSED);
  }

  private void end(Entry entry, Failure reason) {
    attempt("report the result of a proposal", () -> entry.proposal.failed(reason));
  }

  private void release() {
    attempt("close snapshots", store::close);
    attempt("close the sync marker file", guard::close);
    if (writer != null) attempt("close the log", writer::close);
    attempt("unlock the log", files::close);
  }

  /// Something that has to be done at the end, whatever becomes of the rest.
  @FunctionalInterface
  private interface LastStep {
    void run() throws Exception;
  }

  private void attempt(String what, LastStep step) {
    try {
      step.run();
    } catch (Throwable e) {
      LOG.warn("Partition {}: expected to {}, but it failed", partitionId, what, e);
    }
  }

  // ---- from any thread

  @Override
  public void propose(byte[] content, Proposal proposal) {
    checkSize(content);
    if (!leading) {
      proposal.failed(Failure.REFUSED);
    } else if (waiting.offer(new Entry(content, proposal))) {
      if (!Arrivals.whenOver(applyHere)) wake();
      // Its thread may have looked for the last time before.
      if (ended) refuseWaiting();
    } else {
      proposal.failed(Failure.OVERLOADED);
    }
  }

  @Override
  public boolean isWrittenAfterApplying() {
    return true;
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
    return snapshots.keepsErased();
  }

  @Override
  public @Nullable String checkpointFailure() {
    return snapshots.failure();
  }

  @Override
  public long stateBytes() {
    return store.stateBytes();
  }

  @Override
  public int leader() {
    return leading && !isEnding() ? nodeId : -1;
  }

  @Override
  public Progress progress() {
    var snapshot = store.getLatestSnapshot();
    Commits started = commits;
    return new Progress(
        term,
        started == null ? applied : started.committed(),
        applied,
        snapshot == null ? -1 : snapshot.getIndex(),
        leader() >= 0);
  }

  @Override
  public long diskWaitMs() {
    Commits started = commits;
    return started == null ? 0 : started.diskWaitMs();
  }

  @Override
  public List<LogEntry> read(long first, long last, int maxBytes) throws IOException {
    return follower.read(first, last, maxBytes);
  }

  @Override
  public PartitionCopy copy(long index, PartitionCopy.Addition records) throws IOException {
    return CopiedPartition.make(
        directory, group, index, LogCache.of(settings).segmentBytes(), records);
  }

  private void look() {
    if (!leading) return;
    long now = System.nanoTime();
    snapshots.check(this::fail);
    if (!snapshots.isDue(now)) {
      snapshots.sweep(now, this::purge);
      return;
    }
    checkpointDue = true;
    wake();
  }

  private void purge(long index) {
    try {
      if (index >= 0 && !isEnding()) writer.purge(index);
    } catch (IOException e) {
      fail(e);
    }
  }

  private boolean hasSyncedMore() {
    Commits started = commits;
    return started != null && started.committed() != remembered;
  }

  private void rememberSynced() {
    if (!hasSyncedMore() || failure.get() != null) return;
    long index = commits.committed();
    try {
      guard.remember(TermIndex.valueOf(term, index));
      remembered = index;
    } catch (IOException e) {
      fail(e);
    }
  }

  /// Stops the partition here, for good.
  @Override
  public void stopAsForeign(String detail) {
    if (hold != null) return;
    hold = new ReplicaHold(partitionId, ReplicaHold.Reason.OTHER_HISTORY, detail);
    fail(new OtherHistoryException(detail));
  }

  @Override
  public ReplicaHold hold() {
    return hold;
  }

  private void fail(Throwable cause) {
    if (closed.get()) {
      LOG.warn("Partition {}: an error occurred while closing", partitionId, cause);
    } else if (failure.compareAndSet(null, FullDisk.explain(cause, directory))) {
      leading = false;
      wake();
    }
  }

  @Override
  public void close() {
    if (!closed.compareAndSet(false, true)) return;
    leading = false;
    wake();
    awaitEnd();
    host.logs().remove(this);
  }

  /// A stop must end, whatever the thread waits for; what is on disk does not need it.
  private void awaitEnd() {
    try {
      if (!thread.join(Duration.ofMillis(CLOSE_MS)))
        LOG.warn(
            "Partition {}: expected to stop within {} ms, but it is still running",
            partitionId,
            CLOSE_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
