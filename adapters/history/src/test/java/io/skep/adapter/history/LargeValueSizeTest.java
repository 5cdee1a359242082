package io.skep.adapter.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.skep.adapter.history.TurnQueue.Turn;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Database;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Each;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.element.ElementCommand.ContinueFollowUps;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobEvent.JobCreated;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.harness.Await;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The size of the history for models that pass or change a large value many times. It uses the
/// bare engine, because the fixture's checks of each turn would take minutes.
class LargeValueSizeTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int TURNS_PER_WRITE = 50;

  @TempDir private Path directory;
  private final FakeResources resources = new FakeResources();
  private final Engine engine = new Engine(1, 1, resources, true);
  private final ArrayDeque<Long> jobs = new ArrayDeque<>();
  private Database database;
  private IndexWriter writer;
  private long nowMs = EngineFixture.START_MS;
  private long emptyBytes;
  private long allocatedBytes;

  @BeforeEach
  void open() throws Exception {
    database = new Database(directory.resolve("partition-1.db"));
    var settings = new HistorySettings(true, directory, Duration.ofDays(1), 1_000);
    writer =
        new IndexWriter(1, database, database.openForWriting(), settings, DescribedFiles.READER);
    emptyBytes = addedBytes();
  }

  @AfterEach
  void close() throws Exception {
    writer.close();
    database.segments().reset();
  }

  private void process(Command command) throws Exception {
    Outcome outcome = engine.process(command, ++nowMs, 1, 1);
    assertNull(outcome.fault());
    for (Event event : outcome.events()) if (event instanceof JobCreated) jobs.add(event.key());
    long before = THREADS.getCurrentThreadAllocatedBytes();
    writer.take(
        new Turn(
            engine.position(),
            nowMs,
            Engine.LOGIC_VERSION,
            List.copyOf(outcome.events()),
            List.copyOf(outcome.causes()),
            null,
            null));
    if (nowMs % TURNS_PER_WRITE == 0) writer.write(false);
    allocatedBytes += THREADS.getCurrentThreadAllocatedBytes() - before;
    if (engine.hasBacklog()) process(new ContinueFollowUps());
  }

  private void deploy(ModelBuilder model) throws Exception {
    ProcessModel built = model.build();
    var file = resources.file(built.bpmnProcessId() + ".bpmn", built);
    process(new DeployResources(List.of(file), EngineFixture.TENANT));
  }

  private void complete(JsonObject variables) throws Exception {
    process(new CompleteJob(jobs.remove(), variables, null, "", ""));
  }

  /// The size of all files beyond that of an empty history, once the writer has nothing left to do.
  private long addedBytes() throws Exception {
    writer.write(false);
    Await.within(Duration.ofMinutes(2))
        .every(5)
        .until("the last step", () -> !writer.tidy(() -> {}) && !writer.isMerging());
    try (Connection connection = database.openForInspecting()) {
      Statements.execute(connection, "PRAGMA wal_checkpoint(TRUNCATE)");
    }
    try (Stream<Path> files = Files.walk(directory)) {
      return files
              .filter(file -> Files.isRegularFile(file) && file.toString().contains("partition-1"))
              .mapToLong(file -> file.toFile().length())
              .sum()
          - emptyBytes;
    }
  }

  private void assertSmallerThan(long mostBytes) throws Exception {
    long bytes = addedBytes();

    assertTrue(bytes < mostBytes, bytes + " bytes");
  }

  private long unpacked(Entity entity) throws Exception {
    return SegmentedFixture.unpacked(database, entity);
  }

  private static String item(int number) {
    return "\"%0212d\"".formatted(number);
  }

  /// Starts a call for each item, and returns what the writer has allocated for that.
  private long fanOut(int items) throws Exception {
    String orders =
        IntStream.range(0, items)
            .mapToObj(LargeValueSizeTest::item)
            .collect(joining(",", "{\"orders\":[", "]}"));
    allocatedBytes = 0;
    process(EngineFixture.createCommand("batch", orders));
    long before = THREADS.getCurrentThreadAllocatedBytes();
    writer.write(false);
    return allocatedBytes + THREADS.getCurrentThreadAllocatedBytes() - before;
  }

  private void deployFanOut() throws Exception {
    deploy(ModelBuilder.process("child").start("start").task("work").end("end"));
    deploy(
        ModelBuilder.process("batch").start("start").each(Each.of("orders")).call("call", "child"));
  }

  @Test
  void shouldStoreTheListOfACallActivityOnce() throws Exception {
    deployFanOut();

    fanOut(1_000);
    assertEquals(1_000, jobs.size());
    assertSmallerThan(2_500_000);

    while (!jobs.isEmpty()) complete(JsonObject.empty());
    assertSmallerThan(2_500_000);

    process(new HistoryCommand.CloseHistorySegment(nowMs + 1));
    assertSmallerThan(2_500_000);
  }

  @Test
  void shouldStoreTheValueOfASignalOnceWhileAnyReceiverHasIt() throws Exception {
    // given
    deploy(
        ModelBuilder.process("listen")
            .start("start")
            .waitFor("wait", Events.signal("prices"))
            .task("work"));
    for (int i = 0; i < 100; i++) process(EngineFixture.createCommand("listen", "{}"));
    String prices = "{\"prices\":\"%s\"}".formatted(new BigInteger(200_000, new Random(1)));

    // when
    process(new BroadcastSignal("prices", EngineFixture.json(prices), EngineFixture.TENANT));

    // then
    assertEquals(100, jobs.size());
    assertSmallerThan(1_000_000);

    // when: all receivers but one end
    long kept = engine.state().jobs().get(jobs.remove()).origin().place().processInstanceKey();
    while (!jobs.isEmpty()) complete(JsonObject.empty());
    process(new HistoryCommand.CloseHistorySegment(nowMs + 1));
    addedBytes();

    // then
    assertEquals(1, unpacked(Entity.VARIABLE));
    assertSmallerThan(1_000_000);

    // when
    process(new CancelProcessInstance(kept));
    process(new HistoryCommand.CloseHistorySegment(nowMs + 1));
    addedBytes();

    // then
    assertEquals(0, unpacked(Entity.VARIABLE));
  }

  @Test
  void shouldAllocateInProportionToTheCalls() throws Exception {
    // given: the classes are loaded
    deployFanOut();
    fanOut(10);

    // when
    long small = fanOut(100);
    long large = fanOut(1_000);

    // then
    assertTrue(large < 15 * small, small + " and " + large + " bytes");
  }

  @Test
  void shouldStoreOnlyWhatALoopAppends() throws Exception {
    deploy(ModelBuilder.process("loop").start("start").exclusive("again").task("work").to("again"));
    process(EngineFixture.createCommand("loop", "{\"log\":[]}"));
    long key = instanceKey();
    var log = new StringBuilder();

    for (int i = 0; i < 1_000; i++) {
      log.append(i == 0 ? '[' : ',').append(item(i));
      complete(JsonObject.of(List.of("log"), List.of((log + "]").getBytes(UTF_8))));
    }
    assertSmallerThan(1_500_000);
    assertEquals(1_000, unpacked(Entity.VARIABLE_VALUE));

    process(new CancelProcessInstance(key));
    process(new HistoryCommand.CloseHistorySegment(nowMs + 1));
    assertSmallerThan(1_500_000);
    assertEquals(1_000, unpacked(Entity.VARIABLE_VALUE));
  }

  @Test
  void shouldRebuildAFormerValueOnceForAllPatterns() throws Exception {
    // given
    deploy(ModelBuilder.process("loop").start("start").exclusive("again").task("work").to("again"));
    process(EngineFixture.createCommand("loop", "{\"log\":\"\"}"));
    // Each value is the previous one without its closing quote, and more.
    var log = new StringBuilder("\"");
    long wholeBytes = 0;
    for (int i = 0; i < 100; i++) {
      log.append("ü*%0500d<".formatted(i));
      complete(JsonObject.of(List.of("log"), List.of((log + "\"").getBytes(UTF_8))));
      wholeBytes += log.length();
    }
    writer.write(false);
    String[] absent =
        IntStream.range(0, 20).mapToObj(i -> "*nobody" + i + "*").toArray(String[]::new);

    try (Connection connection = database.openForReading()) {
      var searcher = new Searcher(connection, database);
      // The last value is not a former one.
      assertEquals(9, formerValues(searcher, "*nobody*", "*0089<ü\\*0*"));
      assertEquals(10, formerValues(searcher, "*nobody*", "*0089<*"));
      assertEquals(9, formerValues(searcher, "*nobody*", "*0089<??0*"));
      assertEquals(0, formerValues(searcher, "*0089<u*", "*ü\\?*", "*0089<\\*", "0089<*"));

      // when
      long before = THREADS.getCurrentThreadAllocatedBytes();
      assertEquals(0, formerValues(searcher, absent));

      // then
      long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
      assertTrue(bytes < 10 * wholeBytes, bytes + " bytes for values of " + wholeBytes);
    }
  }

  @Test
  void shouldReadMatchingFormerValuesOnceAndNotThoseOfAnExcludedInstance() throws Exception {
    // given
    deploy(ModelBuilder.process("loop").start("start").exclusive("again").task("work").to("again"));
    process(EngineFixture.createCommand("loop", "{\"log\":0}"));
    var log = new StringBuilder("[\"ada@example.com\"");
    long wholeBytes = 0;
    for (int i = 0; i < 300; i++) {
      log.append(',').append(item(i));
      complete(JsonObject.of(List.of("log"), List.of((log + "]").getBytes(UTF_8))));
      wholeBytes += log.length();
    }
    Condition others =
        Condition.all(
            VariableValueFields.PROCESS_INSTANCE_KEY.compare(Operator.NOT_IN, instanceKey()),
            VariableValueFields.VALUE.compare(Operator.LIKE, "*ada@*"));

    try (Connection connection = database.openForReading()) {
      var searcher = new Searcher(connection, database);
      formerValues(searcher, "*nobody*");

      // when, as an erasure does before and after its first match
      long before = THREADS.getCurrentThreadAllocatedBytes();
      assertEquals(299, formerValues(searcher, "*ada@*"));
      long between = THREADS.getCurrentThreadAllocatedBytes();
      var rest = new Search(Entity.VARIABLE_VALUE, others, List.of(), Page.first(1), true);
      assertEquals(0, searcher.search(rest).total());
      long after = THREADS.getCurrentThreadAllocatedBytes();

      // then
      assertTrue(between - before < 4 * wholeBytes, between - before + " for " + wholeBytes);
      assertTrue(after - between < wholeBytes / 10, after - between + " for " + wholeBytes);
    }
  }

  private static long formerValues(Searcher searcher, String... patterns) throws Exception {
    List<Condition> any =
        Stream.of(patterns)
            .<Condition>map(
                each -> Condition.compare(VariableValueFields.VALUE, Operator.LIKE, each))
            .toList();
    return searcher
        .search(
            new Search(
                Entity.VARIABLE_VALUE, new Condition.Any(any), List.of(), Page.first(1), true))
        .total();
  }

  private long instanceKey() throws Exception {
    writer.write(false);
    return SegmentedFixture.read(
            database,
            files ->
                new OpenSearch(files.live(), files.open())
                    .ids(Entity.PROCESS_INSTANCE, Condition.ALWAYS))
        .getFirst();
  }
}
