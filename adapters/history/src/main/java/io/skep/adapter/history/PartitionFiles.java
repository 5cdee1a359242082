package io.skep.adapter.history;

import io.skep.adapter.history.store.Coverage;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.TableChecksums;
import io.skep.adapter.history.store.copy.DatabaseCopies;
import io.skep.adapter.history.store.pack.BlockTable;
import io.skep.adapter.history.store.segment.LostSegments;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed.Stored;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Manages the files of one partition's history: inspects, copies and replaces them, one task at a
/// time, on a thread that ends when idle. A [PartitionIndex] writes and searches the files from
/// [#resume] until the next [#inspect].
final class PartitionFiles {
  private static final Logger LOG = LoggerFactory.getLogger(PartitionFiles.class);

  /// How long a partition waits for an inspection. Closing waits twice as long for the thread.
  private static final long PATIENCE_MS = 10_000;

  /// How often to look for abandoned copies while there are outgoing ones.
  private static final long TIDY_MS = 30_000;

  private final int partitionId;
  private final Database database;
  private final DatabaseCopies copies;
  private final Function<Consumer<Exception>, PartitionIndex> indexes;
  private final ThreadPoolExecutor thread;

  /// `null` from an inspection until [#resume].
  private volatile @Nullable PartitionIndex index;

  /// An index whose writer may still be running. Only the task thread accesses it.
  private @Nullable PartitionIndex stopping;

  private volatile CountDownLatch inspected = new CountDownLatch(0);
  private volatile Stored stored = Stored.NOTHING;

  /// Why the database has to be replaced, or `null` if no damage is known.
  private volatile @Nullable String damage;

  private volatile boolean isChecked;
  private volatile boolean isUntouched = true;

  @FunctionalInterface
  private interface Work<T> {
    T run() throws IOException, SQLException;
  }

  /// @param indexes creates an index that reports its failure to the given consumer
  PartitionFiles(
      int partitionId, Database database, Function<Consumer<Exception>, PartitionIndex> indexes) {
    this.partitionId = partitionId;
    this.database = database;
    this.copies = new DatabaseCopies(database, System::nanoTime);
    this.indexes = indexes;
    thread =
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("history-files-" + partitionId).factory());
  }

  /// Returns `null` while the files are not open for writing.
  @Nullable PartitionIndex index() {
    return index;
  }

  /// See [io.skep.port.out.history.HistoryFeed#inspect].
  CompletionStage<Stored> inspect() {
    // On a first start, SQLite is not loaded until the first event.
    if (isUntouched && !database.exists() && !copies.hasIncoming() && !database.segments().exist())
      return CompletableFuture.completedStage(Stored.NOTHING);
    PartitionIndex last = index;
    index = null;
    var done = new CountDownLatch(1);
    inspected = done;
    CompletionStage<Stored> found = onThread("open", () -> read(last));
    // Queued behind the caller's handling of the result.
    thread.execute(done::countDown);
    return found;
  }

  private Stored read(@Nullable PartitionIndex last) throws IOException, SQLException {
    stop(last);
    if (isUntouched) copies.deleteAll();
    else copies.deleteIncoming();
    isUntouched = false;
    database.segments().reset();
    Stored live = Stored.NOTHING;
    List<String> lost = List.of();
    stored = live;
    if (damage == null && database.exists()) {
      try (Connection connection = database.openForInspecting()) {
        // The parts of blocks are most of the file, and each read verifies them.
        if (Schema.isKnown(Database.version(connection)))
          new TableChecksums(connection).verify(table -> !table.equals(BlockTable.PARTS));
        lost = LostSegments.find(connection, database.segments());
        live = Coverage.read(connection);
      } catch (SQLException e) {
        if (!DatabaseDamage.isShownBy(e)) throw e;
        damage = e.getMessage();
        lost = List.of();
      }
    }
    if (damage != null && database.exists()) {
      LOG.warn(
          "Could not open the history of partition {} in '{}': {}. The file is moved to '{}', and can be deleted",
          partitionId,
          database,
          damage,
          database.moveAside());
    }
    damage = null;
    stored = new Stored(live.position(), live.gaps(), database.segments().names(), lost);
    return stored;
  }

  /// See [io.skep.port.out.history.HistoryFeed#abandonLostSegments].
  @SuppressWarnings("NullAway") // The stage has no value.
  CompletionStage<Void> abandonLostSegments() {
    return onThread(
        "repair",
        () -> {
          LostSegments.abandon(database);
          return null;
        });
  }

  private void stop(@Nullable PartitionIndex last) throws IOException {
    if (last != null) stopping = last;
    if (stopping != null) stopping.stop();
    stopping = null;
  }

  /// See [io.skep.port.out.history.HistoryFeed#resume].
  void resume(long position, Consumer<HistoryException> listener) {
    isUntouched = false;
    PartitionIndex next =
        indexes.apply(
            cause -> {
              if (DatabaseDamage.isShownBy(cause)) damage = cause.getMessage();
              listener.accept(unavailable("write", cause));
            });
    next.resume(position, stored.gaps());
    index = next;
    if (!isChecked && stored.position() > 0)
      Thread.ofPlatform().daemon().name("history-check-" + partitionId).start(() -> check(next));
  }

  /// Checks the file for damage, which a follower would otherwise notice only when it becomes the
  /// leader and is searched.
  private void check(PartitionIndex checked) {
    try {
      if (!checked.awaitOpen()) return;
      DatabaseDamage.check(database, checked::isRunning);
      isChecked = true;
    } catch (SQLException e) {
      if (checked.isRunning()) checked.readFailed(e);
    }
  }

  /// Verifies each file, and fails the index if one is damaged, which begins the repair.
  void scan(HistoryScan.Pause pause) throws InterruptedException {
    PartitionIndex running = index;
    if (running == null || !running.isRunning() || database.snapshot() == null) return;
    try {
      DatabaseDamage.check(database, running::isRunning);
      pause.after(Files.size(database.file()));
      if (!running.isRunning()) return;
      for (var file : LostSegments.listed(database).entrySet()) {
        if (!running.isRunning()) return;
        LostSegments.verifyIfListed(database, file.getKey());
        pause.after(file.getValue());
      }
    } catch (SQLException | IOException | RuntimeException e) {
      if (running.isRunning() && !running.readFailed(e))
        LOG.warn("Could not check the history of partition {}: {}", partitionId, e.toString());
    }
  }

  /// See [io.skep.port.out.history.HistoryFeed#verifySegments].
  void verifySegments() {
    try {
      LostSegments.verifyAll(database);
    } catch (SQLException | IOException e) {
      PartitionIndex running = index;
      if (running == null || !running.readFailed(e))
        LOG.warn(
            "Could not check the history segments of partition {}: {}", partitionId, e.toString());
    }
  }

  /// See [io.skep.port.out.history.HistoryFeed#awaitRoom].
  void awaitRoom() {
    try {
      if (index == null && !inspected.await(PATIENCE_MS, TimeUnit.MILLISECONDS)) return;
      PartitionIndex running = index;
      if (running != null) running.awaitRoom();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// See [io.skep.port.out.history.HistoryFeed#give].
  CompletionStage<byte[]> give(CopyHistory wanted, long position, int maxBytes) {
    PartitionIndex running = index;
    CompletionStage<Void> written =
        wanted.offset() == 0 && running != null
            ? running.whenSecured(position)
            : CompletableFuture.completedStage(null);
    return written.thenCompose(_ -> onThread("copy", () -> piece(wanted, position, maxBytes)));
  }

  private byte[] piece(CopyHistory wanted, long position, int maxBytes)
      throws IOException, SQLException {
    try {
      byte[] piece = copies.read(wanted, position, maxBytes);
      if (wanted.offset() == 0) deleteAbandonedLater();
      return piece;
    } catch (SQLException e) {
      PartitionIndex running = index;
      if (running != null) running.readFailed(e);
      else if (DatabaseDamage.isShownBy(e)) damage = e.getMessage();
      throw e;
    }
  }

  /// See [DatabaseCopies#hasOutgoingBefore].
  boolean hasCopyBefore(long position) {
    return copies.hasOutgoingBefore(position);
  }

  private void deleteAbandonedLater() {
    CompletableFuture.delayedExecutor(TIDY_MS, TimeUnit.MILLISECONDS)
        .execute(
            () -> {
              var _ =
                  onThread("tidy", copies::deleteAbandoned)
                      .thenAccept(
                          areLeft -> {
                            if (areLeft) deleteAbandonedLater();
                          });
            });
  }

  /// See [io.skep.port.out.history.HistoryFeed#receive].
  @SuppressWarnings("NullAway") // The stage has no value.
  CompletionStage<Void> receive(long offset, byte[] piece) {
    isUntouched = false;
    return onThread(
        "receive",
        () -> {
          copies.receive(offset, piece);
          if (piece.length == 0) isChecked = false;
          return null;
        });
  }

  private <T> CompletionStage<T> onThread(String verb, Work<T> work) {
    var result = new CompletableFuture<T>();
    Runnable task =
        () -> {
          try {
            result.complete(work.run());
          } catch (IOException | SQLException | RuntimeException e) {
            result.completeExceptionally(unavailable(verb, e));
          }
        };
    thread.execute(task);
    return result;
  }

  private HistoryException unavailable(String verb, Exception cause) {
    if (cause instanceof WriterWait.BusyException)
      return HistoryException.behind(cause.getMessage());
    if (cause instanceof RuntimeException && !(cause.getCause() instanceof SQLException))
      LOG.error("Could not {} the history of partition {}", verb, partitionId, cause);
    return HistoryException.unavailable(
        "Expected to %s '%s', but: %s%s"
            .formatted(
                verb,
                database,
                cause instanceof SQLException ? cause.getMessage() : cause.toString(),
                database.isDiskFull() ? ". The disk is full" : ""),
        cause);
  }

  /// Writes the pending changes, and waits until the files are closed.
  @SuppressWarnings("NullAway") // The result is not used.
  void close() {
    PartitionIndex last = index;
    index = null;
    if (isUntouched && thread.getPoolSize() == 0) return;
    try {
      onThread(
              "close",
              () -> {
                stop(last);
                copies.deleteAll();
                database.segments().reset();
                return null;
              })
          .toCompletableFuture()
          .get(2 * PATIENCE_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("Could not close the history of partition {}: {}", partitionId, e.toString());
    }
  }

  /// Deletes the files. Call it after [#close].
  void delete() throws IOException {
    copies.deleteAll();
    database.deleteWithDamaged();
  }
}
