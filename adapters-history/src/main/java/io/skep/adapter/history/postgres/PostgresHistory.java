package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.SearchThreads;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Removal;
import io.skep.domain.view.Entity;
import io.skep.port.in.query.HistoryMoves.MoveReport;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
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
        partitionId, id -> new ArchiveWriter(id, connections, moving, clock, settings.keepFor()));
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

  /// Where searches run that wait for PostgreSQL, so that those of the files alone do not.
  public SearchThreads threads() {
    return searching;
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
    Cancellation cancellation = files.reader().cancellation();
    // As the first read it also fixes the state of the files, before that of PostgreSQL.
    List<Removal> leftOut = new ArrayList<>(files.removals());
    try {
      return connections.read(
          cancellation,
          connection -> {
            var postgres = new ResultReader(connection, new PostgresDialect(), cancellation);
            List<Long> entries = List.of();
            if (mayOverlap && entity == Entity.AUDIT_LOG)
              entries = overlap(partitionId).auditEntries(files, postgres);
            else if (mayOverlap) addOverlap(partitionId, files, postgres, entity, leftOut);
            return reading.read(new PostgresSearcher(postgres, partitionId, leftOut, entries));
          });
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

  private void addOverlap(
      int partitionId, Searcher files, ResultReader postgres, Entity entity, List<Removal> leftOut)
      throws SQLException {
    Overlap overlap = overlap(partitionId);
    for (long key : overlap.instances(files, postgres))
      leftOut.add(new Removal(Removal.Kind.PROCESS_INSTANCE, key));
    if (entity != Entity.DECISION_INSTANCE) return;
    for (long id : overlap.decisions(files, postgres))
      leftOut.add(new Removal(Removal.Kind.DECISION_INSTANCE, id));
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
