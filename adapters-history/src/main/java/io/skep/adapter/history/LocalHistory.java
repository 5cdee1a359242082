package io.skep.adapter.history;

import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.search.SearchThreads;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseCopy;
import io.skep.domain.engine.Event;
import io.skep.domain.search.Hits;
import io.skep.domain.search.ReadingCommand.CopyHistory;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.port.in.HistoryMoves;
import io.skep.port.out.Cancellation;
import io.skep.port.out.History;
import io.skep.port.out.HistoryException;
import io.skep.port.out.HistoryFeed;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The history of this broker's partitions, an SQLite database for each of them.
///
/// Files are opened and threads started when something has happened or somebody asks, so that an
/// idle broker does without.
@Singleton
public final class LocalHistory implements History, HistoryFeed, HistoryMoves {
  private static final Logger LOG = LoggerFactory.getLogger(LocalHistory.class);

  private final HistorySettings settings;
  private final Map<Integer, PartitionIndex> partitions = new ConcurrentHashMap<>();
  private final SearchThreads threads = new SearchThreads();

  /// Takes what is not kept in the files any more; `null` if it is deleted.
  private final PostgresHistory postgres;

  private volatile boolean isWanted;

  /// Where files are that end with the process, `null` as long as there are none.
  private Path temporary;

  @Inject
  LocalHistory(HistorySettings settings) {
    this.settings = settings;
    postgres = settings.postgres() == null ? null : new PostgresHistory(settings.postgres());
    // Tests of processes end within milliseconds and search afterwards.
    isWanted =
        settings.fromStart() || settings.directory() == null || Files.exists(settings.directory());
  }

  private PartitionIndex of(int partitionId) {
    PartitionIndex known = partitions.get(partitionId);
    return known != null ? known : partitions.computeIfAbsent(partitionId, this::newIndex);
  }

  private PartitionIndex newIndex(int partitionId) {
    var index = new PartitionIndex(partitionId, database(partitionId), settings, threads);
    if (postgres != null && settings.enabled()) postgres.open(partitionId, index::readEach);
    return index;
  }

  /// `null` if what is not kept in the files is deleted.
  PostgresHistory postgres() {
    return postgres;
  }

  Database database(int partitionId) {
    return new Database(directory().resolve("partition-" + partitionId + ".db"));
  }

  private synchronized Path directory() {
    if (settings.directory() != null) return settings.directory();
    try {
      if (temporary == null) temporary = Files.createTempDirectory("skep-history-");
      return temporary;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Expected to make a directory for the history in '%s', but: %s"
              .formatted(System.getProperty("java.io.tmpdir"), e.getMessage()),
          e);
    }
  }

  /// What nobody looks at would cost more than all the rest, so it begins with the first search;
  /// after that there are files, and it goes on with each start.
  @Override
  public boolean isOpen() {
    return settings.enabled() && isWanted;
  }

  @Override
  public boolean mayOpen() {
    return settings.enabled();
  }

  @Override
  public void want() {
    isWanted = true;
  }

  @Override
  public void accept(int partitionId, long position, long timeMs, List<Event> events) {
    of(partitionId).accept(position, timeMs, events);
  }

  @Override
  public void secure(int partitionId, long position) {
    of(partitionId).secure(position);
  }

  @Override
  public void startAfter(int partitionId, long position, Survey now) {
    of(partitionId).startAfter(position, now);
  }

  @Override
  public CompletionStage<byte[]> give(CopyHistory wanted, long position, int maxBytes) {
    return of(wanted.partitionId()).give(wanted, position, maxBytes);
  }

  @Override
  public void receive(int partitionId, Pieces copy) throws IOException {
    close(partitionId);
    if (settings.enabled() && new DatabaseCopy(database(partitionId)).receive(copy)) want();
  }

  @Override
  public void close(int partitionId) {
    PartitionIndex index = partitions.remove(partitionId);
    if (index != null) index.close();
    if (postgres != null) postgres.close(partitionId);
  }

  @Override
  public void delete(int partitionId) throws IOException {
    close(partitionId);
    Database database = database(partitionId);
    new DatabaseCopy(database).delete();
    database.delete();
  }

  @Override
  public long indexedPosition(int partitionId) {
    return of(partitionId).indexedPosition();
  }

  @Override
  public CompletionStage<Hits> search(
      int partitionId, long position, Search search, Cancellation cancellation) {
    return settings.enabled()
        ? combined(partitionId, position, cancellation).search(search)
        : notKept();
  }

  @Override
  public CompletionStage<List<Tally.Group>> count(
      int partitionId, long position, Tally tally, Cancellation cancellation) {
    return settings.enabled()
        ? combined(partitionId, position, cancellation).count(tally)
        : notKept();
  }

  private CombinedHistory combined(int partitionId, long position, Cancellation cancellation) {
    return new CombinedHistory(
        partitionId, of(partitionId), position, threads, postgres, cancellation);
  }

  @Override
  public List<MoveReport> all() {
    return postgres == null ? List.of() : postgres.reports();
  }

  private static <T> CompletionStage<T> notKept() {
    return CompletableFuture.failedFuture(
        HistoryException.notKept(
            "Expected a history to search, but this broker keeps none: set %s=true"
                .formatted(HistorySettings.ENABLED_KEY)));
  }

  /// Writes what has come, and closes the files.
  public void stop() {
    partitions.values().forEach(PartitionIndex::close);
    threads.close();
    if (postgres != null) postgres.close();
    if (temporary != null) delete(temporary);
  }

  private static void delete(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) Files.delete(file);
      Files.delete(directory);
    } catch (IOException e) {
      LOG.warn("Expected to delete '{}', but: {}", directory, e.getMessage());
    }
  }
}
