package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.KeyLookups;
import io.skep.adapter.history.search.SearchThreads;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Removal;
import io.skep.domain.engine.Event;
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

/// The archive of all partitions in PostgreSQL: stores rows from the local files, and answers
/// searches.
///
/// The driver's classes are loaded by the first that needs a connection.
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

  /// Reads something.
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

  /// Whether there can be any of an entity.
  public static boolean has(Entity entity) {
    return PostgresTable.ENTITIES.contains(entity);
  }

  /// Begins to look after the rows of a partition: checks the database, and deletes what is too
  /// old. Returns at once.
  ///
  /// @param local reads the partition's files
  public void open(int partitionId, LocalRows local) {
    overlaps.remove(partitionId);
    mover(partitionId).begin(primaryKeys, local);
  }

  /// Ends that, and cancels the moves that have not succeeded.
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

  /// Takes what leaves the files of a partition, and deletes what was deleted there. Tries until
  /// that has succeeded or the future is cancelled: however long the server is away, nothing is
  /// lost.
  ///
  /// @param local reads the files
  public CompletableFuture<Void> move(
      int partitionId, ArchiveBatch leaving, List<Removal> removals, LocalRows local) {
    return mover(partitionId).move(leaving, removals, local);
  }

  /// Has the first partition answer for the rows of one that is removed. Tries like [#move], and
  /// may be called again.
  public CompletableFuture<Void> handOver(int partitionId) {
    return mover(partitionId).handOver();
  }

  /// Takes the events of each turn, before the files have them.
  public void follow(int partitionId, List<Event> events) {
    for (Event event : events)
      if (event instanceof HistoryExpired expired) overlap(partitionId).leave(expired.expiry());
  }

  /// Where searches run that wait for PostgreSQL, so that those of the files alone do not.
  public SearchThreads threads() {
    return searching;
  }

  /// Tells which archived rows complete the files of a partition, without asking PostgreSQL.
  ///
  /// @param files in a transaction, in which the caller reads the rest
  /// @param mayOverlap `false` if the files are known to have nothing of what is looked for
  /// @return `null` if only [#beside] can tell
  public @Nullable ArchiveShare share(
      int partitionId, Searcher files, Entity entity, boolean mayOverlap) throws SQLException {
    return overlap(partitionId).share(files, entity, mayOverlap);
  }

  /// Reads the items of a partition that are not in its files. Blocks.
  ///
  /// @param files in a transaction, in which the caller reads the rest
  /// @param mayOverlap `false` if the files are known to have nothing of what is looked for
  /// @throws HistoryException if PostgreSQL does not answer
  /// @throws SQLException if the files cannot be read
  public <T> T beside(
      int partitionId, Searcher files, Entity entity, boolean mayOverlap, Reading<T> reading)
      throws SQLException {
    Overlap overlap = overlap(partitionId);
    // As the first read it also fixes the state of the files, before that of PostgreSQL.
    ArchiveShare known = overlap.share(files, entity, mayOverlap);
    return read(
        files.reader().cancellation(),
        postgres -> {
          ArchiveShare share =
              known != null ? known : overlap.compare(files, postgres, entity, mayOverlap);
          return reading.read(
              new PostgresSearcher(postgres, new Reach.Archive(List.of(share), true)));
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

  /// Counts likewise.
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
                read(
                    cancellation, postgres -> reading.read(new PostgresSearcher(postgres, reach))));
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
              transaction.read(new ResultReader(connection, new PostgresDialect(), cancellation)));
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

  /// How the work for all partitions goes.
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
