package io.skep.adapter.history.postgres;

import io.skep.adapter.history.postgres.PostgresDeletions.Progress;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.port.in.query.HistoryMoves.MoveReport;
import io.skep.port.out.TrustedClock;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes to PostgreSQL for one partition: archives the rows that expire in its files, and deletes
/// those that expire in PostgreSQL. Retries each step until it has succeeded.
final class ArchiveWriter {
  private static final long TIMEOUT_MS = PostgresConnections.SHORT_MS;

  /// How often to check that the server is reachable, and whether it has expired rows.
  private static final long UPKEEP_MS = 60_000;

  private static final int REMOVED_AT_ONCE = 1_000;

  /// The pause until the broker has checked its clock after a start.
  private static final long UNSETTLED_MS = 1_000;

  private static final Move.Done UNMARKED = new Move.Done(0, 0);

  private final int partitionId;
  private final PostgresConnections connections;
  private final TablePartitions partitions;
  private final ScheduledExecutorService threads;
  private final TrustedClock clock;
  private final MarkWriter marks;
  private final DeletionWatch deletions;
  private final RetryStatus moves;
  private final RetryStatus keys;
  private final RetryStatus upkeep;
  private final @Nullable Duration keepFor;
  private volatile boolean isClosed;

  /// Reads the files, `null` until the upkeep has begun.
  private volatile @Nullable LocalRows files;

  /// Work that holds the partition's lock.
  @FunctionalInterface
  private interface Change {
    /// Returns whether it has written rows that leave the files right away.
    boolean make(Connection connection, TableNames tables) throws SQLException;
  }

  /// @param keepFor see [PostgresSettings]
  ArchiveWriter(
      int partitionId,
      PostgresConnections connections,
      TablePartitions partitions,
      ScheduledExecutorService threads,
      TrustedClock clock,
      @Nullable Duration keepFor) {
    this.partitionId = partitionId;
    this.connections = connections;
    this.partitions = partitions;
    this.threads = threads;
    this.clock = clock;
    this.keepFor = keepFor;
    marks = new MarkWriter(partitionId);
    deletions =
        new DeletionWatch(
            partitionId,
            connections,
            clock,
            (inMs, work) ->
                schedule(
                    inMs,
                    () -> {
                      if (!isOver()) work.run();
                    }));
    moves = new RetryStatus(partitionId, "move ended instances to PostgreSQL");
    keys = new RetryStatus(partitionId, "add primary keys to the tables in PostgreSQL");
    upkeep =
        new RetryStatus(
            partitionId, keepFor == null ? "use PostgreSQL" : "delete old instances in PostgreSQL");
  }

  CompletableFuture<Move.Outcome> move(Move move, LocalRows local) {
    CompletableFuture<Move.Outcome> done =
        move.isEmpty() ? compare(move.writers()) : write(move, local);
    var _ =
        done.thenAccept(
            outcome -> {
              if (outcome instanceof Move.Diverged) deletions.start();
            });
    return done;
  }

  private CompletableFuture<Move.Outcome> write(Move move, LocalRows local) {
    return change(
        TIMEOUT_MS,
        move.writers(),
        (connection, tables) -> {
          PostgresWriter.TimeCheck times = partitions.begin(connection, move.leaving());
          PostgresWriter.TimeCheck laterTimes = partitions.begin(connection, move.ahead());
          // Delete first: archived rows may have ended just after a purge, with the same time.
          new PostgresDeletions(connection, tables, partitionId)
              .delete(move.removals(), clock.nowMs());
          boolean isLate =
              new PostgresWriter(connection, tables, partitionId, local, times)
                  .add(move.leaving(), true);
          new PostgresWriter(connection, tables, partitionId, local, laterTimes)
              .add(move.ahead(), false);
          return isLate;
        });
  }

  /// Tries once: the upkeep reports an outage, and searches check the marks themselves.
  private CompletableFuture<Move.Outcome> compare(List<ArchiveLedger.Writer> writers) {
    if (writers.isEmpty() && !marks.hasWritten())
      return CompletableFuture.completedFuture(UNMARKED);
    var done = new CompletableFuture<Move.Outcome>();
    schedule(
        0,
        () -> {
          try {
            done.complete(
                connections.write(
                    TIMEOUT_MS, connection -> marks.compare(connection, writers, clock.nowMs())));
          } catch (SQLException | RuntimeException _) {
            done.complete(UNMARKED);
          }
        });
    return done;
  }

  CompletableFuture<Move.Outcome> handOver(List<ArchiveLedger.Writer> writers) {
    return change(
        PostgresConnections.LONG_MS,
        writers,
        (connection, tables) -> {
          for (String table : tables.all()) {
            Sql sql = new Sql().add("UPDATE " + table + " SET onPartition = ");
            sql.add(PostgresTable.HANDED_OVER).add(" WHERE onPartition = ").add(partitionId);
            Statements.update(connection, sql);
          }
          return true;
        });
  }

  /// Makes a change with a mark, unless the archive has diverged from the ledger.
  private CompletableFuture<Move.Outcome> change(
      long timeoutMs, List<ArchiveLedger.Writer> writers, Change change) {
    PostgresConnections.Work<Move.Outcome> work =
        connection -> {
          TableNames tables = connections.lockTables(connection, partitionId);
          if (marks.compare(connection, writers, clock.nowMs()) instanceof Move.Diverged diverged)
            return diverged;
          boolean isLate = change.make(connection, tables);
          return marks.mark(connection, isLate);
        };
    var done = new CompletableFuture<Move.Outcome>();
    schedule(0, () -> attempt(timeoutMs, work, done));
    return done;
  }

  private void attempt(
      long timeoutMs,
      PostgresConnections.Work<Move.Outcome> work,
      CompletableFuture<Move.Outcome> done) {
    if (isClosed) done.cancel(false);
    if (done.isCancelled()) {
      moves.dropped();
      return;
    }
    Move.Outcome outcome;
    try {
      partitions.shareValues();
      try {
        outcome = connections.write(timeoutMs, work);
      } catch (TablePartitions.MissingRange missing) {
        partitions.add(missing.timeMs());
        schedule(0, () -> attempt(timeoutMs, work, done));
        return;
      }
    } catch (SQLException | RuntimeException e) {
      schedule(isOver() ? 0 : moves.failed(e), () -> attempt(timeoutMs, work, done));
      return;
    }
    marks.confirm(outcome);
    moves.succeeded();
    done.complete(outcome);
  }

  /// Starts the periodic maintenance of the tables, even if nothing is archived.
  ///
  /// @param local reads the files, until this is called again
  synchronized void begin(PrimaryKeys primaryKeys, LocalRows local) {
    boolean isFirst = files == null;
    files = local;
    if (isFirst) schedule(0, () -> keepUp(primaryKeys));
  }

  private void keepUp(PrimaryKeys primaryKeys) {
    if (isOver()) return;
    long againMs = UPKEEP_MS;
    try {
      // Connects, checks the database and prepares the tables.
      connections.write(TIMEOUT_MS, connections::currentTables);
      againMs = addKeys(primaryKeys);
      long settledMs = clock.settledMs();
      if (keepFor != null && settledMs == 0) againMs = Math.min(againMs, UNSETTLED_MS);
      else if (keepFor != null) removeOld(partitions.expire(settledMs - keepFor.toMillis()));
      upkeep.succeeded();
      partitions.keepUp();
    } catch (SQLException | RuntimeException e) {
      if (!isOver()) againMs = upkeep.failed(e);
    }
    schedule(againMs, () -> keepUp(primaryKeys));
  }

  /// Adds missing primary keys, and returns the delay until the next attempt in milliseconds.
  private long addKeys(PrimaryKeys primaryKeys) {
    try {
      primaryKeys.add();
      keys.succeeded();
      return UPKEEP_MS;
    } catch (SQLException e) {
      return isOver() ? UPKEEP_MS : keys.failed(e);
    }
  }

  @SuppressWarnings("NullAway") // Runs after `begin`, and the last round returns null.
  private void removeOld(long endMs) throws SQLException {
    Progress progress = Progress.START;
    while (progress != null && !isOver()) {
      Progress from = progress;
      progress =
          connections.write(
              TIMEOUT_MS,
              connection -> {
                TableNames tables = connections.lockTables(connection, partitionId);
                return new PostgresDeletions(connection, tables, partitionId)
                    .removeOld(endMs, from, REMOVED_AT_ONCE, files);
              });
    }
  }

  private boolean isOver() {
    return isClosed || threads.isShutdown();
  }

  private void schedule(long inMs, Runnable work) {
    try {
      var _ = threads.schedule(work, inMs, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException _) {
      // The broker is stopping. The next start finds the same work again.
    }
  }

  /// Stops all retries.
  void close() {
    isClosed = true;
  }

  MoveReport report() {
    List<RetryStatus> all = List.of(moves, upkeep, keys);
    return new MoveReport(
        partitionId,
        all.stream().mapToLong(RetryStatus::failingMs).max().orElse(0),
        all.stream()
            .map(RetryStatus::problem)
            .filter(problem -> !problem.isEmpty())
            .collect(Collectors.joining(", and ")),
        marks.wentBackAtMs());
  }
}
