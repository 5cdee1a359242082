package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ElementInstanceState;
import io.skep.domain.view.value.JobState;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.harness.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Searches among many packed instances, and prints their times. `-Dinstances=` sets the number.
/// The rows go straight to the packer, because the engine would take far longer than the searches.
@Tag("slow")
class PackedSearchTimesTest {
  private static final int INSTANCES = Integer.getInteger("instances", 20_000);
  private static final int PER_BLOCK = 450;
  private static final int PER_SEGMENT = Math.min(INSTANCES / 3, 250_000) / PER_BLOCK * PER_BLOCK;
  private static final long FIRST_KEY = Routing.key(1, 1_000);
  private static final long START_MS = EngineFixture.START_MS;

  @TempDir private Path directory;
  private Place process;

  @Test
  void shouldFindTheRightInstances() throws Exception {
    // given
    var database = new Database(directory.resolve("partition-1.db"));
    fill(database);
    int one = INSTANCES / 2;
    Field id = ProcessInstanceFields.BUSINESS_ID;

    try (Connection connection = database.openForReading()) {
      var searcher = new Searcher(connection, database);
      var newest = List.of(new Order(ProcessInstanceFields.START_DATE, true));

      // when, then
      assertEquals(
          keyOf(INSTANCES - 1),
          time("the newest 100", () -> searcher.search(instances(Condition.ALWAYS, newest)))
              .hits()
              .getFirst()
              .id());
      assertEquals(
          1,
          time("a key", () -> searcher.search(Search.one(Entity.PROCESS_INSTANCE, keyOf(one))))
              .total());
      assertEquals(
          1,
          time(
                  "a business ID",
                  () ->
                      searcher.search(
                          instances(Condition.compare(id, Operator.EQUAL, "order-" + one), newest)))
              .total());
      assertEquals(
          0,
          time("an absent variable value", () -> searcher.search(instances(having("-1"), newest)))
              .total());
      assertEquals(
          0,
          time(
                  "an absent pattern",
                  () ->
                      searcher.search(
                          instances(Condition.compare(id, Operator.LIKE, "*unknown*"), newest)))
              .total());
      assertEquals(
          0,
          time(
                  "a pattern for an unused field",
                  () ->
                      searcher.search(
                          instances(
                              Condition.compare(
                                  ProcessInstanceFields.IMPORT_ID, Operator.LIKE, "*unknown*"),
                              newest)))
              .total());
      var byType = new Tally(Entity.JOB, Condition.ALWAYS, List.of(JobFields.TYPE), null);
      assertEquals(
          INSTANCES, time("jobs by type", () -> searcher.count(byType)).getFirst().count());
    } finally {
      database.segments().reset();
    }
  }

  private static Search instances(Condition condition, List<Order> orders) {
    return new Search(Entity.PROCESS_INSTANCE, condition, orders, Page.first(100), false);
  }

  private static Condition having(String value) {
    return new Condition.Related(
        Entity.VARIABLE,
        VariableFields.PROCESS_INSTANCE_KEY,
        ProcessInstanceFields.PROCESS_INSTANCE_KEY,
        Condition.all(VariableFields.NAME.equalTo("number"), VariableFields.VALUE.equalTo(value)));
  }

  private static <T> T time(String name, Searcher.Reading<T> search) throws SQLException {
    var ms = new ArrayList<Long>();
    T result = search.read();
    for (int i = 0; i < 5; i++) {
      long start = System.nanoTime();
      result = search.read();
      ms.add((System.nanoTime() - start) / 1_000_000);
    }
    System.out.printf(
        "%s among %,d: %d ms%n", name, INSTANCES, ms.stream().sorted().toList().get(2));
    return result;
  }

  private static long keyOf(int instance) {
    return FIRST_KEY + 8L * instance;
  }

  private void fill(Database database) throws Exception {
    var engine = new EngineFixture();
    engine.onStep(
        step ->
            step.events()
                .forEach(
                    event -> {
                      if (event instanceof ElementEvent.ElementCompleted(Place place)
                          && place.scopeKey() == 0) process = place;
                    }));
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    engine.create("order");
    engine.work("pay");
    var batch = new Batch();
    try (Connection connection = database.openForWriting();
        var writer = new StoreWriter(database, connection, batch, false)) {
      var places = new ElementDictionary(connection, DescribedFiles.READER);
      long place = places.of(process);
      places.write(connection);
      writer.packer().close(0, START_MS);
      for (int i = 0; i < INSTANCES; i++) {
        add(batch, i, place);
        writer.packer().noteEnd(keyOf(i));
        if ((i + 1) % PER_BLOCK != 0 && i < INSTANCES - 1) continue;
        writer.packer().close(i, START_MS + i + 10);
        boolean isClosing = (i + 1) % PER_SEGMENT == 0;
        if (isClosing) batch.closeSegment(i, START_MS + i + 10);
        writer.write(i, START_MS + i + 10, () -> {});
        if (isClosing)
          Await.within(Duration.ofMinutes(2))
              .every(5)
              .until("the segment", () -> !writer.tidy(true, () -> {}));
      }
    }
  }

  /// Adds an instance with a business ID, three elements, a job and a variable.
  private static void add(Batch batch, int instance, long place) {
    long key = keyOf(instance);
    long startMs = START_MS + instance;
    long endMs = startMs + 1 + instance % 7;
    batch
        .begin(Entity.PROCESS_INSTANCE, key)
        .setPlace(place)
        .set(ProcessInstanceFields.START_DATE, startMs)
        .set(ProcessInstanceFields.END_DATE, endMs)
        .set(ProcessInstanceFields.STATE, ProcessInstanceState.COMPLETED)
        .set(ProcessInstanceFields.BUSINESS_ID, "order-" + instance);
    for (int element = 1; element <= 3; element++)
      batch
          .begin(Entity.ELEMENT_INSTANCE, key + element)
          .setPlace(place + element)
          .set(ElementInstanceFields.START_DATE, startMs)
          .set(ElementInstanceFields.END_DATE, endMs)
          .set(ElementInstanceFields.STATE, ElementInstanceState.COMPLETED)
          .set(ElementInstanceFields.PROCESS_INSTANCE_KEY, key);
    batch
        .begin(Entity.JOB, key + 4)
        .setPlace(place + 2)
        .set(JobFields.TYPE, "pay")
        .set(JobFields.STATE, JobState.COMPLETED)
        .set(JobFields.END_TIME, endMs)
        .set(JobFields.PROCESS_INSTANCE_KEY, key);
    batch
        .begin(Entity.VARIABLE, key + 5)
        .set(VariableFields.NAME, "number")
        .set(VariableFields.VALUE, Integer.toString(instance))
        .set(VariableFields.PROCESS_INSTANCE_KEY, key);
  }
}
