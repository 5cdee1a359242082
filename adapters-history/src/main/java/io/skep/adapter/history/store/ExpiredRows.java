package io.skep.adapter.history.store;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.pack.Block;
import io.skep.adapter.history.store.pack.BlockTable;
import io.skep.adapter.history.store.pack.Blocks;
import io.skep.adapter.history.store.segment.Segment;
import io.skep.adapter.history.store.segment.SegmentPlanner;
import io.skep.adapter.history.store.segment.SegmentRemovals;
import io.skep.adapter.history.store.segment.Segments;
import io.skep.adapter.history.store.sum.InstanceCounts;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.Entity;
import io.skep.domain.view.value.AuditVolume;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Finds expired rows in the files, oldest first. Changes nothing: the leader puts the result into
/// the log, and [Retention] drops the rows.
public final class ExpiredRows {
  /// No further batch operation is taken once there are so many items.
  private static final int BATCH_ITEMS = 10_000;

  private static final String ENDED = "SELECT count(*) FROM process_instance WHERE endDate > 0";

  private static final String COUNTED = "SELECT total(instances) FROM " + InstanceCounts.TABLE;

  /// Counts the ended instances from the stored counts, without reading each row.
  private static final String COUNTED_ENDED =
      "SELECT (%s WHERE state NOT IN (%s)) - count(*) FROM process_instance WHERE endDate <= 0"
          .formatted(COUNTED, Schema.RUNNING);

  private static final String ROOTS =
      "(SELECT %s(rootProcessInstanceKey) FROM process_instance WHERE rootProcessInstanceKey IS NOT NULL)";

  /// Counts ended instances whose root is running. Reads no running instance if none was called.
  private static final String HELD =
      "SELECT count(*) FROM process_instance r CROSS JOIN process_instance c"
          + " WHERE r.endDate IS NULL AND c.rootProcessInstanceKey = r.id AND c.endDate IS NOT NULL"
          + " AND r.id BETWEEN %s AND %s".formatted(ROOTS.formatted("min"), ROOTS.formatted("max"));

  private static final String FAMILIES =
      "SELECT id, endDate, startDate, 1 + (SELECT count(*) FROM process_instance c"
          + " WHERE c.rootProcessInstanceKey = p.id) FROM process_instance p"
          + " WHERE endDate > ?2 AND endDate < ?1 AND "
          + Retention.IS_ON_ITS_OWN
          + " ORDER BY endDate, id";

  private static final String INSTANCES =
      "SELECT id, endDate, startDate, 1 FROM process_instance"
          + " WHERE endDate > ?2 AND endDate < ?1 ORDER BY endDate, id";

  private static final String DECISIONS =
      "SELECT id, evaluationDate, 0, 1 FROM decision_instance"
          + " WHERE processInstanceKey IS NULL AND evaluationDate < ? ORDER BY evaluationDate, id";

  private static final String MESSAGES =
      "SELECT id, endDate, 0, 1 FROM (SELECT id, endDate FROM message WHERE endNumber IS NOT NULL"
          + " ORDER BY endNumber LIMIT %d) WHERE endDate < ?";
  private static final String BATCHES =
      "SELECT id, endDate, 0, 1 + operationsTotalCount FROM batch_operation"
          + " WHERE endDate < ? ORDER BY endDate, id";

  private final Connection connection;

  /// `null` if only the live file is read.
  private final @Nullable Segments segments;

  /// The number of audit entries in each volume, once counted.
  private final List<Long> auditEntries = new ArrayList<>();

  /// The oldest entries of the audit log.
  ///
  /// @param volumes the entries of each [AuditVolume], by its number
  public record AuditEntries(List<Found> volumes) {
    public List<Long> ids() {
      return volumes.stream().flatMap(found -> found.ids().stream()).toList();
    }

    public boolean isFull() {
      return volumes.stream().anyMatch(Found::isFull);
    }

    /// These rows as cuts for the log. Empty if there are no rows, which earlier versions can read.
    public List<Expiry.Cut> cuts() {
      return ids().isEmpty() ? List.of() : volumes.stream().map(Found::cut).toList();
    }
  }

  /// The oldest rows of a table.
  ///
  /// @param rows each has the time that determines its expiry as its end
  /// @param isFull whether more rows may have expired
  public record Found(List<ArchiveBatch.Instance> rows, boolean isFull) {
    /// No row.
    public static final Found NONE = new Found(List.of(), false);

    public List<Long> ids() {
      return rows.stream().map(ArchiveBatch.Instance::key).toList();
    }

    /// These rows as a cut for the log.
    public Expiry.Cut cut() {
      if (rows.isEmpty()) return Expiry.Cut.NONE;
      long lastMs = rows.getLast().endMs();
      return new Expiry.Cut(
          lastMs,
          rows.stream()
              .filter(row -> row.endMs() == lastMs)
              .map(ArchiveBatch.Instance::key)
              .toList());
    }
  }

  /// Creates a finder for the live file only.
  ///
  /// @param connection within a transaction, so that all results are consistent
  public ExpiredRows(Connection connection) {
    this.connection = connection;
    this.segments = null;
  }

  /// Creates a finder for a live file and its segments.
  public ExpiredRows(Segments segments) {
    this.connection = segments.live();
    this.segments = segments;
  }

  private List<Segment> visible() throws SQLException {
    return segments == null
        ? List.of()
        : segments.catalog().all().stream().filter(each -> each.visible() > 0).toList();
  }

  /// The instances that have no rows in the live file.
  private long inSegments() throws SQLException {
    return visible().stream().mapToLong(Segment::visible).sum()
        + new BlockTable(connection).instances();
  }

  /// Whether at most a number of ended instances are rows, which take much longer to delete than
  /// blocks.
  public boolean areRowsAtMost(long instances) throws SQLException {
    long inFiles =
        visible().stream().filter(each -> !each.isPacked()).mapToLong(Segment::visible).sum();
    return areCounted() && number(COUNTED_ENDED) + inFiles <= instances;
  }

  /// Whether a segment's file has kept expired instances for too long. Any expiry replaces it.
  public boolean isSegmentOverdue(long nowMs) throws SQLException {
    return visible().stream().anyMatch(segment -> SegmentRemovals.isOverdue(segment, nowMs));
  }

  /// Up to which position the files have everything; 0 while they are built from the state.
  public long position() throws SQLException {
    if (number("SELECT count(*) FROM sqlite_master WHERE name = 'progress'") == 0) return 0;
    return number("SELECT position FROM progress WHERE id = 1");
  }

  /// The time of the latest turn that the files have, in epoch milliseconds.
  public long timeMs() throws SQLException {
    return number("SELECT position FROM progress WHERE id = 2");
  }

  /// The number of ended instances beyond `keepInstances`.
  ///
  /// @param withRoots whether called instances are kept as long as their root; those of a running
  ///   root then do not count
  public long surplus(long keepInstances, boolean withRoots) throws SQLException {
    long surplus = number(areCounted() ? COUNTED_ENDED : ENDED) + inSegments() - keepInstances;
    return surplus > 0 && withRoots ? surplus - number(HELD) : surplus;
  }

  /// Estimates how many process instances occupy the given bytes: at least 1, and [Long#MAX_VALUE]
  /// if the whole history is no larger or the count is unknown.
  public long instancesIn(long bytes) throws SQLException {
    long used = usedBytes();
    if (used <= bytes || !areCounted()) return Long.MAX_VALUE;
    return Math.max(1, (long) ((double) (number(COUNTED) + inSegments()) * bytes / used));
  }

  /// The size of the files without free pages and hidden rows.
  public long usedBytes() throws SQLException {
    long pages = number("PRAGMA page_count") - number("PRAGMA freelist_count");
    return pages * number("PRAGMA page_size")
        + visible().stream().mapToLong(Segment::visibleBytes).sum();
  }

  /// The part of [#usedBytes] that is neither in blocks nor in segments.
  public long unpackedBytes() throws SQLException {
    return new ExpiredRows(connection).usedBytes() - number("SELECT total(bytes) FROM block");
  }

  private boolean areCounted() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return InstanceCounts.areKept(statement);
    }
  }

  /// Finds the instances that ended before a time, and further ones until the surplus is covered.
  ///
  /// @param beforeMs epoch milliseconds
  /// @param withRoots whether called instances are omitted, and counted with their roots
  /// @param limit the most instances; the last root's called instances may exceed it
  public Found instances(long beforeMs, long surplus, boolean withRoots, int limit)
      throws SQLException {
    String sql = withRoots ? FAMILIES : INSTANCES;
    var oldest = new OldestRows(beforeMs, surplus, limit);
    var selection = Blocks.Selection.endedBy(oldest.latestMs(), withRoots);
    Blocks.Visitor<List<Block>> ofBlocks = blocks -> oldest.add(blocks, withRoots);
    for (Segment segment : visible()) {
      Segments files = requireNonNull(segments);
      long fromMs =
          Math.max(files.ranges(segment).ends().lowest(), withRoots ? segment.expiredMs() : 0);
      if (!oldest.mayTake(fromMs)) continue;
      if (segment.isPacked()) new Blocks(files).read(segment, selection, ofBlocks);
      else files.readRows(segment, view -> oldest.read(view.connection(), sql, fromMs - 1));
    }
    if (segments != null && new BlockTable(connection).exists())
      new Blocks(segments).read(null, selection, ofBlocks);
    return oldest.read(connection, sql, 0).found();
  }

  /// Finds standalone decisions from before a time in epoch milliseconds.
  public Found decisions(long beforeMs, int limit) throws SQLException {
    return first(DECISIONS, beforeMs, 0, limit);
  }

  /// Adds the messages that ended before a time in epoch milliseconds to the decisions, with which
  /// they share a cut. If more decisions remain, their cut already covers messages of that age.
  public Found withMessages(Found decisions, long beforeMs, int limit) throws SQLException {
    // Most checks stop at the first row.
    if (decisions.isFull() || first(MESSAGES.formatted(1), beforeMs, 0, 1).rows().isEmpty())
      return decisions;
    Found messages = first(MESSAGES.formatted(limit), beforeMs, 0, limit);
    var both = new ArrayList<>(decisions.rows());
    both.addAll(messages.rows());
    both.sort(Comparator.comparingLong(ArchiveBatch.Instance::endMs));
    return new Found(both, messages.isFull());
  }

  /// Finds the oldest standalone decisions and ended messages, up to about the given size.
  ///
  /// @param limit the most rows of each kind
  public Found aloneIn(int bytes, int limit) throws SQLException {
    String decisions =
        "SELECT id, evaluationDate, 0, %s FROM decision_instance WHERE processInstanceKey IS NULL AND evaluationDate < ? ORDER BY evaluationDate, id LIMIT %d"
            .formatted(rowBytes(Entity.DECISION_INSTANCE), limit);
    String messages =
        "SELECT id, endDate, 0, %s FROM message WHERE endNumber IS NOT NULL AND +endDate < ? ORDER BY endNumber LIMIT %d"
            .formatted(rowBytes(Entity.MESSAGE), limit);
    return new OldestRows(0, bytes, bytes)
        .read(connection, decisions, 0)
        .read(connection, messages, 0)
        .found();
  }

  private static String rowBytes(Entity entity) {
    var sum = new StringJoiner(" + ").add(Integer.toString(SegmentPlanner.ROW_BYTES));
    for (Table.Column column : Table.of(entity).columns())
      if (column.isText()) sum.add("ifnull(octet_length(" + column.name() + "), 0)");
    return sum.toString();
  }

  /// Batch operations that ended before a time in epoch milliseconds.
  public Found batches(long beforeMs) throws SQLException {
    return first(BATCHES, beforeMs, 0, BATCH_ITEMS);
  }

  /// How many audit entries can be added before a volume exceeds its limit; negative if one already
  /// does. Scans an index of all entries.
  public long auditRoom(long keepEntries) throws SQLException {
    long all = number("SELECT count(*) FROM audit_log");
    if (all <= keepEntries) return keepEntries - all;
    long most = 0;
    for (int volume = 0; volume < AuditVolume.values().length; volume++)
      most = Math.max(most, auditEntries(volume));
    return keepEntries - most;
  }

  private long auditEntries(int volume) throws SQLException {
    if (auditEntries.isEmpty()) {
      var counts = new StringJoiner(", ", "SELECT ", " FROM audit_log");
      for (int each = 0; each < AuditVolume.values().length; each++)
        counts.add("count(*) FILTER (WHERE volume = %d)".formatted(each));
      try (Statement statement = connection.createStatement();
          ResultSet found = statement.executeQuery(counts.toString())) {
        found.next();
        for (int each = 0; each < AuditVolume.values().length; each++)
          auditEntries.add(found.getLong(each + 1));
      }
    }
    return auditEntries.get(volume);
  }

  /// Finds audit entries from before a time, and further ones of each volume that has too many.
  ///
  /// @param beforeMs epoch milliseconds
  /// @param keepEntries the limit per volume; [Long#MAX_VALUE] skips the counting
  /// @param limit the most entries to return per volume
  public AuditEntries audit(long beforeMs, long keepEntries, int limit) throws SQLException {
    var volumes = new ArrayList<Found>();
    for (int volume = 0; volume < AuditVolume.values().length; volume++) {
      long surplus = keepEntries == Long.MAX_VALUE ? 0 : auditEntries(volume) - keepEntries;
      String oldest =
          "SELECT id, timestamp, 0, 1 FROM audit_log WHERE volume = %d AND timestamp < ? ORDER BY timestamp, id"
              .formatted(volume);
      volumes.add(first(oldest, beforeMs, surplus, limit));
    }
    return new AuditEntries(volumes);
  }

  private Found first(String sql, long beforeMs, long surplus, int limit) throws SQLException {
    return new OldestRows(beforeMs, surplus, limit).read(connection, sql, 0).found();
  }

  private long number(String sql) throws SQLException {
    return Statements.number(connection, sql);
  }
}
