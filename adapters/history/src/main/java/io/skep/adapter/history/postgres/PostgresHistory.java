package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.KeyLookups;
import io.skep.adapter.history.search.SearchThreads;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryEvent.HistoryExpired;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Reach;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.port.in.query.HistoryMoves.MoveReport;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteException;

/// The archive of all partitions in PostgreSQL: stores the rows that expire in the local files, and
/// answers searches for them.
///
/// The driver's classes are loaded only when the first connection is needed.
public final class PostgresHistory implements AutoCloseable {
  private static final int MOVING_THREADS = 2;
  private static final int SCAN_THREADS = 4;

  private final PostgresSettings settings;
  private final TrustedClock clock;
  private final PostgresConnections connections;
  private final PrimaryKeys primaryKeys;
  private final TablePartitions partitions;
  private final ScheduledThreadPoolExecutor moving;
  private final SearchThreads searching = new SearchThreads("history-postgres-", SCAN_THREADS);
  private final Map<Integer, ArchiveWriter> movers = new ConcurrentSkipListMap<>();
  private final Map<Integer, Overlap> overlaps = new ConcurrentHashMap<>();

  /// A query of the archive.
  @FunctionalInterface
  public interface Reading<T> {
    T read(PostgresSearcher searcher) throws SQLException;
  }

  public PostgresHistory(PostgresSettings settings, TrustedClock clock) {
    this.clock = clock;
    this.settings = settings;
    connections = new PostgresConnections(settings);
    primaryKeys = new PrimaryKeys(connections);
    partitions = new TablePartitions(connections, settings, clock);
    moving =
        new ScheduledThreadPoolExecutor(
            MOVING_THREADS, Thread.ofPlatform().daemon().name("history-move-", 1).factory());
  }

  /// Whether the archive has a table for an entity.
  public static boolean has(Entity entity) {
    return PostgresTable.ENTITIES.contains(entity);
  }

  /// Starts the background maintenance for a partition, which checks the database and deletes
  /// expired rows. Returns immediately.
  ///
  /// @param local reads the partition's files
  public void open(int partitionId, LocalRows local) {
    overlaps.remove(partitionId);
    mover(partitionId).begin(primaryKeys, local);
  }

  /// Stops the maintenance for a partition, and cancels its unfinished moves.
  public void close(int partitionId) {
    ArchiveWriter mover = movers.remove(partitionId);
    if (mover != null) mover.close();
    overlaps.remove(partitionId);
  }

  private ArchiveWriter mover(int partitionId) {
    return movers.computeIfAbsent(
        partitionId,
        id -> new ArchiveWriter(id, connections, partitions, moving, clock, settings.keepFor()));
  }

  /// Archives the rows that expire in a partition's files, and applies the deletions made there.
  /// Retries until it succeeds or the future is cancelled, so no outage of the server loses data.
  ///
  /// An empty move only checks whether the archive has lost changes, and is not retried.
  ///
  /// @param local reads the files
  public CompletableFuture<Move.Outcome> move(int partitionId, Move move, LocalRows local) {
    return mover(partitionId).move(move, local);
  }

  /// Assigns the archived rows of a removed partition to the first partition. Retries like [#move],
  /// and is idempotent.
  ///
  /// @param writers see [Move#writers]
  public CompletableFuture<Move.Outcome> handOver(
      int partitionId, List<ArchiveLedger.Writer> writers) {
    return mover(partitionId).handOver(writers);
  }

  /// Tracks the expiries in a turn's events. Call it before the events are written to the files.
  /// From the first turn on, the archive stores large values once.
  public void follow(int partitionId, List<Event> events) {
    partitions.allowSharing();
    for (Event event : events)
      if (event instanceof HistoryExpired expired) leave(partitionId, expired.expiry());
  }

  void leave(int partitionId, Expiry expiry) {
    overlap(partitionId).leave(expiry);
  }

  /// The threads for searches that wait for PostgreSQL, so that they do not delay local searches.
  public SearchThreads threads() {
    return searching;
  }

  /// Determines which archived rows complete a partition's files, without querying PostgreSQL.
  ///
  /// @param files in the transaction in which the caller reads the local rows
  /// @param mayOverlap `false` if the files are known to contain none of the searched items
  /// @return `null` if PostgreSQL is needed to decide; use [#beside] then
  public @Nullable ArchiveShare share(
      int partitionId, Searcher files, Entity entity, boolean mayOverlap) throws SQLException {
    return overlap(partitionId).share(files, entity, mayOverlap);
  }

  /// Reads the items of a partition that are not in its files. Blocks.
  ///
  /// @param files in the transaction in which the caller reads the local rows
  /// @param mayOverlap `false` if the files are known to contain none of the searched items
  /// @throws HistoryException if PostgreSQL does not answer
  /// @throws SQLException if the files cannot be read
  public <T> T beside(
      int partitionId, Searcher files, Entity entity, boolean mayOverlap, Reading<T> reading)
      throws SQLException {
    Overlap overlap = overlap(partitionId);
    // This first read also takes the files' snapshot, before PostgreSQL's snapshot is taken.
    ArchiveShare known = overlap.share(files, entity, mayOverlap);
    return read(
        files.cancellation(),
        postgres -> {
          ArchiveShare share =
              known != null ? known : overlap.compare(files, postgres, entity, mayOverlap);
          return reading.read(
              PostgresSearcher.of(postgres, new Reach.Archive(List.of(share), true)));
        });
  }

  /// Searches the archived items of several partitions. Returns at once.
  ///
  /// @return fails with [HistoryException] if PostgreSQL does not answer
  public CompletableFuture<Hits> search(
      Reach.Archive reach, Search search, Cancellation cancellation) {
    boolean isLookup = KeyLookups.isLookup(search.entity(), search.condition());
    return readSoon(reach, isLookup, cancellation, archive -> archive.search(search));
  }

  /// Like [#search], but counts the items in groups.
  public CompletableFuture<List<Tally.Group>> count(
      Reach.Archive reach, Tally tally, Cancellation cancellation) {
    boolean isLookup = KeyLookups.isLookup(tally.entity(), tally.condition());
    return readSoon(reach, isLookup, cancellation, archive -> archive.count(tally));
  }

  private <T> CompletableFuture<T> readSoon(
      Reach.Archive reach, boolean isLookup, Cancellation cancellation, Reading<T> reading) {
    var answer = new CompletableFuture<T>();
    Runnable work =
        () -> {
          try {
            if (cancellation.isCancelled()) throw HistoryException.cancelled();
            answer.complete(
                read(cancellation, postgres -> reading.read(PostgresSearcher.of(postgres, reach))));
          } catch (SQLException | RuntimeException e) {
            answer.completeExceptionally(
                cancellation.isCancelled() ? HistoryException.cancelled() : e);
          }
        };
    try {
      searching.lane(isLookup, cancellation).execute(work);
    } catch (HistoryException e) {
      answer.completeExceptionally(e);
    }
    return answer;
  }

  @FunctionalInterface
  private interface Transaction<T> {
    T read(ResultReader postgres) throws SQLException;
  }

  private <T> T read(Cancellation cancellation, Transaction<T> transaction) throws SQLException {
    try {
      return connections.read(
          cancellation,
          connection ->
              transaction.read(
                  new ResultReader(
                      connection, new PostgresDialect(connections.tables()), cancellation)));
    } catch (SQLiteException e) {
      throw e;
    } catch (SQLException e) {
      throw HistoryException.away(
          "Expected to search PostgreSQL for finished process instances, but: %s. Running instances can still be searched"
              .formatted(PostgresConnections.reason(e)),
          e);
    }
  }

  private Overlap overlap(int partitionId) {
    return overlaps.computeIfAbsent(partitionId, Overlap::new);
  }

  /// Returns the archiving status of each partition.
  public List<MoveReport> reports() {
    return movers.values().stream().map(ArchiveWriter::report).toList();
  }

  @Override
  public void close() {
    moving.shutdownNow();
    searching.close();
    connections.close();
  }
}
