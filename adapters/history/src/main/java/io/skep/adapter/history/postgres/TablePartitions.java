package io.skep.adapter.history.postgres;

import static io.skep.adapter.history.postgres.PartitionCatalog.INSTANCES;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.domain.view.Entity;
import io.skep.port.out.Clock;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the table partitions that moves need, and drops those that have expired. Any broker may
/// do either, and PostgreSQL's catalog is the only state.
final class TablePartitions {
  private static final Logger LOG = LoggerFactory.getLogger(TablePartitions.class);

  /// Beyond this many ranges, rows go to the default partition, so that reads by key stay fast.
  static final int MOST_RANGES = 64;

  /// PostgreSQL scans the default partitions under a lock when a range is added.
  private static final long MOST_OTHER_BYTES = 256L << 20;

  /// Autovacuum analyzes partitions, but joins are planned with the statistics of their table.
  private static final String GROWN =
      """
      SELECT relname FROM t WHERE relkind = 'p' AND 2 * greatest(reltuples, 1000) < (SELECT sum(greatest(c.reltuples, 0))
          FROM pg_inherits i JOIN pg_class c ON c.oid = i.inhrelid WHERE i.inhparent = t.oid)
        AND coalesce(pg_stat_get_last_analyze_time(to_regclass(relname || '_other')), '-infinity') < now() - interval '1 day'
      """;

  private final PostgresConnections connections;
  private final PostgresSettings settings;
  private final Clock clock;
  private final long periodMs;
  private final TableConversion conversion;
  private final UpkeepStep converting = new UpkeepStep("partition the tables");
  private final UpkeepStep preparing = new UpkeepStep("prepare the next table partitions");
  private final UpkeepStep dropping = new UpkeepStep("drop expired table partitions");

  private final Map<Entity, UpkeepStep> sharing = new EnumMap<>(Entity.class);

  /// Whether all brokers can use [SharedValues].
  private volatile boolean mayShare;

  /// Ranges that this broker could not add. Their rows go to the default partitions.
  private final Set<TimeRange> refused = ConcurrentHashMap.newKeySet();

  /// The latest time of a row that this broker has moved, in epoch milliseconds.
  private final AtomicLong movedUpToMs = new AtomicLong(Long.MIN_VALUE);

  /// Signals that a move must be retried after [#add].
  static final class MissingRange extends SQLException {
    private static final long serialVersionUID = 1;

    private final long timeMs;

    private MissingRange(long timeMs) {
      super(
          "Expected a table partition for %s, but there is none"
              .formatted(Instant.ofEpochMilli(timeMs)));
      this.timeMs = timeMs;
    }

    long timeMs() {
      return timeMs;
    }
  }

  TablePartitions(PostgresConnections connections, PostgresSettings settings, Clock clock) {
    this.connections = connections;
    this.settings = settings;
    this.clock = clock;
    periodMs = TimeRange.periodMs(settings.keepFor());
    conversion = new TableConversion(connections, settings, clock);
    for (Entity entity : SharedValues.ENTITIES)
      sharing.put(
          entity,
          new UpkeepStep(
              "store the large values of %s once".formatted(PostgresTable.usualName(entity))));
  }

  /// Lets [#shareValues] convert the tables.
  void allowSharing() {
    mayShare = true;
  }

  /// Converts the tables for [SharedValues], if that is allowed and due. A failure is only logged,
  /// because moves also work with the tables as they are.
  void shareValues() {
    if (!mayShare || !settings.isPartitioned()) return;
    sharing.forEach(
        (entity, step) ->
            step.offer(
                () ->
                    connections.change(
                        PostgresConnections.SHORT_MS,
                        connection ->
                            new SharingConversion(connection, entity)
                                .run(connections.lockTables(connection, 0)))));
  }

  /// Begins a move, and keeps the ranges of its instances from being dropped until it ends.
  ///
  /// @return a check for the times of rows that move without an instance
  /// @throws MissingRange if a row's range must be added first; the returned check also throws it
  PostgresWriter.TimeCheck begin(Connection connection, ArchiveBatch leaving) throws SQLException {
    List<TimeRange> ranges = leaving.isEmpty() ? null : catalog(connection).ranges(INSTANCES);
    if (ranges == null) return _ -> {};
    PostgresWriter.TimeCheck check =
        timeMs -> {
          movedUpToMs.accumulateAndGet(timeMs, Math::max);
          if (isMissing(timeMs, ranges)) throw new MissingRange(timeMs);
        };
    for (ArchiveBatch.Instance each : leaving.instances()) check.check(each.endMs());
    for (TimeRange range : ranges)
      if (leaving.instances().stream().anyMatch(each -> range.contains(each.endMs())))
        PostgresConnections.holdRange(connection, range);
    return check;
  }

  private boolean isMissing(long timeMs, List<TimeRange> ranges) {
    if (timeMs < 0 || timeMs > TimeRange.LAST_MS || ranges.size() >= MOST_RANGES) return false;
    if (ranges.stream().anyMatch(range -> range.contains(timeMs))) return false;
    TimeRange range = TimeRange.around(timeMs, periodMs, ranges);
    Duration keepFor = settings.keepFor();
    boolean isExpired = keepFor != null && range.toMs() <= clock.nowMs() - keepFor.toMillis();
    return !isExpired && !refused.contains(range);
  }

  /// Adds the range for a time to all tables, or decides to use the default partitions instead.
  ///
  /// @param timeMs epoch milliseconds
  /// @throws SQLException if the call should be retried
  void add(long timeMs) throws SQLException {
    List<TimeRange> ranges = connections.write(PostgresConnections.SHORT_MS, this::ranges);
    if (!isMissing(timeMs, ranges)) return;
    TimeRange range = TimeRange.around(timeMs, periodMs, ranges);
    try {
      connections.change(PostgresConnections.SHORT_MS, connection -> add(connection, range));
    } catch (SQLException e) {
      if (TableChanges.isPassing(e)) throw e;
      if (refused.add(range))
        LOG.warn(
            "Cannot create the table partition {} in PostgreSQL: {}. Its rows go to {}, and are deleted one by one when they expire",
            range.partitionOf(INSTANCES),
            PostgresConnections.reason(e),
            PartitionCatalog.otherOf(INSTANCES));
    }
  }

  private PartitionCatalog catalog(Connection connection) {
    return new PartitionCatalog(connection, connections.tables());
  }

  private List<TimeRange> ranges(Connection connection) throws SQLException {
    List<TimeRange> ranges = catalog(connection).ranges(INSTANCES);
    return ranges == null ? List.of() : ranges;
  }

  private void add(Connection connection, TimeRange range) throws SQLException {
    var catalog = catalog(connection);
    if (!catalog.mayChangeTables()) throw refusal(TableConversion.NOT_OWNER);
    List<String> others = catalog.tables().all().stream().map(PartitionCatalog::otherOf).toList();
    if (catalog.bytes(others) > MOST_OTHER_BYTES)
      throw refusal(
          "the default partitions have more than %d MB, which PostgreSQL would read under a lock"
              .formatted(MOST_OTHER_BYTES >> 20));
    var changes = new TableChanges(connection);
    List<String> tables = catalog.partitioned();
    changes.lock(catalog.tables(), tables.stream().map(PartitionCatalog::otherOf).toList());
    // Another broker may have been quicker. If its range differs, the move asks again.
    for (TimeRange other : ranges(connection))
      if (other.fromMs() < range.toMs() && range.fromMs() < other.toMs()) return;
    for (String table : tables) changes.addPartition(table, range);
  }

  /// A lasting failure, see [TableChanges#isPassing].
  static SQLException refusal(String reason) {
    return new SQLException(reason, "55000");
  }

  /// Converts the tables of earlier releases, and prepares what moves will need. Blocks, for hours
  /// if large tables are converted.
  void keepUp() {
    converting.offer(conversion::run);
    preparing.offer(
        () -> {
          // Add the next range early: a backup may block it for hours when it is needed.
          long movedMs = movedUpToMs.get();
          if (movedMs >= 0) add(Math.min(movedMs, TimeRange.LAST_MS) + periodMs / 2);
          connections.change(PostgresConnections.LONG_MS, this::analyze);
        });
  }

  private void analyze(Connection connection) throws SQLException {
    var catalog = catalog(connection);
    List<String> grown = catalog.texts(GROWN);
    if (grown.isEmpty() || !catalog.mayChangeTables()) return;
    if (PostgresConnections.tryLockUpkeep(connection))
      Statements.execute(connection, "ANALYZE " + String.join(", ", grown));
  }

  /// Drops the ranges that have expired.
  ///
  /// @param endMs rows that ended before this time have expired, epoch milliseconds
  /// @return the time before which rows must be deleted one by one: `endMs`, or the start of a
  ///   large range that will be dropped within two periods
  long expire(long endMs) throws SQLException {
    dropping.offer(() -> drop(endMs));
    return connections.write(
        PostgresConnections.SHORT_MS,
        connection -> {
          var catalog = catalog(connection);
          for (TimeRange range : ranges(connection))
            if (range.fromMs() < endMs && awaitsDrop(range, endMs, catalog)) return range.fromMs();
          return endMs;
        });
  }

  private boolean awaitsDrop(TimeRange range, long endMs, PartitionCatalog catalog)
      throws SQLException {
    return settings.isPartitioned()
        && range.isWithin(periodMs)
        && endMs - periodMs < range.toMs()
        && catalog.bytes(catalog.tables().all().stream().map(range::partitionOf).toList())
            >= settings.largeBytes()
        && catalog.mayChangeTables()
        && !catalog.areDeletionsWatched();
  }

  private void drop(long endMs) throws SQLException {
    SQLException failure = null;
    for (TimeRange range : connections.write(PostgresConnections.SHORT_MS, this::ranges)) {
      if (range.toMs() > endMs) break;
      try {
        if (connections.write(PostgresConnections.LONG_MS, each -> drop(each, range, endMs)))
          LOG.info(
              "Dropped the expired table partitions up to {} in PostgreSQL",
              Instant.ofEpochMilli(range.toMs()));
      } catch (SQLException e) {
        if (TableChanges.isPassing(e)) throw e;
        // A user's view on one partition must not prevent dropping the others.
        failure = e;
      }
    }
    if (failure != null) throw failure;
  }

  private boolean drop(Connection connection, TimeRange range, long endMs) throws SQLException {
    var catalog = catalog(connection);
    return catalog.mayChangeTables()
        && new PartitionDrop(connection, catalog.tables(), range)
            .run(endMs, catalog.areDeletionsWatched());
  }
}
