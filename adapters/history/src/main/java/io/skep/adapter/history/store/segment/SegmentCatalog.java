package io.skep.adapter.history.store.segment;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.pack.BlockTable;
import io.skep.adapter.history.store.pack.PackedSegmentFile;
import io.skep.adapter.history.store.pack.Summary;
import io.skep.adapter.history.store.run.RunCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/// The tables of the live file that list its segments and their masks, see [Segment]. They change
/// in the same transactions as the rows of the live file, so a reader finds each item once.
public record SegmentCatalog(Connection connection) {
  /// The table of the deleted or expired items in each segment, numbered in that order.
  private static final String HIDDEN = "segment_hidden";

  public static void createTables(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS segment(number INTEGER PRIMARY KEY, beforeMs INTEGER,"
            + " file TEXT DEFAULT '', bytes INTEGER, instances INTEGER, visible INTEGER DEFAULT 0,"
            + " movedUpTo INTEGER DEFAULT 0, firstHidden INTEGER DEFAULT 0,"
            + " nextHidden INTEGER DEFAULT 0, staleBefore INTEGER DEFAULT 0,"
            + " hiddenSinceMs INTEGER DEFAULT 0, expiredMs INTEGER DEFAULT 0, ranges TEXT)");
    for (String column : List.of("summary BLOB", "isConverted INTEGER", "isPacked INTEGER")) {
      String there =
          "SELECT 1 FROM pragma_table_info('segment') WHERE name = '"
              + column.substring(0, column.indexOf(' '))
              + "'";
      if (Statements.number(statement.getConnection(), there) == 0)
        statement.execute("ALTER TABLE segment ADD COLUMN " + column);
    }
    statement.execute(
        "CREATE TABLE IF NOT EXISTS "
            + HIDDEN
            + "(segment INTEGER, number INTEGER, id INTEGER, isDecision INTEGER,"
            + " PRIMARY KEY(segment, number)) WITHOUT ROWID");
  }

  public static void clear(Statement statement) throws SQLException {
    statement.execute("DELETE FROM segment");
    statement.execute("DELETE FROM " + HIDDEN);
  }

  /// All segments, oldest first. A file of an earlier release has none.
  public List<Segment> all() throws SQLException {
    var all = new ArrayList<Segment>();
    List<Long> hasKinds =
        Statements.numbers(
            connection, "SELECT instr(sql, 'isPacked') FROM sqlite_master WHERE name = 'segment'");
    if (hasKinds.isEmpty()) return all;
    Statements.query(
        connection,
        "SELECT number, beforeMs, file, bytes, instances, visible, movedUpTo, firstHidden,"
            + " nextHidden, staleBefore, hiddenSinceMs, expiredMs, "
            + (hasKinds.getFirst() > 0 ? "isPacked" : "0")
            + " FROM segment ORDER BY number",
        row ->
            all.add(
                new Segment(
                    row.getLong(1),
                    row.getLong(2),
                    row.getString(3),
                    row.getLong(4),
                    row.getLong(5),
                    row.getLong(6),
                    row.getLong(7),
                    row.getLong(8),
                    row.getLong(9),
                    row.getLong(10),
                    row.getLong(11),
                    row.getLong(12),
                    row.getBoolean(13))));
    return all;
  }

  /// The segments that have a file, oldest first.
  public List<Segment> written() throws SQLException {
    return all().stream().filter(Segment::isWritten).toList();
  }

  SegmentRanges ranges(Segment segment) throws SQLException {
    var text = new StringBuilder();
    Statements.query(
        connection,
        "SELECT ranges FROM segment WHERE number = " + segment.number(),
        row -> text.append(row.getString(1)));
    return SegmentRanges.parse(text.toString());
  }

  /// The summary of a packed segment's file, which includes hidden blocks; `null` if it has none.
  public @Nullable Summary summary(Segment segment) throws SQLException {
    var found = new ArrayList<Summary>();
    Statements.query(
        connection,
        "SELECT summary FROM segment WHERE summary IS NOT NULL AND number = " + segment.number(),
        row -> found.add(new Summary(row.getBytes(1))));
    return found.isEmpty() ? null : found.getFirst();
  }

  /// The size in bytes of each file that belongs to the live file, by its name: segments and runs.
  public Map<String, Long> files() throws SQLException {
    var files = new LinkedHashMap<String, Long>();
    for (Segment segment : written()) files.put(segment.file(), segment.bytes());
    files.putAll(new RunCatalog(connection).files());
    return files;
  }

  /// The process instances or the decision instances that the mask of a segment of rows hides.
  LongHashSet hidden(Segment segment, boolean areDecisions) throws SQLException {
    var ids = new LongHashSet();
    if (segment.nextHidden() > segment.firstHidden())
      Statements.query(
          connection,
          "SELECT id FROM "
              + HIDDEN
              + " WHERE segment = "
              + segment.number()
              + " AND isDecision = "
              + areDecisions,
          row -> ids.add(row.getLong(1)));
    return ids;
  }

  /// Ends the move of rows into a segment that an earlier release has begun.
  ///
  /// @param unmoved the instances of its file that are still in the live file
  void endMove(Segment segment, List<Long> unmoved) throws SQLException {
    hide(segment, unmoved, false);
    set(segment, "movedUpTo = " + Segment.ALL + ", staleBefore = nextHidden");
  }

  void plan(long number, long beforeMs) throws SQLException {
    Statements.execute(
        connection,
        "INSERT OR IGNORE INTO segment(number, beforeMs, isPacked) VALUES("
            + number
            + ", "
            + beforeMs
            + ", TRUE)");
  }

  /// Gives a planned packed segment its blocks, or drops it if there are none.
  void assignBlocks(Segment segment) throws SQLException {
    if (new BlockTable(connection).assignTo(segment)) set(segment, "nextHidden = 1");
    else drop(segment);
  }

  /// Records that the live file replaces a block of a segment.
  ///
  /// @param hidden how many instances of the segment's file this hides
  /// @return the number of the change
  public long replaceBlock(long segment, long hidden) throws SQLException {
    set(segment, "nextHidden = nextHidden + 1, visible = visible - " + hidden);
    return Statements.number(
        connection, "SELECT nextHidden - 1 FROM segment WHERE number = " + segment);
  }

  /// Records that instances of a segment expired at a time, in epoch milliseconds.
  public void hiddenAt(long segment, long atMs) throws SQLException {
    set(segment, "hiddenSinceMs = iif(hiddenSinceMs = 0, " + atMs + ", hiddenSinceMs)");
  }

  /// Hides instances that are now in blocks or runs.
  ///
  /// @param isDone whether no instance of the segment is left
  public void converted(Segment segment, List<Long> keys, boolean isDone) throws SQLException {
    hide(segment, keys, false);
    set(segment, isDone ? "visible = 0" : "visible = visible - " + keys.size());
  }

  /// Registers a segment's first file, or its replacement.
  ///
  /// @param from the segment as it was when the build started
  void register(Segment from, SegmentBuilder.Built built) throws SQLException {
    Sql sql = new Sql().add("UPDATE segment SET file = ").bind(built.name());
    sql.add(", bytes = ")
        .add(built.bytes())
        .add(", instances = ")
        .add(built.blocks().instancesWithout(Set.of()));
    sql.add(", ranges = ")
        .bind(SegmentRanges.ofEnds(built.blocks().firstEnd(), built.blocks().lastEnd()));
    Statements.update(connection, sql.add(" WHERE number = ").add(from.number()));
    registerBlocks(from, built.blocks());
    // Instances may have expired while the file was written.
    set(from, "firstHidden = " + from.nextHidden());
    set(
        from,
        "hiddenSinceMs = iif(nextHidden > firstHidden, (SELECT position FROM progress WHERE id = 2), 0)");
  }

  private void registerBlocks(Segment from, PackedSegmentFile file) throws SQLException {
    long visible = file.instancesWithout(new BlockTable(connection).moveInto(from));
    Sql sql =
        new Sql()
            .add(
                "UPDATE segment SET movedUpTo = "
                    + Segment.ALL
                    + ", visible = "
                    + visible
                    + ", summary = ");
    byte[] summary = file.summary();
    if (summary == null) sql.add("NULL");
    else sql.bind(summary);
    Statements.update(connection, sql.add(" WHERE number = ").add(from.number()));
  }

  /// Hides instances that are visible, and have expired.
  ///
  /// @param beforeMs the end of the expiry's cut
  /// @param atMs the time of the expiry
  void expire(Segment segment, List<Long> keys, long beforeMs, long atMs) throws SQLException {
    hide(segment, keys, false);
    set(segment, "expiredMs = " + beforeMs + ", visible = visible - " + keys.size());
    if (!keys.isEmpty()) hiddenAt(segment.number(), atMs);
  }

  /// Hides deleted instances, and marks the file for replacement. The instances that they have
  /// called then expire by their own end time.
  ///
  /// @param visible how many of the deleted instances were visible
  void delete(Segment segment, List<Long> keys, int visible) throws SQLException {
    if (keys.isEmpty()) return;
    hide(segment, keys, false);
    set(segment, "staleBefore = nextHidden, expiredMs = 0, visible = visible - " + visible);
  }

  /// Hides deleted decision instances, and marks the file for replacement.
  void deleteDecisions(Segment segment, List<Long> ids) throws SQLException {
    if (ids.isEmpty()) return;
    hide(segment, ids, true);
    markStale(segment);
  }

  /// Marks the file for replacement if it contains hidden items.
  public void markStale(Segment segment) throws SQLException {
    markStale(segment.number());
  }

  /// Like [#markStale(Segment)], for the segment with a number.
  public void markStale(long segment) throws SQLException {
    set(segment, "staleBefore = nextHidden");
  }

  private void hide(Segment segment, List<Long> ids, boolean areDecisions) throws SQLException {
    if (ids.isEmpty()) return;
    Sql sql =
        new Sql()
            .add("INSERT INTO " + HIDDEN + " SELECT s.number, s.nextHidden + e.key, e.value, ");
    sql.add(areDecisions ? 1 : 0).add(" FROM segment s, json_each(").bind(ids.toString());
    Statements.update(connection, sql.add(") e WHERE s.number = ").add(segment.number()));
    set(segment, "nextHidden = nextHidden + " + ids.size());
  }

  void drop(Segment segment) throws SQLException {
    Statements.execute(connection, "DELETE FROM segment WHERE number = " + segment.number());
    Statements.execute(
        connection, "DELETE FROM " + HIDDEN + " WHERE segment = " + segment.number());
    if (segment.isPacked()) new BlockTable(connection).release(segment);
  }

  private void set(Segment segment, String assignments) throws SQLException {
    set(segment.number(), assignments);
  }

  private void set(long segment, String assignments) throws SQLException {
    Statements.execute(
        connection, "UPDATE segment SET " + assignments + " WHERE number = " + segment);
  }
}
