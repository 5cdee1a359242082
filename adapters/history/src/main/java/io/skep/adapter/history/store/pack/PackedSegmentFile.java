package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.segment.Segment;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Fills the file of a packed segment with the blocks of its former file and of the live file. The
/// blocks are copied as they are.
///
/// @param summary `null` if there are too many groups for a search to read them each time
/// @param instances the number of process instances in each block, by the block's number
/// @param firstEnd the earliest end of an instance, in epoch milliseconds
@SuppressWarnings("ArrayRecordComponent") // Files are not compared.
public record PackedSegmentFile(
    byte @Nullable [] summary, Map<Long, Long> instances, long firstEnd, long lastEnd) {
  private static final int MOST_GROUPS = 2_000;

  /// Copies the blocks of the segment into a new file.
  ///
  /// @param connection to the new file, with the live file attached as `live`, and the former file
  ///   as `source` if the segment has one
  public static PackedSegmentFile write(Connection connection, Segment segment)
      throws SQLException {
    String replacing =
        "SELECT number, 0, id, instances FROM live.block WHERE segment = " + segment.number();
    String kept =
        " UNION ALL SELECT id, 1, id, instances FROM source.block WHERE id NOT IN (SELECT number FROM live.block WHERE segment = "
            + segment.number()
            + ")";
    Statements.inTransaction(
        connection,
        () -> {
          try (Statement statement = connection.createStatement()) {
            BlockTable.createTables(statement);
            for (String index : BlockTable.INDEXES) statement.execute("CREATE INDEX " + index);
          }
          var copies = new ArrayList<String>();
          var parts = new ArrayList<String>();
          Statements.query(
              connection,
              replacing + (segment.isWritten() ? kept : "") + " ORDER BY 1",
              row -> {
                if (row.getLong(4) == 0) return;
                String from = row.getLong(2) == 0 ? "live" : "source";
                copies.add(
                    "INSERT INTO main.block(id, %1$s) SELECT %2$d, %1$s FROM %3$s.block WHERE id = %4$d"
                        .formatted(BlockTable.CONTENT, row.getLong(1), from, row.getLong(3)));
                parts.add(
                    "INSERT INTO main.block_part SELECT %d, name, data FROM %s.block_part WHERE block = %d ORDER BY name"
                        .formatted(row.getLong(1), from, row.getLong(3)));
              });
          // A search reads the summaries of all blocks, so they lie together.
          for (String sql : copies) Statements.execute(connection, sql);
          for (String sql : parts) Statements.execute(connection, sql);
        });
    return describe(new BlockTable(connection), segment);
  }

  private static PackedSegmentFile describe(BlockTable file, Segment segment) throws SQLException {
    var summary = new Summary.Builder();
    var instances = new HashMap<Long, Long>();
    var ends = new LongSummaryStatistics();
    file.read(
        segment.number(),
        Blocks.Selection.ALL,
        true,
        blocks -> {
          for (Block block : blocks) {
            if (summary.size() <= MOST_GROUPS) summary.add(block.summary());
            instances.put(block.position().number(), block.bounds().instances());
            ends.accept(block.bounds().firstEnd());
            ends.accept(block.bounds().lastEnd());
          }
        });
    return new PackedSegmentFile(
        summary.size() > MOST_GROUPS ? null : summary.toBytes(),
        instances,
        ends.getMin(),
        ends.getMax());
  }

  /// The number of instances in all blocks but the given ones.
  public long instancesWithout(Set<Long> numbers) {
    return instances.entrySet().stream()
        .filter(each -> !numbers.contains(each.getKey()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }
}
