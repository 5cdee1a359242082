package io.skep.adapter.history.search;

import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.INCIDENT;
import static io.skep.domain.view.Entity.JOB;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Retention;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.RunningItems;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.sum.ItemSums;
import io.skep.adapter.history.store.sum.SumTable;
import io.skep.domain.Seeds;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After random changes, the sums give the same results as a scan. `-Dseed=` repeats a failed run.
@Tag("slow")
class SummedItemsTest {
  private static final int SEEDS = Integer.getInteger("seeds", 2);
  private static final int ROUNDS = 16;
  private static final int QUERIES = 10;
  private static final int ITEMS = 120;
  private static final int INSTANCES = 12;

  /// Between the keys of items, so that a block has about eight.
  private static final long KEY_STEP = 4_000;

  private static final List<String> TEXTS = List.of("", "a", "a\0", "1");

  @TempDir private Path directory;
  private int files;
  private SplittableRandom random;
  private RandomSearch draw;
  private Connection connection;

  @Test
  void shouldAnswerAsAScanDoes() {
    Seeds.of(SEEDS, this::run);
  }

  private void run(SplittableRandom seeded) {
    random = seeded;
    draw = new RandomSearch(random);
    try (Connection opened = new Database(directory.resolve(++files + ".db")).openForWriting()) {
      connection = opened;
      Schema.prepare(connection);
      new RandomFiles(draw).fill(connection, List.of());
      var searcher = new Searcher(connection, 5);
      connection.setAutoCommit(false);
      write(4 * ITEMS);
      for (int round = 0; round < ROUNDS; round++) {
        change();
        for (int i = 0; i < QUERIES; i++) compare(searcher);
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private void change() throws SQLException {
    new ItemSums(connection).advance(random.nextInt(10), 1 + random.nextInt(ITEMS));
    connection.commit();
    write(40);
    var batch = new Batch();
    switch (random.nextInt(16)) {
      case 0, 1, 2 -> batch.delete(Removal.Kind.PROCESS_INSTANCE, key(PROCESS_INSTANCE));
      case 3, 4 -> {
        var cut = new Expiry.Cut(1 + random.nextInt(30), List.of());
        Expiry.Cut none = Expiry.Cut.NONE;
        batch.expire(new Expiry(cut, none, none, random.nextBoolean(), 0, List.of(), List.of()));
      }
      case 5 -> RunningItems.remove(connection);
      case 6 -> {
        batch.purge();
        new BatchWriter(connection).write(batch);
        write(4 * ITEMS);
      }
      case 7 -> {
        // As a crash does.
        new ItemSums(connection).advance(0, ITEMS);
        connection.rollback();
      }
      case 8 -> {
        // An earlier release drops the indexes that it does not know, and ignores the sums.
        for (SumTable table : SumTable.ALL) {
          Statements.execute(connection, "DROP INDEX " + table.name() + "_empty");
          Statements.execute(connection, "UPDATE " + table.items() + " SET state = 1");
        }
        Schema.prepare(connection);
      }
      default -> {}
    }
    new Retention(connection, false).apply(batch);
    connection.commit();
  }

  /// Adds, replaces, changes and removes rows.
  private void write(int rows) throws SQLException {
    var batch = new Batch();
    for (int i = 0; i < rows; i++) {
      Entity entity =
          draw.oneOf(List.of(JOB, JOB, JOB, ELEMENT_INSTANCE, ELEMENT_INSTANCE, PROCESS_INSTANCE));
      if (random.nextInt(20) == 0) entity = INCIDENT;
      long key = key(entity);
      switch (random.nextInt(8)) {
        case 0 -> batch.remove(entity, key);
        case 1, 2, 3 -> fill(batch.change(entity, key), entity, 3);
        default -> fill(batch.begin(entity, key), entity, 8);
      }
    }
    new BatchWriter(connection).write(batch);
  }

  private long key(Entity entity) {
    return KEY_STEP * (1 + random.nextInt(entity == PROCESS_INSTANCE ? INSTANCES : ITEMS));
  }

  /// @param tenths of the columns are set
  private void fill(Row row, Entity entity, int tenths) {
    Table table = Table.of(entity);
    if (random.nextInt(10) < tenths) row.setPlace(random.nextInt(5));
    for (Field field : entity.fields()) {
      if (!table.hasColumn(field.name()) || random.nextInt(10) >= tenths) continue;
      int column = table.column(field);
      switch (field.type()) {
        case TEXT -> row.set(column, draw.oneOf(TEXTS));
        case CHOICE -> row.set(column, random.nextInt(Math.min(3, field.choices().size())));
        case BOOLEAN -> row.set(column, random.nextBoolean());
        // Times roughly rise with the keys, as real ones do.
        case DATE -> row.set(column, row.id() / KEY_STEP + random.nextInt(12));
        case KEY ->
            row.set(column, key(field.name().endsWith("essInstanceKey") ? PROCESS_INSTANCE : JOB));
        default -> {}
      }
      if (random.nextInt(10) == 0) row.clear(column);
    }
  }

  private void compare(Searcher searcher) throws SQLException {
    SumTable table = draw.oneOf(List.of(SumTable.JOBS, SumTable.JOBS, SumTable.ELEMENTS));
    Entity entity = table.entity();
    Condition condition = condition(table, 2);
    assertNotNull(SumCondition.of(entity, condition), condition::toString);
    ResultReader reader = searcher.reader();
    SearchSql scan = SearchSql.of(SqliteDialect.PLAIN, entity, condition);

    var by = new ArrayList<>(List.of(shared(table), shared(table)));
    if (table.hasOwner() && random.nextBoolean()) by.add(ElementInstanceFields.HAS_INCIDENT);
    var tally = new Tally(entity, condition, by, null);
    assertEquals(
        new HashSet<>(reader.groups(scan, tally)),
        new HashSet<>(searcher.count(tally)),
        tally::toString);
    if (entity != JOB) return;

    Field sorted = random.nextInt(4) == 0 ? JobFields.TYPE : draw.oneOf(table.times());
    var page = new Page(random.nextInt(6), random.nextInt(5) / 4, null, null);
    var search =
        new Search(JOB, condition, List.of(new Order(sorted, random.nextBoolean())), page, true);
    long total = reader.numbers(scan.total(6)).getFirst();
    assertEquals(reader.page(scan, search, total, 5), searcher.search(search), search::toString);
  }

  private Field shared(SumTable table) {
    if (random.nextInt(3) > 0) return draw.oneOf(table.shared());
    return table.entity().field(draw.oneOf(List.of("tenantId", "processDefinitionId")));
  }

  private Condition condition(SumTable table, int depth) {
    int kind = random.nextInt(depth == 0 ? 5 : 9);
    if (kind >= 5) {
      var parts = new ArrayList<Condition>();
      for (int left = random.nextInt(4); left > 0; left--) parts.add(condition(table, depth - 1));
      return kind < 7 ? new Condition.All(parts) : new Condition.Any(parts);
    }
    if (kind == 0) return comparison(shared(table));
    if (table.hasOwner())
      return new Condition.Related(
          PROCESS_INSTANCE,
          ProcessInstanceFields.PROCESS_INSTANCE_KEY,
          ElementInstanceFields.PROCESS_INSTANCE_KEY,
          comparison(
              random.nextBoolean()
                  ? ProcessInstanceFields.STATE
                  : ProcessInstanceFields.PROCESS_DEFINITION_KEY));
    if (kind == 1) {
      Field field = draw.oneOf(random.nextBoolean() ? table.optional() : table.times());
      return Condition.compare(field, Operator.EXISTS, random.nextBoolean());
    }
    if (kind == 2) {
      var incident =
          new Condition.Related(
              INCIDENT,
              IncidentFields.JOB_KEY,
              JobFields.JOB_KEY,
              comparison(IncidentFields.STATE));
      return random.nextBoolean() ? incident : new Condition.Unrelated(incident);
    }
    Operator order =
        draw.oneOf(
            List.of(
                Operator.LESS,
                Operator.LESS_OR_EQUAL,
                Operator.GREATER,
                Operator.GREATER_OR_EQUAL));
    return Condition.compare(draw.oneOf(table.times()), order, (long) random.nextInt(ITEMS));
  }

  private Condition comparison(Field field) {
    Object value =
        switch (field.type()) {
          case CHOICE -> field.choices().get(random.nextInt(2));
          case BOOLEAN -> random.nextBoolean();
          case KEY -> (long) random.nextInt(4);
          default -> draw.oneOf(TEXTS);
        };
    Operator operator = draw.oneOf(List.of(Operator.IN, Operator.NOT_EQUAL, Operator.EXISTS));
    return Condition.compare(
        field, operator, operator == Operator.EXISTS ? (Object) random.nextBoolean() : value);
  }
}
