package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.pack.EncodedBlock.Bounds;
import io.skep.adapter.history.store.segment.Segment;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The tables `block` and `block_part` of the live file or of a packed segment.
///
/// In the live file, a block with a `segment` replaces the block with its `number` in that
/// segment's file. If it has no instances, it only hides that block. Its `change` is the segment's
/// [Segment#nextHidden] at the time of its last change.
public record BlockTable(Connection connection) {
  /// The table with the compressed items.
  public static final String PARTS = "block_part";

  /// The indexes of both kinds of file.
  public static final List<String> INDEXES =
      List.of(
          "block_segment ON block(segment, number, instances)",
          "block_keys ON block(highKey, lowKey)",
          "block_end ON block(firstEnd, firstRootEnd)");

  private static final String BOUNDS =
      "instances, firstEnd, firstRootEnd, lastEnd, lowKey, highKey";

  /// The most blocks whose summaries and filters are in memory at once.
  private static final int AT_ONCE = 256;

  /// The columns that a block has in every file.
  static final String CONTENT = BOUNDS + ", bytes, summary, texts";

  public static void createTables(Statement statement) throws SQLException {
    statement.execute(
        "CREATE TABLE IF NOT EXISTS block(id INTEGER PRIMARY KEY, segment INTEGER DEFAULT 0,"
            + " number INTEGER DEFAULT 0, change INTEGER DEFAULT 0, instances INTEGER,"
            + " firstEnd INTEGER, firstRootEnd INTEGER, lastEnd INTEGER, lowKey INTEGER,"
            + " highKey INTEGER, bytes INTEGER, summary BLOB, texts BLOB)");
    statement.execute(
        "CREATE TABLE IF NOT EXISTS block_part(block INTEGER, name TEXT, data BLOB, PRIMARY KEY(block, name))");
  }

  public static void clear(Statement statement) throws SQLException {
    statement.execute("DELETE FROM block");
    statement.execute("DELETE FROM block_part");
  }

  /// Whether the file has the tables. One of an earlier release gets them when its writer opens it.
  public boolean exists() throws SQLException {
    return Statements.number(connection, "SELECT 1 FROM sqlite_master WHERE name = 'block_part'")
        == 1;
  }

  /// The number of process instances in the blocks of this file.
  public long instances() throws SQLException {
    return exists() ? Statements.number(connection, "SELECT sum(instances) FROM block") : 0;
  }

  /// Passes the blocks that have instances to a visitor, a few hundred at a time. The visitor may
  /// replace the blocks that it gets.
  ///
  /// @param segment the number of the segment that this file is, 0 for the live file
  /// @param isOldestFirst whether the blocks that were added first are passed first
  void read(
      long segment,
      Blocks.Selection selection,
      boolean isOldestFirst,
      Blocks.Visitor<List<Block>> visitor)
      throws SQLException {
    List<Long> ids =
        Statements.numbers(
            connection, "SELECT id FROM block WHERE instances > 0 AND " + selection.condition());
    ids.sort(isOldestFirst ? Comparator.naturalOrder() : Comparator.reverseOrder());
    for (int from = 0; from < ids.size(); from += AT_ONCE) {
      List<Long> some = ids.subList(from, Math.min(ids.size(), from + AT_ONCE));
      visitor.visit(list(segment, some, selection.withTextFilters()));
    }
  }

  private List<Block> list(long segment, List<Long> ids, boolean withTextFilters)
      throws SQLException {
    var blocks = new ArrayList<Block>();
    String texts = withTextFilters ? "texts" : "NULL";
    Statements.query(
        connection,
        "SELECT id, segment, number, summary, "
            + texts
            + ", "
            + BOUNDS
            + " FROM block WHERE id IN "
            + Statements.lists(ids).getFirst()
            + " ORDER BY id",
        row -> {
          long id = row.getLong(1);
          var position =
              segment == 0
                  ? new Block.Position(id, true, row.getLong(2), row.getLong(3))
                  : new Block.Position(id, false, segment, id);
          var bounds =
              new Bounds(
                  row.getLong(6),
                  row.getLong(7),
                  row.getLong(8),
                  row.getLong(9),
                  row.getLong(10),
                  row.getLong(11));
          ValueFilter filter = withTextFilters ? new ValueFilter(row.getBytes(5)) : null;
          blocks.add(
              new Block(
                  name -> part(id, name), position, bounds, new Summary(row.getBytes(4)), filter));
        });
    return blocks;
  }

  /// Returns an empty array if the block has no such part.
  byte[] part(long id, String name) throws SQLException {
    try (PreparedStatement select =
        connection.prepareStatement("SELECT data FROM block_part WHERE block = ? AND name = ?")) {
      select.setLong(1, id);
      select.setString(2, name);
      try (ResultSet found = select.executeQuery()) {
        return found.next() ? found.getBytes(1) : new byte[0];
      }
    }
  }

  /// Adds blocks that belong to no segment yet.
  public void add(List<EncodedBlock> blocks) throws SQLException {
    for (EncodedBlock block : blocks) add(block, 0, 0, 0);
  }

  /// @param block `null` to hide the block in the segment's file
  void add(@Nullable EncodedBlock block, long segment, long number, long change)
      throws SQLException {
    String values = segment + ", " + number + ", " + change;
    if (block == null) {
      Statements.execute(
          connection,
          "INSERT INTO block(segment, number, change, instances) VALUES(" + values + ", 0)");
      return;
    }
    Bounds bounds = block.bounds();
    Sql sql =
        new Sql()
            .add("INSERT INTO block(segment, number, change, " + CONTENT + ") VALUES(" + values);
    for (Object value :
        List.of(
            bounds.instances(),
            bounds.firstEnd(),
            bounds.firstRootEnd(),
            bounds.lastEnd(),
            bounds.lowKey(),
            bounds.highKey(),
            block.bytes(),
            block.summary(),
            block.textFilter())) sql.add(", ").bind(value);
    Statements.update(connection, sql.add(")"));
    long id = Statements.number(connection, "SELECT last_insert_rowid()");
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO block_part VALUES(?, ?, ?)")) {
      for (var part : block.parts().entrySet()) {
        insert.setLong(1, id);
        insert.setString(2, part.getKey());
        insert.setBytes(3, part.getValue());
        insert.executeUpdate();
      }
    }
  }

  /// Deletes the blocks that meet an SQL condition.
  void delete(String condition) throws SQLException {
    Statements.execute(
        connection,
        "DELETE FROM block_part WHERE block IN (SELECT id FROM block WHERE " + condition + ")");
    Statements.execute(connection, "DELETE FROM block WHERE " + condition);
  }

  /// The numbers of a segment's blocks that the live file replaces or hides.
  Set<Long> replacedIn(Segment segment) throws SQLException {
    return new HashSet<>(
        Statements.numbers(
            connection, "SELECT number FROM block WHERE segment = " + segment.number()));
  }

  /// Gives a segment the blocks that have none and that ended before its time.
  ///
  /// @return whether there are any
  public boolean assignTo(Segment segment) throws SQLException {
    Statements.execute(
        connection,
        ("UPDATE block SET segment = %d, number = n.number FROM (SELECT id, row_number() OVER (ORDER BY lastEnd, lowKey) AS number"
                + " FROM block WHERE segment = 0 AND lastEnd < %d) n WHERE n.id = block.id")
            .formatted(segment.number(), segment.beforeMs()));
    return !replacedIn(segment).isEmpty();
  }

  /// Deletes the blocks that a segment's new file contains.
  ///
  /// @param from the segment as it was when the build started
  /// @return the numbers of the blocks that have changed since then
  public Set<Long> moveInto(Segment from) throws SQLException {
    delete("segment = " + from.number() + " AND change < " + from.nextHidden());
    return replacedIn(from);
  }

  /// Detaches the blocks of a segment that no longer exists. They go into a later one.
  public void release(Segment segment) throws SQLException {
    delete("instances = 0 AND segment = " + segment.number());
    Statements.execute(
        connection,
        "UPDATE block SET segment = 0, number = 0, change = 0 WHERE segment = " + segment.number());
  }

  /// The time before which the oldest blocks without a segment reach a size.
  ///
  /// @return epoch milliseconds, 0 if all of them together are smaller
  public long cutAt(long bytes) throws SQLException {
    return Statements.number(
        connection,
        "SELECT lastEnd + 1 FROM (SELECT lastEnd, sum(bytes) OVER (ORDER BY lastEnd) AS bytes FROM block WHERE segment = 0)"
            + " WHERE bytes >= "
            + bytes
            + " ORDER BY lastEnd LIMIT 1");
  }
}
