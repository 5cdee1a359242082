package io.skep.adapter.raft.snapshot;

import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.Replica;
import io.skep.state.CheckpointSize;
import io.skep.state.StateLimitException;
import io.skep.state.SupersededException;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// When a partition's checkpoints are taken, and how: the apply thread begins one, another thread
/// writes it.
public final class Snapshots {
  private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

  /// After a failed attempt, for instance for want of disk space.
  private static final long RETRY_NANOS = 10_000_000_000L;

  private static final long LOOK_NANOS = 1_000_000;

  private final SnapshotStore store;
  private final Scrubbing scrubbing;
  private final BackgroundCheck check;
  private final CheckpointLines lines;
  private final Executor writer;
  private final Replica replica;
  private final int partitionId;
  private final long intervalNanos;
  private final long entriesBetween;
  private final long bytesBetween;
  private final long restNanos;
  private final AtomicBoolean busy = new AtomicBoolean();

  /// Whether an entry was applied since the last checkpoint. The counts below are since the last
  /// regular one.
  private volatile boolean hasChanged;

  private volatile long entries;
  private volatile long bytes;
  private volatile long lastBytes;
  private volatile long takenAt = System.nanoTime();
  private volatile long notBefore = takenAt;
  private volatile boolean closed;
  private volatile long damagedIndex = -1;
  private volatile @Nullable String failure;

  /// The index of the last regular checkpoint if extra ones have followed, else the highest number.
  /// Of the writing thread.
  private long regularIndex = Long.MAX_VALUE;

  /// @param restNanos how long to wait after one before the next is taken for no other reason than
  ///   that the replica wants it
  public Snapshots(
      SnapshotStore store,
      Executor writer,
      Replica replica,
      int partitionId,
      InternalApiSettings settings,
      long restNanos) {
    this.store = store;
    this.scrubbing = new Scrubbing(store);
    this.check = new BackgroundCheck(store, writer);
    this.lines = new CheckpointLines(partitionId, LOG::info, LOG::debug);
    this.writer = writer;
    this.replica = replica;
    this.partitionId = partitionId;
    this.intervalNanos = settings.snapshotInterval().toNanos();
    this.entriesBetween = settings.entriesBetweenSnapshots();
    this.bytesBetween = settings.bytesBetweenSnapshots();
    this.restNanos = restNanos;
  }

  /// Counts an applied entry. On the apply thread only, so that counting needs no atomic operation.
  public void applied(int entryBytes) {
    entries = entries + 1;
    bytes = bytes + entryBytes;
    if (!hasChanged) hasChanged = true;
  }

  public boolean isDue(long now) {
    if (busy.get() || closed || !hasChanged || now - notBefore < 0) return false;
    return !replica.postponesCheckpoint() && (isRegularDue(now) || replica.hasLongReplay());
  }

  /// Other checkpoints are extra: they shorten a restart, but let no log be dropped, so that a
  /// follower can be away for as long as without them.
  private boolean isRegularDue(long now) {
    long erased = obsoleteIndex();
    if (!scrubbing.isDone(erased) && scrubbing.wantsCheckpoint(erased, now)) return true;
    return entries >= entriesBetween
        // Not if the log has grown by less than the last one took: that would be more writing than
        // reading the log.
        || bytes >= Math.max(bytesBetween, lastBytes)
        || now - takenAt >= intervalNanos
        || now - takenAt >= restNanos && replica.wantsCheckpoint();
  }

  /// Whether [#makeRoom] should be called before the next entry is applied.
  public boolean isUrgent() {
    return replica.needsCheckpoint()
        && !closed
        && System.nanoTime() - notBefore >= 0
        && !replica.postponesCheckpoint();
  }

  /// Waits until a checkpoint has evicted what the replica has too much of, or has failed. A log is
  /// replayed or replicated faster than regular checkpoints follow. Otherwise like [#take].
  public void makeRoom(TermIndex at, LongConsumer saved, Consumer<Exception> broken) {
    awaitWriter();
    if (!isUrgent()) return;
    take(at, saved, broken);
    awaitWriter();
  }

  private void awaitWriter() {
    while (busy.get() && !closed && !Thread.currentThread().isInterrupted())
      LockSupport.parkNanos(LOOK_NANOS);
  }

  /// Takes a checkpoint, unless one is being written. On the apply thread, between two entries.
  ///
  /// @param saved called on the writing thread, with how far the log may be dropped
  /// @param broken called there if what was stored before turns out to be damaged, or if the disk
  ///   fails: what was written before may be lost as well
  public void take(TermIndex at, LongConsumer saved, Consumer<Exception> broken) {
    if (closed || !hasChanged || store.isBeingReplaced() || !busy.compareAndSet(false, true))
      return;
    long erased = obsoleteIndex();
    boolean isExtra =
        replica.hasLongReplay() && !isRegularDue(System.nanoTime()) && !replica.needsCheckpoint();
    Checkpoint checkpoint = replica.checkpoint();
    long logged = isExtra ? 0 : bytes;
    hasChanged = false;
    if (!isExtra) {
      entries = 0;
      bytes = 0;
      takenAt = System.nanoTime();
    }
    try {
      writer.execute(
          () -> {
            store.logged(logged);
            if (isExtra) regularIndex = Math.min(regularIndex, store.latestIndex());
            write(at, erased, checkpoint, isExtra ? _ -> {} : keepingLog(saved), broken);
          });
    } catch (RejectedExecutionException e) {
      // The server is being closed.
      checkpoint.failed();
      busy.set(false);
    }
  }

  /// Keeps the log behind the regular checkpoint before the one that is being written.
  private LongConsumer keepingLog(LongConsumer saved) {
    return purgeable -> {
      saved.accept(Math.min(purgeable, regularIndex));
      regularIndex = Long.MAX_VALUE;
    };
  }

  private void write(
      TermIndex at,
      long erased,
      Checkpoint checkpoint,
      LongConsumer saved,
      Consumer<Exception> broken) {
    try {
      long start = System.nanoTime();
      boolean rewrites = scrubbing.needsRewrite(erased);
      CheckpointSize size = store.save(at, checkpoint, rewrites, () -> closed);
      scrubbing.stored(erased, rewrites ? System.nanoTime() - start : 0);
      lastBytes = size.bytes();
      failure = null;
      lines.written(at.getIndex(), size, start, System.nanoTime());
      saved.accept(Math.min(store.purgeable(), replica.droppableIndex()));
    } catch (SupersededException e) {
      // The leader's snapshot has replaced the state.
      failure = null;
      LOG.info("Partition {}: {}", partitionId, e.getMessage());
    } catch (ArchiveException e) {
      if (!closed) broken.accept(e);
    } catch (IOException e) {
      if (closed) return;
      if (e instanceof StateLimitException || store.isFull(e)) retryLater(at, e);
      else broken.accept(e);
    } catch (RuntimeException e) {
      retryLater(at, e);
    } catch (Error e) {
      retryLater(at, e);
      throw e;
    } finally {
      busy.set(false);
    }
  }

  /// See [io.skep.port.out.PartitionLog#checkpointFailure].
  public @Nullable String failure() {
    return failure;
  }

  private void retryLater(TermIndex at, Throwable e) {
    if (closed) return;
    boolean isFull = e instanceof IOException io && store.isFull(io);
    failure = isFull ? "the disk is full" : e.toString();
    notBefore = System.nanoTime() + RETRY_NANOS;
    LOG.error(
        "Partition {}: expected to write a checkpoint as of index {} to '{}', but it failed{}. The log is kept, and the checkpoint will be retried",
        partitionId,
        at.getIndex(),
        store.getSnapshotDir(),
        isFull ? " as the disk is full: free some space there" : "",
        e);
    // Due again, however few entries come.
    hasChanged = true;
    takenAt = notBefore - intervalNanos;
  }

  /// See [BackgroundCheck#advance]. To be called ten times a second.
  public void check(Consumer<Exception> broken) {
    if (!closed) check.advance(broken);
  }

  /// The index of the newest snapshot, -1 if there is none.
  public long latestIndex() {
    return store.latestIndex();
  }

  /// Has the log's files up to an index dropped, like those from before an erasure.
  public void dropLogUpTo(long index) {
    damagedIndex = Math.max(damagedIndex, index);
  }

  /// No file from before this entry may stay.
  private long obsoleteIndex() {
    return Math.max(replica.erasedIndex(), damagedIndex);
  }

  /// Whether files from before the replica's last erasure are still there.
  public boolean keepsErased() {
    return !scrubbing.isDone(replica.erasedIndex());
  }

  /// Has the writing thread delete files from before an erasure, if some can go. To be called at
  /// regular times; does not wait.
  ///
  /// @param purge drops the log's files up to an index
  public void sweep(long now, LongConsumer purge) {
    long erased = obsoleteIndex();
    if (closed || scrubbing.isDone(erased) || busy.get() || !scrubbing.isSweepDue(erased, now))
      return;
    if (!busy.compareAndSet(false, true)) return;
    try {
      writer.execute(() -> sweepNow(purge));
    } catch (RejectedExecutionException e) {
      // The server is being closed.
      busy.set(false);
    }
  }

  private void sweepNow(LongConsumer purge) {
    try {
      if (!closed)
        scrubbing.sweep(index -> purge.accept(Math.min(index, replica.droppableIndex())));
    } catch (IOException e) {
      if (!closed)
        LOG.warn(
            "Partition {}: expected to delete files from before an erasure, but: {}. Retrying",
            partitionId,
            e.toString());
    } finally {
      busy.set(false);
    }
  }

  /// Ends what is being written.
  public void close() {
    closed = true;
  }
}
