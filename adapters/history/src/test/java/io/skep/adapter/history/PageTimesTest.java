package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.retention.ExpiredRows;
import io.skep.adapter.history.search.KeyLookups;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.store.Database;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ProcessInstanceState;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Measures searches in runs, for example with `-Dinstances=1000000`. With `-Dhistory=FILE` the
/// database stays, and the next run searches it again. [PackedSearchTimesTest] measures blocks.
@Tag("slow")
class PageTimesTest {
  private static final int INSTANCES = Integer.getInteger("instances", 1_000);
  private static final int STUCK = 50;
  private static final int PAGE = 100;
  private static final int RUNS = 5;
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity VARIABLE = Entity.VARIABLE;

  @TempDir private Path directory;
  private final EngineFixture fixture = new EngineFixture();
  private long nowMs = EngineFixture.START_MS;
  private Searcher searcher;

  @Test
  void shouldFindPagesAmongManyInstances() throws Exception {
    // given
    Path file = Path.of(System.getProperty("history", directory.resolve("1.db").toString()));
    var database = new Database(file);
    if (!database.exists()) fill(database);
    System.out.printf(
        "%d instances, %d bytes each%n",
        INSTANCES,
        SegmentedFixture.read(database, files -> new ExpiredRows(files).usedBytes()) / INSTANCES);

    try (var store = new StoreFixture(file)) {
      store.settle();
      searcher = new Searcher(store.reader(), store.database);

      // when, then
      long key = newest("the newest", Condition.ALWAYS, INSTANCES);
      newest(
          "of a process", ProcessInstanceFields.PROCESS_DEFINITION_ID.equalTo("order"), INSTANCES);
      newest("running", ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE), STUCK);
      newest("with an incident", ProcessInstanceFields.HAS_INCIDENT.equalTo(true), STUCK);
      newest("a value that one has", with(1), 1);
      newest("a value that one in a hundred has", with(0), INSTANCES / 100);
      newest("a value that half have", with(-1), INSTANCES / 2 - 1);
      var byStart = List.of(new Order(ProcessInstanceFields.START_DATE, true));
      var deep =
          new Search(
              INSTANCE,
              Condition.ALWAYS,
              byStart,
              new Page(1, INSTANCES - 2 * PAGE, null, null),
              false);
      Cursor place = Cursor.of(searcher.search(deep).hits().getFirst(), byStart);
      measure(
          "one of the last pages",
          new Search(INSTANCE, Condition.ALWAYS, byStart, new Page(PAGE, 0, place, null), false),
          INSTANCES);
      Entity element = Entity.ELEMENT_INSTANCE;
      Condition its = ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(key);
      measure(
          "elements of an instance",
          new Search(element, its, List.of(), Page.first(PAGE), false),
          3);
      Condition byBusinessId = ProcessInstanceFields.BUSINESS_ID.equalTo("unknown");
      newest("a business ID", byBusinessId, 0);

      measurePermitted(key);
    } finally {
      database.segments().reset();
    }
  }

  /// As for callers who may read some processes: among them the one that has all instances, or not.
  private void measurePermitted(long key) throws SQLException {
    List<String> others = IntStream.range(0, 1_000).mapToObj(number -> "other" + number).toList();
    List<String> ids = Stream.concat(Stream.of("order"), others.stream()).toList();
    TypedField<String> process = ProcessInstanceFields.PROCESS_DEFINITION_ID;
    newest("permitted: 1,001 processes that have all", process.in(ids), INSTANCES);
    newest("permitted: 1,000 processes that have none", process.in(others), 0);
    Condition running = ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.ACTIVE);
    newest("permitted: running", Condition.all(process.in(ids), running), STUCK);
    Condition stuck = ProcessInstanceFields.HAS_INCIDENT.equalTo(true);
    newest("permitted: with an incident", Condition.all(process.in(ids), stuck), STUCK);
    newest(
        "permitted: called by one",
        Condition.all(
            process.in(ids),
            ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY.in(List.of(key, key + 1))),
        0);
    newest(
        "permitted: by keys",
        Condition.all(
            process.in(ids),
            ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(
                LongStream.range(key, key + 100).boxed().toList())),
        1);
    newest("permitted: a value that one has", Condition.all(process.in(ids), with(1)), 1);

    Condition elements =
        Condition.all(
            ElementInstanceFields.PROCESS_DEFINITION_ID.in(ids),
            ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(key));
    measure("permitted: elements of an instance", first(Entity.ELEMENT_INSTANCE, elements), 3);

    Condition its =
        Condition.all(ofProcesses(ids), VariableFields.PROCESS_INSTANCE_KEY.equalTo(key));
    measure("permitted: variables of an instance", first(VARIABLE, its), 1);
    measure("permitted: all variables, of which none is", first(VARIABLE, ofProcesses(others)), 0);

    assertTrue(KeyLookups.isLookup(VARIABLE, its));
  }

  private static Condition ofProcesses(List<String> ids) {
    return new Condition.Related(
        INSTANCE,
        INSTANCE.key(),
        VariableFields.PROCESS_INSTANCE_KEY,
        ProcessInstanceFields.PROCESS_DEFINITION_ID.in(ids));
  }

  private static Search first(Entity entity, Condition condition) {
    return new Search(entity, condition, List.of(), Page.first(PAGE), false);
  }

  private static Condition with(int value) {
    return new Condition.Related(
        VARIABLE,
        VARIABLE.field("processInstanceKey"),
        INSTANCE.key(),
        new Condition.All(
            List.of(
                VariableFields.NAME.equalTo("customer"),
                VariableFields.VALUE.equalTo(Integer.toString(value)))));
  }

  private long newest(String what, Condition condition, int expected) throws SQLException {
    List<Order> newest = List.of(new Order(INSTANCE.field("startDate"), true));
    return measure(
        what, new Search(INSTANCE, condition, newest, Page.first(PAGE), false), expected);
  }

  /// Prints the median processor time of a search, which other programs change little, and gives
  /// the key of its first hit, 0 if there is none.
  private long measure(String what, Search search, int expected) throws SQLException {
    var threads = ManagementFactory.getThreadMXBean();
    long[] nanos = new long[RUNS];
    for (int i = 0; i < RUNS; i++) {
      long start = threads.getCurrentThreadCpuTime();
      long total = searcher.search(search).total();
      nanos[i] = threads.getCurrentThreadCpuTime() - start;
      assertEquals(Math.min(expected, ResultReader.MOST_COUNTED), total, what);
    }
    Arrays.sort(nanos);
    System.out.printf("%s: %.1f ms%n", what, nanos[RUNS / 2] / 1e6);
    return expected == 0 ? 0 : searcher.search(search).hits().getFirst().id();
  }

  /// Runs instances with three elements, a job, a variable and two flows. The first ones get stuck.
  private void fill(Database database) throws SQLException, IOException {
    var settings = new HistorySettings(true, directory, Duration.ofDays(1), INSTANCES);
    fixture.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    try (var writer =
        new IndexWriter(1, database, database.openForWriting(), settings, DescribedFiles.READER)) {
      for (int i = 0; i < INSTANCES; i++) {
        int value = i % 100 == 0 ? 0 : i % 2 == 1 && i > 1 ? -1 : i;
        String variables = "{\"customer\":%d}".formatted(value);
        long job = 0;
        for (Event event : run(EngineFixture.createCommand("order", variables), writer))
          if (event instanceof JobCreated created) job = created.key();
        JsonObject none = JsonObject.empty();
        run(i < STUCK ? new FailJob(job, 0, 0, "", none) : new CompleteJob(job, none), writer);
        if (writer.isLarge()) writer.write(false);
      }
      writer.write(true);
    }
  }

  /// Past the fixture, which checks and remembers too much for so many.
  private List<Event> run(Command command, IndexWriter writer) throws SQLException {
    Engine engine = fixture.engine();
    List<Event> events = List.copyOf(engine.process(command, ++nowMs, 0, 0).events());
    int logic = SegmentedFixture.ROWS_LOGIC;
    writer.take(new Turn(engine.position(), nowMs, logic, events, List.of(), null, null));
    return events;
  }
}
