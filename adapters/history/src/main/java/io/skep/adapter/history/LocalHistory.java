package io.skep.adapter.history;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.search.SearchThreads;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.NativeLibrary;
import io.skep.adapter.history.store.segment.SegmentViews;
import io.skep.domain.encoding.Stored;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryLosses;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.search.Hits;
import io.skep.domain.search.LocalResult;
import io.skep.domain.search.Reach;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.port.in.query.HistoryMoves;
import io.skep.port.out.TrustedClock;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.History;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The history of this broker's partitions, with one [Database] per partition. Partitions feed
/// their committed events into it, and search it together with the optional PostgreSQL archive.
///
/// Files are opened and threads started only on the first event or search, so an idle broker needs
/// neither.
@Singleton
public final class LocalHistory implements History, HistoryFeed, HistoryMoves {
  private static final Logger LOG = LoggerFactory.getLogger(LocalHistory.class);

  private final HistorySettings settings;
  private final TrustedClock clock;
  private final ProcessReader reader;
  private final Map<Integer, PartitionFiles> partitions = new ConcurrentHashMap<>();
  private final Map<Integer, Database> databases = new ConcurrentHashMap<>();
  private final SegmentViews segmentViews = new SegmentViews();
  private final SearchThreads threads = new SearchThreads();
  private final HistoryScan scan = new HistoryScan(partitions.values());

  /// The archive for rows that expire locally; `null` if they are deleted.
  private final @Nullable PostgresHistory postgres;

  /// The directory for temporary history files, or `null` until it is needed.
  private @Nullable Path temporary;

  @Inject
  LocalHistory(HistorySettings settings, TrustedClock clock, ProcessReader reader) {
    this.clock = clock;
    this.reader = reader;
    this.settings = settings;
    postgres = settings.postgres() == null ? null : new PostgresHistory(settings.postgres(), clock);
  }

  private PartitionFiles of(int partitionId) {
    PartitionFiles known = partitions.get(partitionId);
    return known != null ? known : partitions.computeIfAbsent(partitionId, this::newFiles);
  }

  private PartitionFiles newFiles(int partitionId) {
    Database database = database(partitionId);
    return new PartitionFiles(
        partitionId,
        database,
        failed -> {
          var index =
              new PartitionIndex(
                  partitionId,
                  database,
                  settings,
                  reader,
                  () -> new WriterShare(partitionCount()),
                  failed);
          if (postgres != null) postgres.open(partitionId, index::readEach);
          return index;
        });
  }

  /// How many partitions have a history on this broker.
  int partitionCount() {
    return partitions.size();
  }

  /// Returns `null` while the partition's files are not open for writing.
  private @Nullable PartitionIndex index(int partitionId) {
    PartitionFiles files = partitions.get(partitionId);
    return files == null ? null : files.index();
  }

  private <T> CompletionStage<T> withIndex(
      int partitionId, Function<PartitionIndex, CompletionStage<T>> use) {
    PartitionIndex index = index(partitionId);
    return index != null ? use.apply(index) : CompletableFuture.failedStage(closed(partitionId));
  }

  private static HistoryException closed(int partitionId) {
    return HistoryException.unavailable(
        "Expected the history of partition %d, but it is not open".formatted(partitionId), null);
  }

  /// Returns the archive, or `null` if expired rows are deleted.
  @Nullable PostgresHistory postgres() {
    return postgres;
  }

  Database database(int partitionId) {
    return databases.computeIfAbsent(
        partitionId,
        id -> new Database(directory().resolve("partition-" + id + ".db"), segmentViews));
  }

  synchronized Path directory() {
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

  @Override
  public boolean isOpen() {
    return settings.enabled();
  }

  @Override
  public long keepMs() {
    return settings.keepAnywhereMs();
  }

  @Override
  public long keepAuditMs() {
    return settings.postgres() == null ? settings.audit().keepFor().toMillis() : keepMs();
  }

  @Override
  @SuppressWarnings("NullAway") // The exceptions of this class have a message.
  public CompletionStage<Stored> inspect(int partitionId) {
    if (postgres != null) postgres.close(partitionId);
    try {
      return of(partitionId).inspect();
    } catch (UncheckedIOException e) {
      return CompletableFuture.failedStage(HistoryException.unavailable(e.getMessage(), e));
    }
  }

  @Override
  public CompletionStage<Void> abandonLostSegments(int partitionId) {
    return of(partitionId).abandonLostSegments();
  }

  @Override
  public void resume(int partitionId, long position, Consumer<HistoryException> failed) {
    of(partitionId).resume(position, failed);
    scan.start();
  }

  /// See [HistoryScan#round].
  void scan(HistoryScan.Pause pause) throws InterruptedException {
    scan.round(pause);
  }

  @Override
  public void startAfter(int partitionId, long position, Backfill now) {
    requireNonNull(index(partitionId)).startAfter(position, now);
  }

  @Override
  public void offerSurvey(int partitionId, Backfill later) {
    PartitionIndex index = index(partitionId);
    if (index != null) index.offer(later);
  }

  @Override
  public void accept(
      int partitionId,
      long position,
      long timeMs,
      int logicVersion,
      List<Event> events,
      List<TurnCause> causes) {
    PartitionIndex index = index(partitionId);
    if (postgres != null) postgres.follow(partitionId, events);
    if (index != null)
      index.accept(new TurnQueue.Turn(position, timeMs, logicVersion, events, causes, null, null));
  }

  @Override
  public void writeSoon(int partitionId, long position) {
    PartitionIndex index = index(partitionId);
    if (index != null) index.writeSoon();
  }

  @Override
  public void awaitRoom(int partitionId) {
    PartitionFiles files = partitions.get(partitionId);
    if (files != null) files.awaitRoom();
  }

  @Override
  public long writtenPosition(int partitionId) {
    PartitionIndex index = index(partitionId);
    return index == null ? 0 : index.writtenPosition();
  }

  @Override
  public long indexedPosition(int partitionId) {
    PartitionIndex index = index(partitionId);
    return index == null ? 0 : index.indexedPosition();
  }

  @Override
  public List<HistoryGap> gaps(int partitionId) {
    PartitionIndex index = index(partitionId);
    return index == null ? List.of() : index.gaps();
  }

  @Override
  public List<HistoryGap> archiveGaps(int partitionId) {
    PartitionIndex index = index(partitionId);
    return index == null || postgres == null ? List.of() : index.archiveGaps();
  }

  @Override
  public CompletionStage<List<HistoryLoss>> losses(ReadHistoryLosses wanted, long position) {
    if (!settings.enabled()) return notKept();
    return withIndex(
        wanted.partitionId(),
        index ->
            index.ask(
                position,
                threads.lane(true, Cancellation.NEVER),
                Cancellation.NEVER,
                files -> files.losses(wanted, settings.archiveExpiryMs(clock.nowMs()))));
  }

  @Override
  public List<String> keptDeleted(int partitionId, long position) {
    if (!isOpen()) {
      if (settings.directory() == null) return List.of();
      return database(partitionId).paths().stream()
          .map(path -> "the disabled history: delete '%s'".formatted(path))
          .toList();
    }
    Database damaged = database(partitionId).damaged();
    if (damaged.exists()) return List.of("a damaged history: delete '%s'".formatted(damaged));
    Path aside = database(partitionId).segments().aside();
    if (Files.exists(aside))
      return List.of("damaged history segments: delete '%s'".formatted(aside));
    PartitionIndex index = index(partitionId);
    if (index == null) return List.of("the history, which is not open");
    var kept = new ArrayList<>(index.keptDeleted(position));
    if (of(partitionId).hasCopyBefore(position))
      kept.add("a copy of the history that another broker is fetching");
    return Collections.unmodifiableList(kept);
  }

  @Override
  public CompletionStage<Void> whenSecured(int partitionId, long position) {
    return withIndex(partitionId, index -> index.whenSecured(position));
  }

  @Override
  public boolean secure(int partitionId, long position) {
    PartitionIndex index = index(partitionId);
    return index != null && index.secure(position);
  }

  @Override
  public CompletionStage<byte[]> give(CopyHistory wanted, long position, int maxBytes) {
    return of(wanted.partitionId()).give(wanted, position, maxBytes);
  }

  @Override
  public CompletionStage<Void> receive(int partitionId, long offset, byte[] piece) {
    return of(partitionId).receive(offset, piece);
  }

  @Override
  public Copy copy(int partitionId) {
    PartitionIndex index = index(partitionId);
    if (index != null) return index.copy();
    return _ -> {
      throw new IOException(closed(partitionId).getMessage());
    };
  }

  @Override
  public void verifySegments(int partitionId) {
    PartitionFiles files = partitions.get(partitionId);
    if (files != null) files.verifySegments();
  }

  @Override
  public void close(int partitionId) {
    PartitionFiles files = partitions.get(partitionId);
    if (files != null) files.close();
    if (postgres != null) postgres.close(partitionId);
  }

  @Override
  public void delete(int partitionId) throws IOException {
    close(partitionId);
    of(partitionId).delete();
    partitions.remove(partitionId);
  }

  @Override
  public CompletionStage<Hits> search(
      int partitionId, long position, Search search, Cancellation cancellation) {
    return settings.enabled()
        ? withIndex(
            partitionId,
            index -> combined(partitionId, index, position, cancellation).search(search))
        : notKept();
  }

  @Override
  public CompletionStage<List<Tally.Group>> count(
      int partitionId, long position, Tally tally, Cancellation cancellation) {
    return settings.enabled()
        ? withIndex(
            partitionId, index -> combined(partitionId, index, position, cancellation).count(tally))
        : notKept();
  }

  @Override
  public CompletionStage<LocalResult<Hits>> searchLocally(
      int partitionId, long position, Search search, Cancellation cancellation) {
    return settings.enabled()
        ? withIndex(
            partitionId,
            index -> combined(partitionId, index, position, cancellation).searchLocally(search))
        : notKept();
  }

  @Override
  public CompletionStage<LocalResult<List<Tally.Group>>> countLocally(
      int partitionId, long position, Tally tally, Cancellation cancellation) {
    return settings.enabled()
        ? withIndex(
            partitionId,
            index -> combined(partitionId, index, position, cancellation).countLocally(tally))
        : notKept();
  }

  @Override
  public CompletionStage<Hits> searchArchive(
      Reach.Archive reach, Search search, Cancellation cancellation) {
    return postgres == null
        ? History.super.searchArchive(reach, search, cancellation)
        : postgres.search(reach, search, cancellation);
  }

  @Override
  public CompletionStage<List<Tally.Group>> countArchive(
      Reach.Archive reach, Tally tally, Cancellation cancellation) {
    return postgres == null
        ? History.super.countArchive(reach, tally, cancellation)
        : postgres.count(reach, tally, cancellation);
  }

  private CombinedHistory combined(
      int partitionId, PartitionIndex index, long position, Cancellation cancellation) {
    return new CombinedHistory(partitionId, index, position, threads, postgres, cancellation);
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

  /// Checks that a history can be kept on this machine.
  ///
  /// @throws UncheckedIOException if SQLite cannot run from any directory
  public void start() {
    try {
      if (isOpen() && settings.directory() != null)
        NativeLibrary.requireLoadable(settings.directory());
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /// Writes the pending changes, and closes the files.
  public void stop() {
    partitions.values().forEach(PartitionFiles::close);
    scan.stop();
    threads.close();
    if (postgres != null) postgres.close();
    if (temporary != null) delete(temporary);
  }

  private static void delete(Path directory) {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) Files.delete(file);
      Files.delete(directory);
    } catch (IOException e) {
      LOG.warn("Could not delete '{}': {}", directory, e.getMessage());
    }
  }
}
