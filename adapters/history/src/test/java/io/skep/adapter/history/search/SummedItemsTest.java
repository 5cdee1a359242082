package io.skep.adapter.history.search;

import static io.skep.domain.view.Entity.ELEMENT_INSTANCE;
import static io.skep.domain.view.Entity.INCIDENT;
import static io.skep.domain.view.Entity.JOB;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.StoreFixture;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.adapter.history.store.rows.EarlierRelease;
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

/// After random changes, the summaries of runs give the same results as SQL on rows. `-Dseed=`
/// repeats a failed run.
@Tag("slow")
class SummedItemsTest {
  private static final int SEEDS = Integer.getInteger("seeds", 2);
  private static final int ROUNDS = 16;
  private static final int QUERIES = 10;
  private static final int ITEMS = 120;
  private static final int INSTANCES = 12;

  private static final long KEY_STEP = 4_000;

  private static final List<String> TEXTS = List.of("", "a", "a\0", "1");

  private static final SumTable JOBS =
      new SumTable(
          JOB,
          List.of(
              JobFields.TYPE,
              JobFields.WORKER,
              JobFields.STATE,
              JobFields.KIND,
              JobFields.HAS_FAILED_WITH_RETRIES_LEFT,
              JobFields.IS_RELEASED,
              JobFields.IS_LEASED),
          List.of(JobFields.ERROR_CODE, JobFields.ERROR_MESSAGE),
          List.of(
              JobFields.CREATION_TIME,
              JobFields.LAST_UPDATE_TIME,
              JobFields.END_TIME,
              JobFields.DEADLINE,
              JobFields.FAILURE_TIME));
  private static final SumTable ELEMENTS =
      new SumTable(ELEMENT_INSTANCE, List.of(ElementInstanceFields.STATE), List.of(), List.of());

  /// The fields that statistics use.
  private record SumTable(
      Entity entity, List<Field> shared, List<Field> optional, List<Field> times) {
    boolean hasOwner() {
      return entity == ELEMENT_INSTANCE;
    }
  }

  @TempDir private Path directory;
  private int files;
  private SplittableRandom random;
  private RandomSearch draw;
  private StoreFixture store;

  @Test
  void shouldAnswerAsAScanDoes() {
    Seeds.of(SEEDS, this::run);
  }

  private void run(SplittableRandom seeded) throws Exception {
    random = seeded;
    draw = new RandomSearch(random);
    try (var opened = new StoreFixture(directory.resolve(++files + ".db"))) {
      store = opened;
      new RandomFiles(draw).fill(store, List.of());
      var searcher = new Searcher(store.reader(), store.database);
      write(4 * ITEMS);
      for (int round = 0; round < ROUNDS; round++) {
        change();
        try (Connection rows =
            EarlierRelease.copy(store.database, directory.resolve(++files + ".db"))
                .openForReading()) {
          var oracle = new RowOracle(rows);
          for (int i = 0; i < QUERIES; i++) compare(oracle, searcher);
        }
      }
    }
  }

  private void change() throws SQLException {
    write(20);
    write(20);
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> store.batch.delete(Removal.Kind.PROCESS_INSTANCE, key(PROCESS_INSTANCE));
      case 3, 4 -> {
        var cut = new Expiry.Cut(1 + random.nextInt(30), List.of());
        Expiry.Cut none = Expiry.Cut.NONE;
        store.batch.expire(
            new Expiry(cut, none, none, random.nextBoolean(), 0, List.of(), List.of()));
      }
      case 5 -> store.removeRunningItems();
      case 6 -> {
        store.batch.purge();
        write(4 * ITEMS);
      }
      // As a crash does.
      case 7 -> store.restart();
      default -> {}
    }
    store.write();
  }

  /// Adds, replaces, changes and removes rows.
  private void write(int rows) throws SQLException {
    Batch batch = store.batch;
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
    store.store(random);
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
    relate(row, entity);
  }

  /// As in the engine, an incident is in the instance of its job and its element, a called instance
  /// names its root, and an instance has a state.
  private void relate(Row row, Entity entity) {
    long key = entity == INCIDENT ? key(JOB) : row.id();
    long instance = KEY_STEP * (1 + key / KEY_STEP % INSTANCES);
    if (entity == INCIDENT)
      row.set(IncidentFields.JOB_KEY, key).set(IncidentFields.ELEMENT_INSTANCE_KEY, key);
    if (entity != PROCESS_INSTANCE) {
      row.set(row.table().instanceColumn(), instance);
      return;
    }
    row.setPlace(1 + random.nextInt(4)).set(Layout.STATE, random.nextInt(3));
    row.clear(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY)
        .clear(ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY)
        .clear(Layout.ROOT);
    if (key > 3 * KEY_STEP || key == KEY_STEP) return;
    row.set(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY, key - KEY_STEP)
        .set(
            ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY,
            KEY_STEP * (INSTANCES + key / KEY_STEP - 2))
        .set(Layout.ROOT, KEY_STEP);
  }

  private void compare(RowOracle oracle, Searcher searcher) throws SQLException {
    SumTable table = draw.oneOf(List.of(JOBS, JOBS, ELEMENTS));
    Entity entity = table.entity();
    Condition condition = condition(table, 2);
    var by = new ArrayList<>(List.of(shared(table), shared(table)));
    if (table.hasOwner() && random.nextBoolean()) by.add(ElementInstanceFields.HAS_INCIDENT);
    var tally = new Tally(entity, condition, by, null);
    assertEquals(
        new HashSet<>(oracle.count(tally)), new HashSet<>(searcher.count(tally)), tally::toString);
    if (entity != JOB) return;

    Field sorted = random.nextInt(4) == 0 ? JobFields.TYPE : draw.oneOf(table.times());
    var page = new Page(random.nextInt(6), random.nextInt(5) / 4, null, null);
    var search =
        new Search(JOB, condition, List.of(new Order(sorted, random.nextBoolean())), page, true);
    assertEquals(oracle.search(search), searcher.search(search), search::toString);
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
