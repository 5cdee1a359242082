package io.skep.adapter.history;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.Removals;
import io.skep.adapter.history.store.segment.SegmentLoss;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.view.Entity;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed.Backfill;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The open history of one partition. A writer thread indexes committed turns, and searches wait
/// until their position is indexed, which needs no write. A failed or stopped index cannot be
/// restarted: [PartitionFiles] creates a new one.
final class PartitionIndex {
  /// How soon a deletion is written, and how often the writer looks for background work.
  private static final long SOON_MS = 200;

  /// How long changes are buffered at most while the files have to be tidied.
  private static final long UNTIDY_MS = 1_000;

  /// The pause between two steps of a conversion.
  private static final long CONVERSION_PAUSE_MS = 20;

  /// The least size of the log entries between two calls of [#writeSoon].
  private static final long PRESSING_BYTES = 1 << 20;

  /// How long the thread of an idle partition sleeps.
  private static final long IDLE_MS = 60_000;

  /// How long a partition waits for a writer that makes no progress.
  private static final long PATIENCE_MS = 5_000;

  /// How long a checkpoint waits for a writer that does not work, and for one step of one that
  /// does.
  private static final long SECURE_MS = 30_000;

  private static final long SECURE_BUSY_MS = 600_000;
  private static final long STOP_MS = 10_000;

  private final int partitionId;
  private final Database database;
  private final HistorySettings settings;
  private final ProcessReader reader;
  private final Supplier<WriterShare> shares;
  private final SearcherPool searchers;
  private final Consumer<Exception> failed;
  private final TurnQueue queue = new TurnQueue();

  /// See [WriterWait#steps].
  private final AtomicLong steps = new AtomicLong();

  private final List<Waiting> waiting = new ArrayList<>();
  private final List<PendingCopy> copies = new ArrayList<>();
  private volatile @Nullable Thread thread;
  private boolean isOpen;

  /// Whether the files may still contain deleted data. Only the writer thread sets it.
  private volatile boolean isUntidy;

  /// Whether PostgreSQL may still have rows that were deleted here. Only the writer thread sets it.
  private volatile boolean hasRemovals;

  private @Nullable HistoryException failure;
  private volatile boolean isClosing;
  private volatile boolean hasFailed;

  /// Searches see everything up to this position.
  private volatile long indexed;

  /// Everything up to this position is written. Set after [#indexed].
  private volatile long written;

  /// The position of the last turn that the writer has taken from the queue and indexed.
  private volatile long consumed;

  /// The position and time of the last turn that skipped the writer thread because it changed
  /// nothing. Set before [#indexed].
  private volatile long passed;

  private volatile long passedMs;

  /// The calls of [#writeSoon] since the writer began to gather.
  private final AtomicInteger pressings = new AtomicInteger();

  /// The turns that the writer has taken from the queue, and not yet indexed.
  private Iterator<Turn> taken = Collections.emptyIterator();

  /// The position of the last accepted turn. Only the partition's thread accesses it.
  private long given;

  /// The position after which the turns start.
  private long resumedAfter;

  private volatile List<HistoryGap> gaps = List.of();
  private volatile List<HistoryGap> archiveGaps = List.of();

  /// See [TimerAndMessageBackfill]. Both fields matter only for a file from an earlier version.
  private volatile @Nullable Backfill offered;

  private volatile boolean isSupplementLacking;

  /// A query that runs on a read connection.
  @FunctionalInterface
  interface Question<T> {
    T ask(Searcher searcher) throws SQLException;
  }

  private record Waiting(long position, boolean durable, CompletableFuture<Void> ready) {}

  /// @param failed called once with the cause if the index fails
  PartitionIndex(
      int partitionId,
      Database database,
      HistorySettings settings,
      ProcessReader reader,
      Supplier<WriterShare> shares,
      Consumer<Exception> failed) {
    this.shares = shares;
    this.settings = settings;
    this.reader = reader;
    this.partitionId = partitionId;
    this.database = database;
    this.searchers = new SearcherPool(database);
    this.failed = failed;
  }

  /// Starts the index after a position. Call it before any other method.
  ///
  /// @param known the gaps that the database has
  void resume(long position, List<HistoryGap> known) {
    resumedAfter = position;
    given = position;
    indexed = position;
    written = position;
    gaps = known;
    // A crash may have come between a deletion and the replacement of a segment.
    isUntidy = database.segments().exist();
    if (database.exists()) start();
  }

  void startAfter(long position, Backfill now) {
    given = position;
    indexed = 0;
    written = 0;
    queue.add(new Turn(position, 0, List.of(), now));
    start();
  }

  void offer(Backfill survey) {
    offered = survey;
  }

  /// To be called by a [Question].
  ///
  /// @throws HistoryException if items of the entity are still being read from the state
  void requireWhole(Entity entity) {
    if (!isSupplementLacking || !TimerAndMessageBackfill.ENTITIES.contains(entity)) return;
    throw HistoryException.unavailable(
        "Expected partition %d to have indexed its %s, but it is still reading them after an upgrade: try again shortly"
            .formatted(partitionId, entity.path()),
        null);
  }

  void accept(Turn turn) {
    long position = turn.position();
    if (hasFailed) return;
    // Rejected commands change nothing, so they count as written if all earlier turns are.
    if (turn.events().isEmpty() && written == given && isNobodyWaiting()) {
      given = position;
      passedMs = Math.max(passedMs, turn.timeMs());
      passed = position;
      indexed = position;
      written = position;
      return;
    }
    given = position;
    queue.add(turn);
    if (thread == null) start();
  }

  /// See [io.skep.port.out.history.HistoryFeed#writeSoon].
  void writeSoon() {
    pressings.incrementAndGet();
    queue.hurry();
  }

  /// Blocks the partition while the disk cannot keep up. If the writer hangs or is busy for long,
  /// the index fails and the partition continues.
  void awaitRoom() throws InterruptedException {
    if (hasFailed || !queue.isFull()) return;
    awaitWriter(queue::awaitRoom, PATIENCE_MS, PATIENCE_MS);
  }

  private void awaitWriter(WriterWait.Goal goal, long idleMs, long busyMs)
      throws InterruptedException {
    try {
      WriterWait.of(thread, steps::get).await(goal, idleMs, busyMs);
    } catch (IOException e) {
      fail(e);
    }
  }

  /// See [io.skep.port.out.history.HistoryFeed#copy].
  synchronized PendingCopy copy() {
    var copy = new PendingCopy(this::fail);
    if (failure != null) {
      copy.fail(failure);
      return copy;
    }
    copies.add(copy);
    // Ensures that no later turn skips the queue before the writer has reached the copy.
    given = -1;
    queue.add(new Turn(0, 0, 0, List.of(), List.of(), null, copy));
    queue.hurry();
    start();
    return copy;
  }

  List<HistoryGap> gaps() {
    return gaps;
  }

  List<HistoryGap> archiveGaps() {
    return archiveGaps;
  }

  /// See [io.skep.port.out.history.HistoryFeed#keptDeleted].
  List<String> keptDeleted(long position) {
    if (written < position || isUntidy) return List.of("the history's file");
    return hasRemovals ? List.of("PostgreSQL") : List.of();
  }

  boolean isRunning() {
    return !hasFailed && !isClosing;
  }

  /// Waits until the database has the schema of this version.
  ///
  /// @return `false` if the index has failed or was stopped
  boolean awaitOpen() {
    return when(0, false).handle((_, thrown) -> thrown == null).join();
  }

  /// Handles the failure of a read connection. The index fails if the file is damaged or missing.
  ///
  /// @return whether the file is damaged or missing
  boolean readFailed(Exception cause) {
    boolean isFileLost =
        cause instanceof SegmentLoss || DatabaseDamage.isShownBy(cause) || !database.exists();
    if (isFileLost) fail(cause);
    return isFileLost;
  }

  private synchronized boolean isNobodyWaiting() {
    return waiting.isEmpty();
  }

  private synchronized void start() {
    if (thread == null && !isClosing)
      thread = Thread.ofPlatform().daemon().name("history-" + partitionId).start(this::run);
  }

  long writtenPosition() {
    return written;
  }

  /// See [io.skep.port.out.history.HistoryFeed#indexedPosition].
  long indexedPosition() {
    return Math.max(written, consumed);
  }

  /// Runs a query once everything up to a position is indexed.
  <T> CompletionStage<T> ask(
      long position, Executor lane, Cancellation cancellation, Question<T> question) {
    return when(position, false)
        .thenCompose(
            _ -> {
              var answer = new CompletableFuture<T>();
              lane.execute(() -> answer(question, cancellation, answer));
              return answer;
            });
  }

  private <T> void answer(
      Question<T> question, Cancellation cancellation, CompletableFuture<T> answer) {
    try {
      answer.complete(searchers.use(cancellation, question));
    } catch (SQLException | RuntimeException e) {
      answer.completeExceptionally(
          cancellation.isCancelled() ? HistoryException.cancelled() : told(e));
    } catch (InternalError e) {
      // A mapped file could not be read.
      fail(new IOException(e.getMessage(), e));
      answer.completeExceptionally(told(new IOException(e.getMessage(), e)));
    }
  }

  private HistoryException told(Exception e) {
    if (e instanceof HistoryException told) return told;
    String message =
        "Expected to search the history of partition %d, but: %s"
            .formatted(partitionId, e.getMessage());
    return readFailed(e) || !isRunning()
        ? HistoryException.unavailable(message, e)
        : new HistoryException(message, e);
  }

  /// Completes once searches see everything up to a position, or once that is synced.
  private CompletableFuture<Void> when(long position, boolean durable) {
    var ready = new CompletableFuture<Void>();
    synchronized (this) {
      if (failure != null) return CompletableFuture.failedFuture(failure);
      if (isOpen && !durable && position <= indexed) return CompletableFuture.completedFuture(null);
      waiting.add(new Waiting(position, durable, ready));
      start();
    }
    queue.hurry();
    return ready;
  }

  CompletionStage<Void> whenSecured(long position) {
    return when(position, true);
  }

  /// See [io.skep.port.out.history.HistoryFeed#secure].
  boolean secure(long position) {
    CompletableFuture<Void> secured = when(position, true);
    var done = new CountDownLatch(1);
    var _ = secured.whenComplete((_, _) -> done.countDown());
    try {
      awaitWriter(ms -> done.await(ms, TimeUnit.MILLISECONDS), SECURE_MS, SECURE_BUSY_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return secured.state() == Future.State.SUCCESS;
  }

  private void run() {
    try (Connection connection = database.openForWriting();
        var writer = new IndexWriter(partitionId, database, connection, settings, reader)) {
      writer.resume(resumedAfter);
      writer.onStep(steps::incrementAndGet);
      archiveGaps = writer.archiveGaps();
      isSupplementLacking = writer.supplement().isLacking();
      synchronized (this) {
        isOpen = true;
      }
      while (!isClosing && !hasFailed) {
        gather(writer);
        if (writer.isIncomplete()) writer.survey();
        writer.supplement(offered);
        write(writer);
        hasRemovals = settings.postgres() != null && !Removals.read(connection, 1).isEmpty();
        isUntidy = writer.tidy(queue::hurry);
      }
      if (hasFailed) return;
      while (taken.hasNext()) take(taken.next(), writer);
      gather(writer);
      write(writer);
    } catch (SQLException | IOException | RuntimeException e) {
      fail(e instanceof UncheckedSqlException unchecked ? unchecked.failure() : e);
    } catch (InternalError e) {
      // A mapped file could not be read.
      fail(new IOException(e.getMessage(), e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// Buffers turns, and shows them to the searches that wait, until a write or background work is
  /// due.
  private void gather(IndexWriter writer) throws InterruptedException, SQLException {
    long startNanos = System.nanoTime();
    long bytesBefore = queue.takenBytes();
    long leftMs = SOON_MS;
    boolean isDueAfterBlock = false;
    pressings.set(0);
    while (true) {
      boolean isSurveying = writer.isIncomplete() || writer.supplement().isUnderWay();
      boolean isAwaited = !isNobodyWaiting();
      boolean isIdle =
          writer.isClean()
              && !isAwaited
              && !isUntidy
              && !isSurveying
              && !writer.conversion().isDue()
              && !isSupplementLacking;
      if (isSurveying || writer.conversion().isDue())
        leftMs = isSurveying ? 1 : CONVERSION_PAUSE_MS;
      if (!taken.hasNext())
        taken = queue.take(isIdle && !isClosing ? IDLE_MS : leftMs, isIdle || isAwaited).iterator();
      while (taken.hasNext()) {
        Turn turn = taken.next();
        boolean isLast = isDueAfterBlock && writer.packsBefore(turn);
        take(turn, writer);
        if (isLast) return;
      }
      if (writer.isClean()
          || writer.isIncomplete()
          || writer.conversion().isDue()
          || isSupplementLacking
          || isClosing) return;
      if (!isNobodyWaiting() && !show(writer)) return;
      if (isIdle) startNanos = System.nanoTime();
      WriterShare share = shares.get();
      long heldBytes = Math.max(queue.takenBytes() - bytesBefore, pressings.get() * PRESSING_BYTES);
      long goneMs = (System.nanoTime() - startNanos) / 1_000_000;
      long dueMs = isUntidy || writer.isDropping() ? UNTIDY_MS : share.gatherMs();
      if (writer.isDeleting()) dueMs = SOON_MS;
      if (goneMs >= dueMs || heldBytes >= share.heldBytes()) return;
      // Few instances are running right after a block, so a write then is small.
      isDueAfterBlock = goneMs >= dueMs * 3 / 4 || heldBytes >= share.heldBytes() * 3 / 4;
      leftMs = Math.min(SOON_MS, dueMs - goneMs);
    }
  }

  /// Returns `false` if those who wait need a write.
  private boolean show(IndexWriter writer) throws SQLException {
    if (isSyncAwaited() || !writer.show()) return false;
    if (writer.seen() > indexed) indexed = writer.seen();
    release(-1);
    return true;
  }

  private synchronized boolean isSyncAwaited() {
    return waiting.stream().anyMatch(Waiting::durable);
  }

  private void take(Turn turn, IndexWriter writer) throws SQLException {
    if (turn.copy() == null) {
      writer.take(turn);
      consumed = writer.isIncomplete() ? 0 : writer.seen();
      if (writer.isLarge()) write(writer);
      return;
    }
    write(writer);
    turn.copy().reached(database);
    synchronized (this) {
      copies.remove(turn.copy());
    }
  }

  private void write(IndexWriter writer) throws SQLException {
    boolean durably = !writer.isIncomplete() && isSyncAwaited();
    // Rejected commands skip the writer, but a checkpoint may wait for their position.
    long passedOver = passed;
    writer.passOver(passedOver, passedMs);
    writer.write(durably);
    if (writer.takeDropped()) isUntidy = true;
    // SQLite keeps writing to a deleted file without an error.
    if (durably && !database.exists()) throw new SQLException("the file is gone");
    gaps = writer.gaps();
    archiveGaps = writer.archiveGaps();
    isSupplementLacking = writer.supplement().isLacking();
    // The partition's thread may have advanced `indexed` further, past turns without changes.
    if (writer.isIncomplete()) return;
    if (writer.seen() > indexed) indexed = writer.seen();
    if (writer.seen() > written) written = writer.seen();
    release(
        durably
            ? Math.min(indexed, Math.max(resumedAfter, Math.max(passedOver, writer.seen())))
            : -1);
  }

  @SuppressWarnings("NullAway") // The result is not used.
  void readEach(Entity entity, String column, Collection<Long> keys, Searcher.Taker taker)
      throws SQLException {
    searchers.use(
        searcher -> {
          searcher.each(entity, column, keys, taker);
          return null;
        });
  }

  /// Completes the futures that wait for a position that is now reached.
  ///
  /// @param secured the position that is synced to disk, or -1 if this write was not synced
  private void release(long secured) {
    var ready = new ArrayList<Waiting>();
    synchronized (this) {
      for (Waiting each : waiting)
        if (each.position <= (each.durable ? secured : indexed)) ready.add(each);
      waiting.removeAll(ready);
    }
    for (Waiting each : ready) each.ready.complete(null);
  }

  private void fail(Exception cause) {
    synchronized (this) {
      if (hasFailed) return;
      hasFailed = true;
    }
    queue.clear();
    queue.hurry();
    failed.accept(cause);
    String prefix = cause instanceof WriterWait.BusyException ? "" : "it cannot be written: ";
    refuse(prefix + cause.getMessage(), cause);
  }

  /// Fails all current and future waiters.
  private void refuse(String reason, @Nullable Exception cause) {
    String message = "Expected the history of partition %d, but %s".formatted(partitionId, reason);
    HistoryException refusal =
        cause instanceof WriterWait.BusyException
            ? HistoryException.behind(message)
            : HistoryException.unavailable(message, cause);
    List<Waiting> all;
    synchronized (this) {
      if (failure == null) failure = refusal;
      all = List.copyOf(waiting);
      waiting.clear();
      for (PendingCopy copy : copies) copy.fail(refusal);
      copies.clear();
    }
    for (Waiting each : all) each.ready.completeExceptionally(refusal);
  }

  /// Writes the pending changes, and closes the database. May be called repeatedly.
  ///
  /// @throws IOException if the writer thread has not ended within the timeout
  void stop() throws IOException {
    synchronized (this) {
      isClosing = true;
    }
    queue.hurry();
    Thread writer = thread;
    try {
      // Steps do not extend this wait, because closing has a time limit.
      if (writer != null)
        WriterWait.of(writer, () -> 0)
            .await(ms -> writer.join(Duration.ofMillis(ms)), STOP_MS, STOP_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the wait for its writer was interrupted");
    } finally {
      refuse("it is being closed", null);
      searchers.close();
    }
  }
}
