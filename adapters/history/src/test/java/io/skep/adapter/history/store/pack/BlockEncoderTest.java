package io.skep.adapter.history.store.pack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.search.RandomSearch;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.Seeds;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Any rows come back from a block as they went in, and its summary and filters cover them.
class BlockEncoderTest {
  @TempDir private Path directory;

  @Test
  void shouldRestoreRandomRows() throws Exception {
    try (Connection connection = new Database(directory.resolve("1.db")).openForWriting();
        Statement statement = connection.createStatement()) {
      BlockTable.createTables(statement);
      var table = new BlockTable(connection);
      Seeds.of(
          30,
          random -> {
            // given
            List<Row> rows = rows(new RandomSearch(random));
            var encoder = new BlockEncoder();
            rows.forEach(encoder::add);

            // when
            BlockTable.clear(statement);
            table.add(List.of(encoder.encode()));

            // then
            var blocks = new ArrayList<Block>();
            table.read(
                0,
                Blocks.Selection.ofKeys(Long.MIN_VALUE, Long.MAX_VALUE, true),
                true,
                blocks::addAll);
            Block block = blocks.getFirst();
            assertEquals(
                rows.stream().map(BlockEncoderTest::cells).toList(),
                block.open().rows().stream().map(BlockEncoderTest::cells).toList());
            for (Row row : rows) assertCovered(row, block);
            assertEquals(
                rows.size(),
                Layout.TABLES.stream()
                    .flatMap(each -> block.summary().groups(each.entity()).stream())
                    .mapToLong(Group::count)
                    .sum());
          });
    }
  }

  private static List<Row> rows(RandomSearch draw) {
    SplittableRandom random = draw.random();
    var rows = new ArrayList<Row>();
    int instances = 1 + random.nextInt(5);
    for (Table table : Layout.TABLES) {
      int owner = table.instanceColumn();
      for (int i = owner < 0 ? instances : random.nextInt(12); i > 0; i--) {
        Row row = Row.of(table, owner < 0 ? i : number(random));
        for (int column = 0; column < table.columns().size(); column++) {
          if (random.nextInt(3) == 0) continue;
          if (table.columns().get(column).isText())
            row.set(column, draw.text().repeat(random.nextBoolean() ? 1 : 100));
          else row.set(column, number(random));
        }
        rows.add(owner < 0 ? row : row.set(owner, 1 + random.nextInt(instances)));
      }
    }
    return rows;
  }

  private static long number(SplittableRandom random) {
    return switch (random.nextInt(6)) {
      case 0 -> random.nextLong();
      case 1 -> random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE;
      default -> random.nextInt(-1, 3);
    };
  }

  private static List<Object> cells(Row row) {
    var cells = new ArrayList<Object>(List.of(row.table(), row.id(), row.present()));
    for (int column = 0; column < row.table().columns().size(); column++)
      cells.add(row.number(column) + row.text(column));
    return cells;
  }

  private static void assertCovered(Row row, Block block) {
    Layout layout = Layout.of(row.table());
    assertTrue(block.mayHaveKey(row.id()));
    var groups = new ArrayList<>(block.summary().groups(row.table().entity()));
    for (int i = 0; i < row.table().columns().size(); i++) {
      int column = i;
      groups.removeIf(group -> group.has(column) != row.has(column));
      if (!row.has(column)) continue;
      if (row.text(column) != null) {
        assertTrue(block.mayHaveText(ValueFilter.hash(row.text(column))));
        groups.removeIf(
            group -> group.text(column) != null && !group.text(column).equals(row.text(column)));
      } else {
        assertTrue((layout.keys & (1L << column)) == 0 || block.mayHaveKey(row.number(column)));
        groups.removeIf(
            group ->
                row.number(column) < group.lowest(column)
                    || row.number(column) > group.highest(column));
      }
    }
    assertTrue(
        groups.stream()
            .anyMatch(
                group ->
                    group.lowest(Group.ID) <= row.id() && row.id() <= group.highest(Group.ID)));
  }
}
