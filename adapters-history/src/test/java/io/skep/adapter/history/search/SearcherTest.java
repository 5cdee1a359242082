package io.skep.adapter.history.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Schema;
import io.skep.adapter.history.store.Table;
import io.skep.domain.Seeds;
import io.skep.domain.search.Condition;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.port.out.MemoryHistory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random searches find what [MemoryHistory] finds. `-Dseed=` repeats a run that failed.
class SearcherTest {
  private static final List<Entity> ENTITIES =
      Arrays.stream(Entity.values()).filter(entity -> !Table.of(entity).isView()).toList();
  private static final int SEEDS = Integer.getInteger("seeds", 10);
  private static final int SEARCHES = 60;
  private static final int PLACES = 5;

  /// Where one of the searchers stops counting, from where on it looks in another way.
  private static final int FEW = 3;

  @TempDir private Path directory;
  private int files;

  @Test
  void shouldFindWhatFulfilsTheCondition() {
    Seeds.of(SEEDS, this::run);
  }

  private void run(SplittableRandom random) {
    var database = new Database(directory.resolve(++files + ".db"));
    try (Connection connection = database.openForWriting();
        Connection reading = database.openForReading()) {
      Schema.prepare(connection);
      run(new RandomSearch(random), connection, reading);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static void run(RandomSearch draw, Connection connection, Connection reading)
      throws Exception {
    // given
    connection.setAutoCommit(false);
    addPlaces(draw, connection);
    var batch = new Batch();
    for (Entity entity : ENTITIES)
      for (int id = 1; id < 25; id++) fill(batch.begin(entity, id), entity, draw);
    new BatchWriter(connection).write(batch);
    connection.setAutoCommit(true);
    var searcher = new Searcher(connection);
    var hasty = new Searcher(reading, FEW);
    var model = new MemoryHistory();
    Map<Entity, List<Hit>> all = new EnumMap<>(Entity.class);
    for (Entity entity : ENTITIES) {
      var everything = new Search(entity, Condition.ALWAYS, List.of(), Page.first(100), true);
      all.put(entity, searcher.search(everything).hits());
      assertEquals(24, all.get(entity).size());
      for (Hit hit : all.get(entity)) model.put(1, entity, hit.id(), byName(entity, hit));
    }

    for (int i = 0; i < SEARCHES; i++) {
      // when
      Entity entity = ENTITIES.get(draw.random().nextInt(ENTITIES.size()));
      Search search = draw.search(entity, all.get(entity));
      Tally tally = draw.tally(entity);

      // then
      var expected = model.search(1, 0, search).toCompletableFuture().join();
      assertEquals(expected, searcher.search(search), search::toString);
      var counted =
          new Hits(expected.hits(), Math.min(expected.total(), FEW), expected.total() > FEW);
      assertEquals(counted, hasty.search(search), search::toString);
      var groups = model.count(1, 0, tally).toCompletableFuture().join();
      assertEquals(new HashSet<>(groups), new HashSet<>(searcher.count(tally)), tally::toString);
    }
  }

  private static Map<String, Object> byName(Entity entity, Hit hit) {
    var values = new HashMap<String, Object>();
    for (Field field : entity.fields()) values.put(field.name(), hit.value(field));
    return values;
  }

  private static void addPlaces(RandomSearch draw, Connection connection) throws Exception {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO place VALUES(?,?,?,?,?,?,?,?,?,?)")) {
      for (int place = 0; place < PLACES; place++) {
        insert.setInt(1, place);
        for (int column = 2; column < 10; column++) insert.setString(column, draw.text());
        insert.setInt(2, draw.random().nextInt(4));
        insert.setInt(5, draw.random().nextInt(4));
        insert.setInt(10, draw.random().nextInt(4));
        insert.executeUpdate();
      }
    }
  }

  /// Leaves some columns empty, but not the times at which things begin.
  private static void fill(Row row, Entity entity, RandomSearch draw) {
    SplittableRandom random = draw.random();
    for (Field field : entity.fields()) {
      boolean isStart =
          entity != Entity.BATCH_OPERATION
              && field.name().matches("(start|creation|evaluation)(Date|Time)");
      if (!Table.of(entity).hasColumn(field.name())) continue;
      if (!isStart && random.nextInt(4) == 0) continue;
      int column = Table.of(entity).column(field.name());
      switch (field.type()) {
        case TEXT, JSON -> row.set(column, draw.text());
        case TEXTS -> row.set(column, random.nextBoolean() ? "[\"a\"]" : "[\"ab\",\"ä\"]");
        case CHOICE -> row.set(column, random.nextInt(field.choices().size()));
        case KEY, INTEGER, DATE -> row.set(column, random.nextInt(8));
        case BOOLEAN -> row.set(column, random.nextBoolean());
      }
    }
    if (Table.of(entity).hasColumn(Table.PLACE))
      row.set(Table.of(entity).column(Table.PLACE), random.nextInt(PLACES));
  }
}
