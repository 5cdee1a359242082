package io.skep.adapter.history.store.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.StoreFixture;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.search.RandomFiles;
import io.skep.adapter.history.search.RandomSearch;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.FileSpace;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.OpenItems;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.pack.Group;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.adapter.history.store.segment.SegmentLoss;
import io.skep.adapter.history.store.segment.SegmentWriter;
import io.skep.domain.Seeds;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.harness.Await;
import io.skep.harness.FileText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// After any changes, merges and restarts, the runs have the last version of each item, and nothing
/// else. `-Dseed=` repeats a run that failed.
class RunStoreTest {
  private static final List<Table> TABLES =
      Stream.of(Entity.JOB, Entity.VARIABLE, Entity.AUDIT_LOG).map(Table::of).toList();
  private static final int INSTANCES = 20;

  @TempDir private Path directory;

  private static List<Object> cells(Item item) {
    var cells = new ArrayList<Object>(List.of(item.table(), item.id(), item.present()));
    for (int column = 0; column < item.table().columns().size(); column++)
      cells.add(
          item.table().columns().get(column).isText() ? item.text(column) : item.number(column));
    return cells;
  }

  private static long number(SplittableRandom random) {
    return switch (random.nextInt(8)) {
      case 0 -> random.nextLong() >> random.nextInt(64);
      case 1 -> random.nextBoolean() ? Long.MIN_VALUE : Long.MAX_VALUE;
      default -> random.nextInt(-1, 3);
    };
  }

  private static Row change(Table table, long id, RandomSearch draw) {
    SplittableRandom random = draw.random();
    Row row = Row.of(table, id);
    for (int column = 0; column < table.columns().size(); column++) {
      if (random.nextInt(3) > 0) continue;
      if (random.nextInt(5) == 0) row.clear(column);
      else if (table.columns().get(column).isText())
        row.set(column, draw.text().repeat(random.nextInt(10) > 0 ? 1 : 600));
      else row.set(column, number(random));
    }
    return row.set(table.instanceColumn(), 1 + Math.floorMod(id, INSTANCES));
  }

  @Test
  void shouldHaveTheLastVersionOfEachItem() {
    Seeds.of(
        Integer.getInteger("seeds", 3),
        random -> {
          var draw = new RandomSearch(random);
          var expected = new HashMap<List<Object>, Row>();
          try (var store =
              new StoreFixture(Files.createTempDirectory(directory, "run").resolve("1.db"))) {
            for (int round = 0; round < 60; round++) {
              // when
              for (int left = random.nextInt(round % 20 == 0 ? 9_000 : 300); left >= 0; left--) {
                Table table = draw.oneOf(TABLES);
                long id = random.nextInt(20) == 0 ? random.nextLong() : random.nextInt(5_000);
                apply(change(table, id, draw), random.nextInt(8), store.batch, expected);
              }
              store.store(random);

              // then
              if (round % 10 == 9) assertHas(expected, store.contents().open());
            }
            store.settle();
            store.restart();
            assertHas(expected, store.contents().open());
            assertTrue(store.database.segments().names().size() < 15, "the runs are merged");
          }
        });
  }

  private static void apply(Row change, int kind, Batch batch, Map<List<Object>, Row> expected) {
    Entity entity = change.table().entity();
    List<Object> key = List.of(entity, change.id());
    // The indexer changes an item at most before it begins it again, and never afterwards.
    if (batch.get(entity, change.id()) != null) return;
    if (kind == 0) {
      batch.remove(entity, change.id());
      expected.remove(key);
    } else if (kind < 4) {
      batch.change(entity, change.id()).apply(change);
      expected.computeIfPresent(key, (_, row) -> row.apply(change));
    } else {
      batch.begin(entity, change.id()).apply(change);
      expected.put(key, change);
    }
  }

  private static void assertHas(Map<List<Object>, Row> expected, OpenItems items) {
    var scanned = new ArrayList<Item>();
    var ofInstances = new ArrayList<Item>();
    for (Table table : TABLES) {
      for (LiveSlice slice : items.runs().slices(table.entity())) {
        List<Group> groups = slice.groups(table.entity());
        List<Item> live = slice.items(groups);
        assertEquals(live.size(), groups.stream().mapToLong(Group::count).sum());
        scanned.addAll(live);
      }
      for (int key = 1; key <= INSTANCES; key++)
        items.ofInstance(table.entity(), key, ofInstances::add);
    }
    Set<List<Object>> wanted =
        expected.values().stream().map(RunStoreTest::cells).collect(Collectors.toSet());
    for (List<Item> found : List.of(scanned, ofInstances)) {
      assertEquals(wanted.size(), found.size());
      assertTrue(found.stream().map(RunStoreTest::cells).allMatch(wanted::contains));
    }
    for (Row row : expected.values())
      assertEquals(cells(row), cells(items.find(row.table().entity(), row.id())));
  }

  private static void addVariables(StoreFixture store, long from, long to) throws SQLException {
    for (long key = from; key < to; key++)
      store
          .batch
          .begin(Entity.VARIABLE, key)
          .set(VariableFields.VALUE, "value-" + key + "-" + "x".repeat(key == from ? 600 : 0))
          .set(VariableFields.PROCESS_INSTANCE_KEY, key);
    store.write();
  }

  @Test
  void shouldEraseWhatIsDeletedWhileAMergeCopiesIt() throws Exception {
    try (var store = new StoreFixture(directory.resolve("1.db"))) {
      // given a merge that has started, and whose result is not taken before the next step
      for (int run = 0; run < 6; run++) addVariables(store, 10L * run + 1, 10L * run + 11);
      store.tidy();

      // when
      store.batch.delete(Removal.Kind.PROCESS_INSTANCE, 15);
      store.settle();

      // then
      SegmentFiles files = store.database.segments();
      assertEquals(1, files.names().size());
      String text = FileText.of(files.path(files.names().getFirst()));
      assertTrue(text.contains("value-16-"));
      assertFalse(text.contains("value-15-"));
    }
  }

  @Test
  void shouldTakeAMergeWhoseInputWasDroppedAfterItsEnd() throws Exception {
    var database = new Database(directory.resolve("1.db"));
    try (var store = new StoreFixture(database.file())) {
      for (int key = 1; key <= 6; key++) addVariables(store, key, key + 1);
    }
    SegmentFiles files = database.segments();
    try (Connection connection = database.openForWriting();
        var cleaner = new SegmentWriter(database, connection, new FileSpace(connection))) {
      var store = new RunStore(connection, files, () -> {});
      var merges = new RunMerges(store, files);

      // given a merge that has ended, and an input that has then lost its last item
      var ended = new CountDownLatch(1);
      merges.start(false, ended::countDown);
      assertTrue(ended.await(1, TimeUnit.MINUTES));
      store.remove(store.items().find(Entity.VARIABLE, 3));
      Statements.inTransaction(connection, store::save);
      cleaner.step(true);

      // when
      merges.takeResult();
      Statements.inTransaction(connection, store::save);
      cleaner.filesChanged();
      Await.within(Duration.ofMinutes(1)).every(1).until("the deletion", () -> !cleaner.step(true));

      // then
      assertNull(store.items().find(Entity.VARIABLE, 3));
      assertEquals(5, store.all().getFirst().liveRows());
      assertEquals(1, files.names().size());
    } finally {
      files.reset();
    }
  }

  @Test
  void shouldKeepTheRecordsOfDeadRowsSmall() throws Exception {
    try (var store = new StoreFixture(directory.resolve("1.db"))) {
      // given
      addVariables(store, 1, 40_001);
      Statements.execute(
          store.connection,
          "INSERT INTO run_dead(run, isBitmap, rows) VALUES(999, TRUE, zeroblob(300000))");
      store.batch.remove(Entity.VARIABLE, 7);
      store.write();
      store.restart();

      // when
      store.batch.remove(Entity.VARIABLE, 30_000);
      store.write();
      store.restart();

      // then
      assertTrue(
          Statements.number(store.connection, "SELECT sum(length(rows)) FROM run_dead") < 5_000);
      assertEquals(
          39_998,
          new OpenSearch(store.connection, store.contents().open())
              .count(Entity.VARIABLE, Condition.ALWAYS));
      assertNull(store.contents().open().find(Entity.VARIABLE, 7));
    }
  }

  @Test
  void shouldNoticeAnyDamagedByte() throws Exception {
    // given
    var database = new Database(directory.resolve("1.db"));
    try (var store = new StoreFixture(database.file())) {
      addVariables(store, 1, 4);
    }
    Path file = database.segments().path(database.segments().names().getFirst());
    byte[] intact = Files.readAllBytes(file);

    for (int at = 0; at < intact.length; at++) {
      // when
      byte[] damaged = intact.clone();
      damaged[at] ^= 0x10;
      Files.write(file, damaged);

      // then
      try (Connection connection = database.openForReading()) {
        Search search =
            RandomFiles.all(Entity.VARIABLE).with(VariableFields.PROCESS_INSTANCE_KEY.equalTo(1L));
        assertThrows(
            SegmentLoss.class,
            () -> new Searcher(connection, database).search(search),
            "byte " + at);
      } finally {
        database.segments().reset();
      }
    }
  }
}
