package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.ExpiredRows;
import io.skep.adapter.history.store.Families;
import io.skep.adapter.history.store.Retention;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.BlockTable;
import io.skep.adapter.history.store.pack.Packer;
import io.skep.adapter.history.store.value.SharedTexts;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Determines for a leader whether the live file has enough ended instances for a new segment.
/// Changes nothing. Use it within a transaction.
public record SegmentPlanner(Connection connection) {
  /// The size of a row without its texts, including its numbers and index entries.
  public static final int ROW_BYTES = 80;

  /// The sample size for estimating the bytes of a run of instances.
  private static final int SAMPLE = 16;

  private static final int LONGEST_RUN = 8_192;

  /// A segment is at least the total size divided by this number, which limits the segment count.
  private static final int MOST_PARTS = 500;

  /// No segment is planned for this long after rows were adopted. Otherwise each replica's segment
  /// would contain the rows that had arrived when that replica wrote it.
  private static final long AFTER_ADOPTION_MS = 60_000;

  /// The cut for the next segment.
  ///
  /// @param segmentBytes about how large the segment should be
  /// @return epoch milliseconds before which its root instances ended, 0 if no segment is due
  public long nextCut(long segmentBytes) throws SQLException {
    var rows = new ExpiredRows(connection);
    List<Segment> all = new SegmentCatalog(connection).all();
    long bytes =
        Math.max(segmentBytes, all.stream().mapToLong(Segment::visibleBytes).sum() / MOST_PARTS);
    if (rows.usedBytes() < bytes || !all.stream().allMatch(Segment::isClosed)) return 0;
    long adoptedMs =
        Statements.number(
            connection, "SELECT position FROM progress WHERE id = " + SegmentCatalog.ADOPTED_ID);
    if (adoptedMs != 0 && Math.abs(rows.timeMs() - adoptedMs) < AFTER_ADOPTION_MS) return 0;
    long packedMs = Packer.closedAtMs(connection);
    if (packedMs != 0 && all.stream().anyMatch(Segment::isUnconverted)) return 0;
    long ofBlocks = packedMs == 0 ? 0 : new BlockTable(connection).cutAt(bytes);
    // More instances may end in the last millisecond.
    if (ofBlocks == 0 || ofBlocks > packedMs) return cut(rows.timeMs(), bytes);
    // All rows before the cut are copied at once, and an earlier release may have left many.
    long ofRows = cut(ofBlocks, bytes);
    return ofRows == 0 ? ofBlocks : ofRows;
  }

  private long cut(long beforeMs, long bytes) throws SQLException {
    String oldest =
        "SELECT id, endDate FROM process_instance p WHERE "
            + Families.endedBefore("main", beforeMs)
            + " ORDER BY endDate";
    try (Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(oldest)) {
      var run = new ArrayList<Long>();
      long count = 0;
      for (double left = bytes; found.next(); ) {
        run.add(found.getLong(1));
        // Runs grow with the count, so the last one exceeds the size by little.
        if (run.size() < Math.clamp(++count / 8, 1, LONGEST_RUN)) continue;
        left -= estimate(run);
        if (left <= 0) return found.getLong(2) + 1;
        run.clear();
      }
    }
    return 0;
  }

  private double estimate(List<Long> roots) throws SQLException {
    int size = Math.min(SAMPLE, roots.size());
    List<Long> sample =
        IntStream.range(0, size).mapToObj(i -> roots.get(i * roots.size() / size)).toList();
    List<Long> instances = Families.withCalled(connection, sample);
    long bytes = new SharedTexts(connection).bytesOf(instances);
    for (String keys : Retention.lists(instances)) bytes += rowBytes(keys);
    return (double) bytes * roots.size() / size;
  }

  /// Estimates the size of the rows of some process instances, without their shared texts.
  ///
  /// @param keys an SQL list or subquery, in parentheses
  public long rowBytes(String keys) throws SQLException {
    long bytes = 0;
    for (Table table : Segment.TABLES) {
      // This table has no index on the instance, and no rows of ended instances.
      if (table.equals(Table.of(Entity.EVENT_SUBSCRIPTION))) continue;
      var sql = new StringBuilder("SELECT count(*) * " + ROW_BYTES);
      for (Table.Column column : table.columns())
        if (column.isText())
          sql.append(" + total(octet_length(").append(column.name()).append("))");
      bytes +=
          Statements.number(
              connection,
              sql
                  + " FROM "
                  + table.name()
                  + " WHERE "
                  + Segment.instanceColumn(table)
                  + " IN "
                  + keys);
    }
    return bytes;
  }
}
