package io.skep.adapter.history.postgres;

import io.skep.adapter.history.postgres.PostgresConnections.Work;
import io.skep.adapter.history.store.Leaving;
import io.skep.adapter.history.store.LocalStart;
import io.skep.adapter.history.store.Removal;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.port.in.HistoryMoves.MoveReport;
import io.skep.port.out.HistoryException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// What has left the local files of all partitions: takes it, and answers searches.
///
/// The driver's classes are loaded by the first that needs a connection.
public final class PostgresHistory implements AutoCloseable {
  private static final int MOVING_THREADS = 2;
  private static final int SEARCH_THREADS = 4;

  /// Who comes when so many wait is refused.
  private static final int MOST_WAITING = 1_000;

  private static final long IDLE_SECONDS = 60;
  private static final int SEARCH_TIMEOUT_MS = 30_000;

  private final PostgresSettings settings;
  private final PostgresConnections connections;
  private final ScheduledThreadPoolExecutor moving;
  private final ThreadPoolExecutor searching;
  private final Map<Integer, Mover> movers = new ConcurrentSkipListMap<>();

  public PostgresHistory(PostgresSettings settings) {
    this.settings = settings;
    this.connections = new PostgresConnections(settings);
    moving = new ScheduledThreadPoolExecutor(MOVING_THREADS, threads("history-move-"));
    searching =
        new ThreadPoolExecutor(
            SEARCH_THREADS,
            SEARCH_THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MOST_WAITING),
            threads("history-postgres-"));
    searching.allowCoreThreadTimeOut(true);
  }

  private static ThreadFactory threads(String name) {
    return Thread.ofPlatform().daemon().name(name, 1).factory();
  }

  /// Whether there can be any of an entity.
  public static boolean has(Entity entity) {
    return PostgresTable.ENTITIES.contains(entity);
  }

  /// Takes what leaves the files of a partition, and deletes what was deleted there. Tries until
  /// that has succeeded: however long the server is away, nothing is lost.
  ///
  /// @param local reads the files
  public CompletableFuture<Void> move(
      int partitionId, Leaving leaving, List<Removal> removals, LocalRows local) {
    return movers
        .computeIfAbsent(partitionId, id -> new Mover(id, connections, moving, settings.keepFor()))
        .move(leaving, removals, local);
  }

  public CompletableFuture<Hits> search(int partitionId, LocalStart start, Search search) {
    return ask(connection -> new PostgresSearcher(connection, partitionId, start).search(search));
  }

  public CompletableFuture<List<Tally.Group>> count(
      int partitionId, LocalStart start, Tally tally) {
    return ask(connection -> new PostgresSearcher(connection, partitionId, start).count(tally));
  }

  private <T> CompletableFuture<T> ask(Work<T> work) {
    var answer = new CompletableFuture<T>();
    searching.execute(
        () -> {
          try {
            answer.complete(connections.use(SEARCH_TIMEOUT_MS, work));
          } catch (SQLException | RuntimeException e) {
            answer.completeExceptionally(
                HistoryException.away(
                    "Expected to search in PostgreSQL for process instances that have ended, but: %s. Those that run are found without it"
                        .formatted(PostgresConnections.reason(e)),
                    e));
          }
        });
    return answer;
  }

  /// How the moves of all partitions go.
  public List<MoveReport> reports() {
    return movers.values().stream().map(Mover::report).toList();
  }

  @Override
  public void close() {
    moving.shutdownNow();
    searching.shutdownNow();
    connections.close();
  }
}
