package io.skep.adapter.history.store.sum;

import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.JOB;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.domain.Seeds;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Items that are counted from memory give the sums that SQLite computes from the tables.
@Tag("slow")
class NewItemSumsTest {
  private static final int LARGE = 2 * NewItemSums.MIN_ITEMS;

  /// A large batch has several blocks.
  private static final long KEY_STEP = 200;

  private static final Table INSTANCES = Table.of(PROCESS_INSTANCE);

  @TempDir private Path directory;
  private Connection connection;
  private BatchWriter writer;
  private long lastKey;

  @BeforeEach
  void open() throws Exception {
    connection = new Database(directory.resolve("1.db")).openForWriting();
    Schema.prepare(connection);
    writer = new BatchWriter(connection);
    connection.setAutoCommit(false);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @Test
  void shouldCountAsTheTablesDo() {
    Seeds.of(
        2,
        random -> {
          try {
            // when: small batches leave uncounted items between the large ones
            for (int size : new int[] {10, LARGE, LARGE, 10, LARGE})
              writer.write(batch(size, true, random));

            // then
            assertEquals(lastKey + 1, SumTable.ELEMENTS.summedUpTo(connection));
            assertEquals(lastKey + 2, SumTable.JOBS.summedUpTo(connection));
            assertAsRecounted();
          } catch (SQLException e) {
            throw new AssertionError(e);
          }
        });
  }

  @Test
  void shouldLeaveRunningItemsForLater() throws SQLException {
    // when
    writer.write(batch(LARGE, false, null));

    // then
    for (SumTable table : SumTable.ALL) assertEquals(-1, table.summedUpTo(connection));
  }

  @Test
  void shouldLeaveItemsForLaterThatAllDiffer() throws SQLException {
    // given
    Batch batch = batch(LARGE, true, null);
    for (Row job : batch.part(JOB).rows) job.set(JobFields.TYPE, "type" + job.id());

    // when
    writer.write(batch);

    // then
    assertEquals(-1, SumTable.JOBS.summedUpTo(connection));
    assertEquals(List.of(), sums(SumTable.JOBS));
  }

  @Test
  void shouldMoveCountedItemsThatChangeLater() throws SQLException {
    // given
    writer.write(batch(LARGE, true, null));

    // when: the next large batch also changes the last instance and its job
    long changed = lastKey;
    Batch batch = batch(LARGE, true, null);
    batch.change(PROCESS_INSTANCE, changed).set(INSTANCES.column(ProcessInstanceFields.STATE), 2);
    batch.change(JOB, changed + 2).set(JobFields.WORKER, "other");
    writer.write(batch);

    // then
    assertEquals(1, items("job_sum WHERE worker = 'other'"));
    assertEquals(1, items("element_instance_sum WHERE ownerState = 2"));
    for (SumTable table : SumTable.ALL) assertEquals(2 * LARGE, items(table.name()));
  }

  /// Instances with an element and a job each.
  ///
  /// @param random makes some rows differ; `null` if none should
  private Batch batch(int instances, boolean areEnded, SplittableRandom random) {
    var batch = new Batch();
    for (int i = 0; i < instances; i++) {
      long key = lastKey += KEY_STEP;
      Row instance = batch.begin(PROCESS_INSTANCE, key).setPlace(0);
      instance.set(INSTANCES.column(ProcessInstanceFields.STATE), areEnded ? 1 : 0);
      Row element = batch.begin(ELEMENT_INSTANCE, key + 1).setPlace(1);
      element.set(ElementInstanceFields.PROCESS_INSTANCE_KEY, key);
      Row job = batch.begin(JOB, key + 2).setPlace(1).set(JobFields.TYPE, "pay");
      if (areEnded) {
        instance.set(ProcessInstanceFields.END_DATE, key);
        job.set(JobFields.END_TIME, random == null ? key : random.nextLong(1, 1_000_000));
      }
      // A fixed share, so that the groups stay few enough.
      if (random == null || i % 8 != 0) continue;
      vary(job, SumTable.JOBS, random);
      switch (random.nextInt(5)) {
        case 0 -> vary(element, SumTable.ELEMENTS, random);
        case 1 -> instance.setPlace(2);
        case 2 -> instance.clear(ProcessInstanceFields.STATE);
        case 3 -> element.clear(ElementInstanceFields.PROCESS_INSTANCE_KEY);
        // An instance of this or an earlier batch, or none.
        default ->
            element.set(
                ElementInstanceFields.PROCESS_INSTANCE_KEY, random.nextLong(key) / 100 * 100);
      }
    }
    return batch;
  }

  private static void vary(Row row, SumTable sums, SplittableRandom random) {
    var fields = new ArrayList<Field>(sums.shared());
    fields.addAll(sums.optional());
    fields.addAll(sums.times());
    Field field = fields.get(random.nextInt(fields.size()));
    int column = Table.of(sums.entity()).column(field);
    if (random.nextInt(8) == 0) row.setPlace(3);
    else if (random.nextInt(4) == 0) row.clear(column);
    else if (field.type() == FieldType.TEXT) row.set(column, random.nextBoolean() ? "" : "a");
    else row.set(column, random.nextInt(2));
  }

  private void assertAsRecounted() throws SQLException {
    List<String> jobs = sums(SumTable.JOBS);
    List<String> elements = sums(SumTable.ELEMENTS);
    try (Statement statement = connection.createStatement()) {
      ItemSums.clear(statement);
    }
    assertFalse(new ItemSums(connection).advance(0, Integer.MAX_VALUE));
    assertEquals(sums(SumTable.JOBS), jobs);
    assertEquals(sums(SumTable.ELEMENTS), elements);
  }

  private List<String> sums(SumTable table) throws SQLException {
    var rows = new ArrayList<String>();
    Statements.query(
        connection,
        "SELECT * FROM " + table.name() + " ORDER BY block, shape",
        row -> {
          var values = new ArrayList<Object>();
          for (int i = 1; i <= row.getMetaData().getColumnCount(); i++)
            values.add(row.getObject(i));
          rows.add(values.toString());
        });
    return rows;
  }

  private long items(String from) throws SQLException {
    return Statements.number(connection, "SELECT total(items) FROM " + from);
  }
}
