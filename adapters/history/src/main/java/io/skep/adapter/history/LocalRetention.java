package io.skep.adapter.history;

import io.skep.adapter.history.postgres.LocalRows;
import io.skep.adapter.history.postgres.Move;
import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.postgres.PostgresSettings;
import io.skep.adapter.history.retention.ExpiredRows;
import io.skep.adapter.history.retention.ExpiredRows.AuditEntries;
import io.skep.adapter.history.retention.ExpiredRows.Found;
import io.skep.adapter.history.retention.HeldCopies;
import io.skep.adapter.history.retention.InheritedHistory;
import io.skep.adapter.history.retention.Oldest;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.FileSpace;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.segment.SegmentPlanner;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.kernel.due.DueIndex.Due;
import io.skep.port.in.query.RetentionShortfalls;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryRetention;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds expired rows in the files of the partitions that this broker leads, and archives them in
/// PostgreSQL if that is configured. It does not delete them: the returned expiry goes through the
/// log. It reads on its own connections, concurrently with the writer and searches.
@Singleton
final class LocalRetention implements HistoryRetention, RetentionShortfalls {
  private static final Logger LOG = LoggerFactory.getLogger(LocalRetention.class);

  /// The most instances that one log entry deletes, which takes a few hundred milliseconds.
  private static final int DROPPED_AT_ONCE = 10_000;

  /// The same for instances in blocks, which are deleted whole.
  private static final int PACKED_AT_ONCE = 50_000;

  /// The most bytes that one log entry deletes: no other write runs while they are overwritten.
  private static final long BYTES_AT_ONCE = 64 << 20;

  /// The minimum number of instances despite that limit: other data may inflate their average size.
  private static final int LEAST_AT_ONCE = 20;

  /// The zeros that overwrite deleted rows go through the write-ahead log, so all partitions
  /// together delete at most [SizeLimit#headroomOn] divided by this number at once.
  private static final int FREE_PER_DROPPED = 4;

  /// The next check follows immediately while a history exceeds its share by more than the share
  /// divided by this number.
  private static final int URGENT_PART = 8;

  /// The most instances that one transaction archives, and the most deletions that it applies.
  private static final int MOVED_AT_ONCE = 2_000;

  /// A history whose size limit is smaller than this many segments stays one file, because a partly
  /// expired segment takes disk space beyond the limit.
  private static final int LEAST_SEGMENTS = 4;

  /// More than the empty tables and indexes that an upgrade adds to a history.
  private static final long UPGRADE_BYTES = 1 << 20;

  /// The pause after planning a segment, as a multiple of the time that planning took.
  private static final int PAUSE_PER_PLAN = 30;

  private static final Due NOTHING = new Due(Expiry.NONE, false, 0);
  private static final Due LATER = new Due(Expiry.NONE, true, 0);

  private final HistorySettings settings;
  private final LocalHistory history;
  private final HistoryDisk.Gauge gauge;
  private final EarlyRemovals early;
  private final ReachedSizes reached = new ReachedSizes();
  private final Map<Integer, SizeExemptions> exemptions = new ConcurrentHashMap<>();

  /// Its threads end when they are idle.
  private final Executor threads =
      Executors.newCachedThreadPool(
          Thread.ofPlatform().daemon().name("history-retention-", 1).factory());

  /// The running or last retention check of each partition.
  private final Map<Integer, CompletableFuture<Due>> looks = new HashMap<>();

  /// For each partition, a position at which the number of instances was within the limit.
  private final Map<Integer, Long> counted = new ConcurrentHashMap<>();

  /// For each partition, a position up to which the audit log cannot exceed its entry limit.
  private final Map<Integer, Long> auditRoomUpTo = new ConcurrentHashMap<>();

  /// By partition, the [System#nanoTime] before which no segment is planned.
  private final Map<Integer, Long> planAtNanos = new ConcurrentHashMap<>();

  /// The partitions for which the log says that inherited data exceeds their share of the disk.
  private final Set<Integer> warnedOfInherited = ConcurrentHashMap.newKeySet();

  /// For each partition, the expired rows that PostgreSQL has already.
  private final Map<Integer, HeldCopies> held = new ConcurrentHashMap<>();

  /// How many ended instances are beyond a limit, 0 or less if none are.
  ///
  /// @param cause names the limit for the operator
  private record Surplus(long instances, String cause) {
    static final Surplus NONE = new Surplus(0, "");

    Surplus orLarger(Surplus other) {
      return other.instances > instances ? other : this;
    }
  }

  /// What must be deleted because a history exceeds its share of the disk.
  ///
  /// @param instancesBeforeMs all instances that ended before this time, in addition to the surplus
  /// @param aloneBeforeMs all decisions and messages before this time that belong to no instance
  /// @param mostInstances the most instances that the free space allows deleting at once
  private record Overflow(
      Surplus surplus,
      long instancesBeforeMs,
      long aloneBeforeMs,
      int mostInstances,
      boolean isUrgent) {
    static final Overflow NONE =
        new Overflow(Surplus.NONE, Long.MIN_VALUE, Long.MIN_VALUE, Integer.MAX_VALUE, false);
  }

  @Inject
  LocalRetention(HistorySettings settings, LocalHistory history) {
    this(settings, history, HistoryDisk::measure);
  }

  LocalRetention(HistorySettings settings, LocalHistory history, HistoryDisk.Gauge gauge) {
    this.gauge = gauge;
    this.settings = settings;
    this.history = history;
    early = new EarlyRemovals(settings.keepFor(), System::nanoTime, LOG::warn);
  }

  @Override
  public long shortfallMs(int partitionId) {
    return early.shortfallMs(partitionId);
  }

  @Override
  public List<LargeInstances> largeInstances(int partitionId) {
    return exemptions(partitionId).reported();
  }

  private SizeExemptions exemptions(int partitionId) {
    return exemptions.computeIfAbsent(
        partitionId, id -> new SizeExemptions(id, System::nanoTime, LOG::warn));
  }

  @Override
  public int partitionCount() {
    return history.partitionCount();
  }

  @Override
  public CompletionStage<Due> due(int partitionId, long position, long nowMs) {
    return due(partitionId, position, nowMs, periodMs -> nowMs - periodMs);
  }

  /// Runs one check at a time, even across leader changes, so deletions and moves stay in order.
  @Override
  public synchronized CompletionStage<Due> due(
      int partitionId, long position, long nowMs, LongUnaryOperator byControlledClock) {
    LongUnaryOperator cutoff =
        settings.followsControlledClock() ? byControlledClock : periodMs -> nowMs - periodMs;
    if (!settings.enabled()) return CompletableFuture.completedFuture(NOTHING);
    CompletableFuture<Due> last = looks.get(partitionId);
    if (last != null && !last.isDone()) return last;
    CompletableFuture<Due> next =
        CompletableFuture.completedFuture(null)
            .thenComposeAsync(_ -> look(partitionId, position, nowMs, cutoff), threads);
    looks.put(partitionId, next);
    return next;
  }

  private CompletableFuture<Due> look(
      int partitionId, long position, long nowMs, LongUnaryOperator cutoff) {
    Database database = history.database(partitionId);
    if (!database.exists()) return CompletableFuture.completedFuture(NOTHING);
    if (database.snapshot() == null) return CompletableFuture.completedFuture(LATER);
    try (var _ = database.segments().hold();
        Connection connection = database.openAlone();
        Contents files = Contents.read(connection, database)) {
      long written = files.position();
      if (written < position) return CompletableFuture.completedFuture(LATER);
      if (written == 0) return CompletableFuture.completedFuture(NOTHING);
      return look(partitionId, files, nowMs, cutoff);
    } catch (SQLException | IOException | UncheckedSqlException e) {
      throw new HistoryException(
          "Expected to read '%s' to find expired data, but: %s".formatted(database, e.getMessage()),
          e);
    }
  }

  private CompletableFuture<Due> look(
      int partitionId, Contents files, long nowMs, LongUnaryOperator cutoff)
      throws SQLException, IOException {
    Connection connection = files.live();
    long written = files.position();
    var rows = new ExpiredRows(files);
    PostgresHistory postgres = history.postgres();
    boolean isMoved = postgres != null;
    int limit = isMoved ? MOVED_AT_ONCE : DROPPED_AT_ONCE;
    int instanceLimit = !isMoved && rows.areUnpackedAtMost(limit) ? PACKED_AT_ONCE : limit;
    long beforeMs = cutoff.applyAsLong(settings.keepFor().toMillis());
    boolean isConverting = isConverting(files);
    long exempt = isConverting || isMoved ? 0 : exemptBytes(partitionId, files);
    // The measurement has its own pause, and must not delay the next check.
    long startNanos = System.nanoTime();
    Overflow overflow =
        isConverting ? Overflow.NONE : byDisk(partitionId, files, exempt, !isMoved, limit);
    Surplus surplus =
        overflow
            .surplus
            .orLarger(byCount(partitionId, rows, written, !isMoved))
            .orLarger(isConverting ? Surplus.NONE : bySize(files, exempt, !isMoved));
    int mostInstances = Math.clamp(rows.instancesIn(BYTES_AT_ONCE), LEAST_AT_ONCE, instanceLimit);
    long aloneBeforeMs = Math.max(beforeMs, overflow.aloneBeforeMs);
    Finder finder =
        among ->
            Oldest.of(
                among.instances(
                    Math.max(beforeMs, overflow.instancesBeforeMs),
                    surplus.instances,
                    !isMoved,
                    Math.min(mostInstances, overflow.mostInstances)),
                among.decisions(aloneBeforeMs, limit),
                audit(partitionId, among, written, cutoff, limit));
    Oldest expired = finder.find(rows);
    long holdNanos = holdNanos(overflow);
    if (holdNanos == 0) held.remove(partitionId);
    HeldCopies copies =
        holdNanos == 0 ? null : held.computeIfAbsent(partitionId, _ -> new HeldCopies());
    Oldest leaving = copies == null ? expired : copies.ripe(expired, System.nanoTime() - holdNanos);
    Oldest ahead =
        copies == null || expired.batch().isEmpty()
            ? Oldest.NONE
            : finder.find(copies.others(rows));
    Found instances = leaving.instances();
    // Messages share their cut with the decisions, so it must end before the first that is held.
    long messagesBeforeMs =
        expired.decisions().rows().stream()
            .skip(leaving.decisions().rows().size())
            .mapToLong(ArchiveBatch.Instance::endMs)
            .findFirst()
            .orElse(aloneBeforeMs);
    Found alone = rows.withMessages(leaving.decisions(), messagesBeforeMs, limit);
    // Archived instances stay searchable.
    Found reported = instances.rows().isEmpty() ? alone : instances;
    if (!isMoved && !reported.rows().isEmpty() && reported.rows().getLast().endMs() >= beforeMs)
      early.note(partitionId, nowMs - reported.rows().getLast().endMs(), surplus.cause);
    Found batches = rows.batches(cutoff.applyAsLong(settings.keepAnywhereMs()));
    // A cut that matches no row still triggers the replacement of an overdue segment.
    Expiry.Cut cut =
        instances.rows().isEmpty() && rows.isSegmentOverdue(nowMs)
            ? new Expiry.Cut(1, List.of())
            : instances.cut();
    long atMs = Math.min(nowMs, files.timeMs());
    Function<List<Expiry.Erased>, Expiry> expiry =
        entries ->
            new Expiry(
                cut, alone.cut(), batches.cut(), isMoved, atMs, entries, leaving.audit().cuts());
    boolean isMore =
        leaving.isFull()
            || ahead.isFull()
            || (overflow.isUrgent && !reported.rows().isEmpty())
            || alone.isFull()
            || batches.isFull();
    long tookMs = (System.nanoTime() - startNanos) / 1_000_000;
    if (postgres == null)
      return CompletableFuture.completedFuture(
          new Due(expiry.apply(List.of()), isMore, tookMs, segmentCut(partitionId, connection)));
    ArchiveStep step = ArchiveStep.of(connection, leaving, ahead, limit);
    if (!step.move().isEmpty()) ElementDictionary.verify(connection);
    return postgres
        .move(partitionId, step.move(), reading(partitionId))
        .thenApply(
            outcome ->
                switch (outcome) {
                  case Move.Diverged diverged -> {
                    held.remove(partitionId);
                    yield new Due(ArchiveStep.expiry(diverged), true, tookMs);
                  }
                  case Move.Done done -> {
                    if (copies != null)
                      copies.moved(leaving, ahead, done.mark(), System.nanoTime());
                    yield new Due(
                        expiry.apply(step.entries(done, copies == null ? 0 : copies.ripeMark())),
                        isMore || step.move().removals().size() == limit,
                        tookMs);
                  }
                });
  }

  /// Finds the expired rows in a view of the files.
  @FunctionalInterface
  private interface Finder {
    Oldest find(ExpiredRows among) throws SQLException;
  }

  /// How long archived rows stay in the files. A filling disk is the greater danger.
  private long holdNanos(Overflow overflow) {
    PostgresSettings postgres = settings.postgres();
    return postgres == null || overflow.isUrgent
        ? 0
        : TimeUnit.NANOSECONDS.convert(postgres.keepMovedFor());
  }

  /// Whether the writer is converting rows. Size limits wait for the final size.
  private static boolean isConverting(Contents files) throws SQLException {
    return !files.open().rows().isEmpty()
        || (Progress.WINDOW_CLOSED_AT.read(files.live()) != 0
            && !files.segments().ofRows().isEmpty());
  }

  /// Planning reads the sizes of all blocks in the live file, so it runs less often than the
  /// checks.
  private long segmentCut(int partitionId, Connection connection) throws SQLException, IOException {
    long startNanos = System.nanoTime();
    if (settings.segmentBytes() == HistorySettings.NO_SEGMENTS
        || startNanos - planAtNanos.getOrDefault(partitionId, startNanos) < 0
        || FileSpace.usedBytes(connection) < settings.segmentBytes()
        || maxBytes(partitionId) / LEAST_SEGMENTS < settings.segmentBytes()) return 0;
    long cut = new SegmentPlanner(connection).nextCut(settings.segmentBytes());
    long now = System.nanoTime();
    planAtNanos.put(partitionId, now + PAUSE_PER_PLAN * (now - startNanos));
    return cut;
  }

  private long maxBytes(int partitionId) throws IOException {
    SizeLimit limit = settings.keepSize();
    return limit.followsDisk() ? limit.bytesOn(disk(partitionId)) : limit.maxBytes();
  }

  private HistoryDisk disk(int partitionId) throws IOException {
    return gauge.measure(history.directory(), history.database(partitionId).paths());
  }

  /// The bytes of large instances that do not count toward the size limits.
  private long exemptBytes(int partitionId, Contents files) throws SQLException, IOException {
    SizeLimit size = settings.keepSize();
    if (size.equals(SizeLimit.NONE)) return 0;
    var rows = new ExpiredRows(files);
    long used = rows.usedBytes();
    long limit =
        size.followsDisk()
            ? size.shareOf(disk(partitionId), InheritedHistory.of(files).bytes())
            : Long.MAX_VALUE;
    if (used > size.maxBytes()
        && (!size.followsDisk() || rows.surplus(size.sparedInstances(), false) > 0))
      limit = Math.min(limit, size.maxBytes());
    if (used > limit) return exemptions(partitionId).bytes(files, limit);
    exemptions(partitionId).clear();
    return 0;
  }

  /// Computes two cutoff times that would each free enough space: one for instances, and one for
  /// standalone decisions and messages. The earlier applies to both, so the oldest data goes first.
  ///
  /// While the disk is above its reserve, inherited data is removed only as its release would have,
  /// and the exempt bytes do not count.
  private Overflow byDisk(
      int partitionId, Contents files, long exempt, boolean withRoots, int limit)
      throws SQLException, IOException {
    SizeLimit size = settings.keepSize();
    if (!size.followsDisk()) return Overflow.NONE;
    var rows = new ExpiredRows(files);
    HistoryDisk disk = disk(partitionId);
    InheritedHistory inherited = InheritedHistory.of(files);
    long share = size.shareOf(disk, inherited.bytes());
    long used = rows.usedBytes() - (size.isAboveReserve(disk) ? exempt : 0);
    long reachedBytes = reached.check(partitionId, used, share, System.nanoTime());
    share = Math.max(share, Math.min(reachedBytes, size.protectedOn(disk)));
    if (used <= share) return Overflow.NONE;
    boolean keepsInherited = size.isAboveReserve(disk) && inherited.remainsIn(rows, withRoots);
    if (keepsInherited) {
      warnOfInherited(partitionId, files, share);
      share = Math.max(share, SizeLimit.withGrowth(inherited.bytes()));
    }
    long excess = used - share;
    if (excess <= 0) return Overflow.NONE;
    long headroom = size.headroomOn(disk, FileSpace.usedBytes(files.live()));
    long atOnce = Math.clamp(headroom / FREE_PER_DROPPED / disk.files(), 1, BYTES_AT_ONCE);
    int most = Math.clamp(rows.instancesIn(atOnce), 1, limit);
    long surplus = rows.instancesIn(excess);
    String cause =
        "its history has reached the size limit of %d MB, its share of the disk, which also limits decision instances and messages. Enlarge the disk, or set a larger skep.broker.history.keepSize if all its brokers have the disk space"
            .formatted(share >> 20);
    boolean isUrgent = excess > share / URGENT_PART;
    if (keepsInherited && inherited.isBeforeDiskShare()) {
      long unspared = Math.min(surplus, rows.surplus(size.sparedInstances(), withRoots));
      return unspared <= 0
          ? Overflow.NONE
          : new Overflow(
              new Surplus(unspared, cause), Long.MIN_VALUE, Long.MIN_VALUE, most, isUrgent);
    }
    var instances = rows.instances(0, surplus, withRoots, most).rows();
    var alone = rows.aloneIn((int) Math.min(excess, atOnce), limit).rows();
    long instancesMs = instances.isEmpty() ? Long.MAX_VALUE : instances.getLast().endMs();
    long aloneMs = alone.isEmpty() ? Long.MAX_VALUE : alone.getLast().endMs();
    if (instances.isEmpty() && alone.isEmpty()) return Overflow.NONE;
    return aloneMs < instancesMs
        ? new Overflow(new Surplus(0, cause), aloneMs, aloneMs + 1, most, isUrgent)
        : new Overflow(new Surplus(surplus, cause), Long.MIN_VALUE, instancesMs, most, isUrgent);
  }

  /// Warns once, but not before the packed size is known.
  private void warnOfInherited(int partitionId, Contents files, long share) throws SQLException {
    if (Progress.WINDOW_CLOSED_AT.read(files.live()) == 0 || !warnedOfInherited.add(partitionId))
      return;
    LOG.warn(
        "The history of partition {} exceeds its share of the disk, {} MB, because it has data from before an upgrade. It shrinks to its share when that data is gone or the disk is full. To keep more, enlarge the disk or set skep.broker.history.keepSize",
        partitionId,
        share >> 20);
  }

  private Surplus byCount(int partitionId, ExpiredRows rows, long written, boolean withRoots)
      throws SQLException {
    if (counted.getOrDefault(partitionId, 0L) == written) return Surplus.NONE;
    long most = settings.keepInstances();
    long surplus = rows.surplus(most, withRoots);
    if (surplus > 0)
      return new Surplus(
          surplus,
          "it has more than %d of them. Raise skep.broker.history.keepInstances".formatted(most));
    counted.put(partitionId, written);
    return Surplus.NONE;
  }

  /// Estimates the surplus from the average size of an instance. The next check corrects it.
  private Surplus bySize(Contents files, long exempt, boolean withRoots) throws SQLException {
    var rows = new ExpiredRows(files);
    SizeLimit limit = settings.keepSize();
    if (limit.equals(SizeLimit.NONE) || rows.surplus(limit.sparedInstances(), false) <= 0)
      return Surplus.NONE;
    long maxBytes = limit.maxBytes();
    long excess = rows.usedBytes() - exempt - maxBytes;
    if (excess > 0 && InheritedHistory.of(files).remainsIn(rows, withRoots))
      excess -= UPGRADE_BYTES;
    if (excess <= 0) return Surplus.NONE;
    return new Surplus(
        Math.min(rows.instancesIn(excess), rows.surplus(limit.sparedInstances(), withRoots)),
        "its history has reached the size limit of %d MB. Set a larger skep.broker.history.keepSize if all its brokers have the disk space"
            .formatted(maxBytes >> 20));
  }

  /// Each entry uses a position, so entries are counted only once they could exceed the limit.
  private AuditEntries audit(
      int partitionId, ExpiredRows rows, long written, LongUnaryOperator cutoff, int limit) {
    long most = settings.audit().keepEntries();
    boolean hasRoom = written <= auditRoomUpTo.getOrDefault(partitionId, 0L);
    if (!hasRoom) {
      long room = rows.auditRoom(most);
      hasRoom = room >= 0;
      // A removed partition hands over many entries at one position.
      auditRoomUpTo.put(partitionId, written + Math.min(room, DROPPED_AT_ONCE));
    }
    Duration keepFor = history.postgres() == null ? settings.audit().keepFor() : settings.keepFor();
    return rows.audit(
        cutoff.applyAsLong(keepFor.toMillis()), hasRoom ? Long.MAX_VALUE : most, limit);
  }

  @Override
  public Expiry handOver(int partitionId, long position, int maxBytes, Heir heir)
      throws IOException {
    if (!settings.enabled()) return Expiry.NONE;
    try {
      return new HistoryHandOver(partitionId, history, reading(partitionId))
          .next(position, maxBytes, heir);
    } catch (SQLException | UncheckedSqlException e) {
      throw new IOException("the history to be readable, after: " + e.getMessage(), e);
    }
  }

  /// Opens a connection per read: PostgreSQL may be unavailable for long, and an open reader
  /// prevents the cleanup of the files.
  private LocalRows reading(int partitionId) {
    return (entity, column, keys, taker) -> {
      Database database = history.database(partitionId);
      try (var _ = database.segments().hold();
          Connection connection = database.openForReading()) {
        new Searcher(connection, database).each(entity, column, keys, taker);
      }
    };
  }
}
