package io.skep.adapter.history.search;

import static io.skep.domain.view.Entity.INCIDENT;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.Entity.VARIABLE;
import static io.skep.domain.view.ProcessInstanceFields.HAS_INCIDENT;
import static io.skep.domain.view.ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_DEFINITION_VERSION;
import static io.skep.domain.view.ProcessInstanceFields.PROCESS_INSTANCE_KEY;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;
import static io.skep.domain.view.ProcessInstanceFields.STATE;
import static io.skep.domain.view.ProcessInstanceFields.TENANT_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.StoreFixture;
import io.skep.adapter.history.retention.ExpiredRows;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Removal;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.pack.Layout;
import io.skep.domain.Seeds;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.ProcessInstanceState;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Summaries, and the plans that build on them, give what a look at each instance gives.
class InstanceSearchTest {
  private static final int SEEDS = Integer.getInteger("seeds", 3);
  private static final int PLACES = 8;
  private static final List<ProcessInstanceState> STATES = List.of(ProcessInstanceState.values());
  private static final List<Order> NEWEST = List.of(new Order(START_DATE, true));
  private static final List<Field> BY_ALL =
      List.of(PROCESS_DEFINITION_ID, PROCESS_DEFINITION_VERSION, TENANT_ID, STATE, HAS_INCIDENT);

  /// Of the instances that ended in the first two milliseconds.
  private static final Expiry EXPIRY =
      new Expiry(
          new Expiry.Cut(3, List.of()), Expiry.Cut.NONE, Expiry.Cut.NONE, true, 0, List.of());

  private final Map<Integer, Searcher> searchers = new HashMap<>();
  @TempDir private Path directory;

  private StoreFixture store;
  private Batch batch;

  /// Four processes, `p0` to `p3`, of two versions each; the last is of another tenant.
  @BeforeEach
  void open() throws SQLException, IOException {
    store = new StoreFixture(directory.resolve("1.db"));
    batch = store.batch;
    for (int place = 0; place < PLACES; place++)
      execute(
          "INSERT INTO place(id, processDefinitionId, processDefinitionVersion, tenantId) VALUES(%d, 'p%d', %d, 't%d')"
              .formatted(place, place / 2, 1 + place % 2, place / 6));
  }

  @AfterEach
  void close() throws SQLException {
    store.close();
  }

  private Searcher searcher(int mostCounted) throws SQLException {
    if (!searchers.containsKey(mostCounted))
      searchers.put(mostCounted, new Searcher(store.reader(), store.database, mostCounted));
    return searchers.get(mostCounted);
  }

  @Test
  @Tag("slow")
  void shouldKeepCountsThroughAllChanges() {
    forSeeds(
        draw -> {
          for (int round = 0; round < 25; round++) {
            // when
            change(draw, 40, 20);
            if (draw.random().nextInt(8) == 0) store.removeRunningItems();

            // then
            var searcher = searcher(1_000);
            SearchModel model = model(searcher);
            var all = new Tally(PROCESS_INSTANCE, Condition.ALWAYS, BY_ALL, null);
            model.check(all, searcher.count(all));
            var ended = Condition.compare(ProcessInstanceFields.END_DATE, Operator.EXISTS, true);
            assertEquals(
                model.search(newest(ended)).total(),
                new ExpiredRows(store.contents()).surplus(0, false));
            var some =
                new Tally(PROCESS_INSTANCE, ofGroups(draw), List.of(draw.oneOf(BY_ALL)), null);
            model.check(some, searcher.count(some));
            var byKey =
                new Search(PROCESS_INSTANCE, ofGroups(draw), List.of(), Page.first(40), false);
            assertEquals(model.search(byKey), searcher.search(byKey), byKey::toString);
          }
        });
  }

  @Test
  @Tag("slow")
  void shouldFindTheSameByEveryPlan() {
    forSeeds(
        draw -> {
          // given
          for (int round = 0; round < 3; round++) change(draw, 400, 300);
          SearchModel model = model(searcher(1_000));
          List<Hit> all = model.all(PROCESS_INSTANCE);

          for (int i = 0; i < 60; i++) {
            Search search = search(draw, all);
            Hits expected = model.search(search);
            for (int most : List.of(2, 20, 1_000)) {
              // when
              Hits found = searcher(most).search(search);

              // then
              long total = expected.total();
              assertEquals(
                  new Hits(expected.hits(), Math.min(total, most), total > most),
                  found,
                  () -> most + ": " + search);
            }
          }
        });
  }

  @Test
  void shouldFindAValueThatOnlyOldInstancesHave() throws SQLException {
    // given
    fill(1, 50, 0, "eu");
    fill(51, 2_000, 0, "us");

    // when
    Hits found = searcher(10).search(newest(with("region", "eu")));

    // then
    assertEquals(
        LongStream.rangeClosed(41, 50).boxed().toList().reversed(),
        found.hits().stream().map(Hit::id).toList());
    assertTrue(found.isTotalOpen());
  }

  private static Search newest(Condition condition) {
    return new Search(PROCESS_INSTANCE, condition, NEWEST, Page.first(10), false);
  }

  private void fill(long first, long last, int place, String region) throws SQLException {
    for (long key = first; key <= last; key++) {
      batch
          .begin(PROCESS_INSTANCE, key)
          .setPlace(place)
          .set(START_DATE, key)
          .set(STATE, ProcessInstanceState.ACTIVE);
      assign(key, key, "region", region);
    }
    store.show();
  }

  private void assign(long key, long instanceKey, String name, String value) {
    batch
        .begin(VARIABLE, key)
        .set(VariableFields.PROCESS_INSTANCE_KEY, instanceKey)
        .set(VariableFields.NAME, name)
        .set(VariableFields.VALUE, value);
  }

  /// Begins, replaces, ends, migrates and drops instances, in one transaction.
  private void change(RandomSearch draw, int keys, int changes) throws SQLException {
    SplittableRandom random = draw.random();
    if (random.nextInt(30) == 0) batch.purge();
    for (int i = 0; i < changes; i++) {
      long key = 1L + random.nextInt(keys);
      // Processes and values come and go with time.
      int place =
          random.nextInt(8) > 0 ? (int) (key * PLACES / (keys + 1)) : random.nextInt(PLACES);
      switch (random.nextInt(14)) {
        case 0 -> batch.change(PROCESS_INSTANCE, key).setPlace(place);
        case 1, 2 -> become(batch.change(PROCESS_INSTANCE, key), draw);
        case 3 -> batch.change(PROCESS_INSTANCE, key).setPlace(PLACES - 1L - place);
        case 4 -> batch.remove(PROCESS_INSTANCE, key);
        case 5 -> batch.delete(Removal.Kind.PROCESS_INSTANCE, key);
        case 6 ->
            batch
                .begin(INCIDENT, key)
                .set(IncidentFields.PROCESS_INSTANCE_KEY, key)
                .set(IncidentFields.STATE, draw.oneOf(List.of(IncidentState.values())));
        default -> {
          Row row = batch.begin(PROCESS_INSTANCE, key).setPlace(place);
          // Of eight instances, the first calls the second, which calls the third.
          if (key % 8 == 2 || key % 8 == 3)
            row.set(PARENT_PROCESS_INSTANCE_KEY, key - 1).set(Layout.ROOT, key / 8 * 8 + 1);
          become(
              row.setTime(START_DATE, random.nextInt(9) == 0 ? Row.UNKNOWN_TIME : key / 3), draw);
          assign(2 * key, key, "a", Integer.toString(place / 3));
          assign(2 * key + 1, key, draw.oneOf(List.of("a", "b")), "" + random.nextInt(3));
        }
      }
    }
    if (random.nextInt(3) == 0) batch.expire(EXPIRY);
    store.store(random);
  }

  private static void become(Row row, RandomSearch draw) {
    ProcessInstanceState state = draw.oneOf(STATES);
    long endMs = state.isRunning() ? Row.UNKNOWN_TIME : 1 + draw.random().nextInt(9);
    row.set(STATE, state).setTime(ProcessInstanceFields.END_DATE, endMs);
  }

  /// Reads the rows, past the counts and the plans.
  private static SearchModel model(Searcher searcher) throws SQLException {
    var model = new SearchModel();
    List<Long> keys = LongStream.range(0, 1_000).boxed().toList();
    for (Entity entity : List.of(PROCESS_INSTANCE, VARIABLE))
      searcher.each(entity, "id", keys, hit -> model.add(entity, List.of(hit)));
    return model;
  }

  private static Condition ofGroups(RandomSearch draw) {
    Condition process = PROCESS_DEFINITION_ID.equalTo("p" + draw.random().nextInt(5));
    Condition state = STATE.equalTo(draw.oneOf(STATES));
    return draw.oneOf(
        List.of(
            Condition.ALWAYS,
            process,
            state,
            Condition.all(process, state),
            new Condition.Any(List.of(process, state)),
            Condition.all(
                TENANT_ID.in(List.of("t0")), PROCESS_DEFINITION_ID.in(List.of("p0", "p3"))),
            Condition.compare(PROCESS_DEFINITION_VERSION, Operator.NOT_EQUAL, 1L)));
  }

  private static Condition.Related with(String name, String value) {
    return with(name, VariableFields.VALUE.equalTo(value));
  }

  private static Condition.Related with(String name, Condition value) {
    return new Condition.Related(
        VARIABLE,
        VariableFields.PROCESS_INSTANCE_KEY,
        PROCESS_INSTANCE_KEY,
        Condition.all(VariableFields.NAME.equalTo(name), value));
  }

  private static Search search(RandomSearch draw, List<Hit> all) {
    SplittableRandom random = draw.random();
    var conditions = new ArrayList<>(List.of(ofGroups(draw)));
    for (int left = random.nextInt(3); left > 0; left--) {
      String value = Integer.toString(random.nextInt(3));
      conditions.add(
          draw.oneOf(
              List.of(
                  with("a", value),
                  with("b", value),
                  with("a", VariableFields.VALUE.in(List.of(value, "1"))),
                  with("a", Condition.compare(VariableFields.VALUE, Operator.GREATER, value)),
                  new Condition.Unrelated(with("b", value)),
                  HAS_INCIDENT.equalTo(random.nextBoolean()),
                  PARENT_PROCESS_INSTANCE_KEY.exists(false))));
    }
    var orders = new ArrayList<Order>();
    for (int left = random.nextInt(3); left > 0; left--) {
      List<Field> fields = List.of(START_DATE, START_DATE, PROCESS_INSTANCE_KEY, STATE);
      orders.add(new Order(draw.oneOf(fields), random.nextBoolean()));
    }
    Cursor place = all.isEmpty() ? null : Cursor.of(draw.oneOf(all), orders);
    int limit = random.nextInt(12);
    var page =
        draw.oneOf(
            List.of(
                new Page(limit, random.nextInt(5), null, null),
                new Page(limit, 0, place, null),
                new Page(limit, 0, null, place)));
    return new Search(PROCESS_INSTANCE, new Condition.All(conditions), orders, page, false);
  }

  @FunctionalInterface
  private interface Run {
    void with(RandomSearch draw) throws SQLException;
  }

  private void forSeeds(Run run) {
    Seeds.of(
        SEEDS,
        random -> {
          try {
            batch.purge();
            run.with(new RandomSearch(random));
          } catch (SQLException e) {
            throw new AssertionError(e);
          }
        });
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = store.connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
