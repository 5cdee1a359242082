package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.postgres.PostgresServer;
import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.adapter.history.store.segment.SegmentFiles;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.operation.batch.BatchCommand.ContinueBatches;
import io.skep.domain.engine.operation.batch.BatchCommand.CreateBatch;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.engine.operation.batch.BatchWork;
import io.skep.domain.engine.process.instance.InstanceCommand;
import io.skep.domain.engine.process.instance.note.NoteCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.harness.Await;
import io.skep.port.in.query.HistoryMoves.MoveReport;
import io.skep.port.out.Reply;
import io.skep.port.out.history.HistoryException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Process instances that are no longer kept in files, but in PostgreSQL.
@EnabledIfSystemProperty(named = PostgresServer.PORT, matches = "\\d+")
@Timeout(240)
class MovedInstancesTest {
  private static final Duration LONG = Duration.ofDays(36_500);
  private static final int PARTITION = 1;

  @TempDir private Path directory;
  private PostgresServer server;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() throws Exception {
    server = new PostgresServer();
    fixture = new HistoryFixture(settings("history", 0));
    engine = fixture.engine;
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
  }

  @AfterEach
  void close() throws Exception {
    fixture.close();
    server.close();
  }

  private HistorySettings settings(String folder, long keepInstances) {
    return new HistorySettings(
        true, directory.resolve(folder), LONG, keepInstances, server.settings(null));
  }

  private long complete(String variables) {
    long key = engine.create("order", variables);
    engine.work("pay");
    engine.pass(Duration.ofSeconds(1));
    return key;
  }

  private void await(String what, Callable<Boolean> state) throws Exception {
    Await.within(Duration.ofMinutes(4))
        .until(
            what,
            () -> {
              if (state.call()) return true;
              fixture.expireSome();
              return false;
            });
    assertTrue(state.call(), what);
  }

  private long inFiles() throws Exception {
    return inFiles(fixture.history());
  }

  /// How many instances that have ended are in a replica's runs or rows. Its own database is read,
  /// because the newest runs are only in memory.
  private static long inFiles(LocalHistory replica) throws Exception {
    return SegmentedFixture.read(
        replica.database(PARTITION),
        files ->
            new OpenSearch(files.live(), files.open())
                .count(Entity.PROCESS_INSTANCE, ProcessInstanceFields.END_DATE.exists(true)));
  }

  private void inFile(String sql) throws SQLException {
    Path file = directory.resolve("history").resolve("partition-1.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long moved() throws SQLException {
    return server.number("SELECT count(*) FROM process_instance");
  }

  private void awaitMoved(long count) throws Exception {
    // After a restart the files have to hear of a turn first.
    engine.cancel(4711);
    fixture.expire();
    assertEquals(0, inFiles());
    assertEquals(count, moved());
  }

  private static Condition of(Entity entity, long instanceKey) {
    return Condition.compare(entity.processInstanceField(), Operator.EQUAL, instanceKey);
  }

  private static List<Object> keys(List<Hit> hits) {
    return hits.stream().map(hit -> (Object) hit.id()).toList();
  }

  @Test
  void shouldMoveNotesWithTheirInstance() throws Exception {
    // given
    long key = engine.create("order");
    engine.process(new NoteCommand.AddInstanceNote(key, "Called \0 Ada", "bob"));
    engine.process(new InstanceCommand.CancelProcessInstance(key, "Duplicate"));
    engine.pass(Duration.ofSeconds(1));
    List<Map<String, Object>> notes = fixture.all(Entity.NOTE);

    // when
    awaitMoved(1);

    // then
    assertEquals(2, server.number("SELECT count(*) FROM note"));
    assertEquals(notes, fixture.all(Entity.NOTE));
  }

  @Test
  void shouldMoveInstancesOutOfSegmentsAndFindEachOnceMeanwhile() throws Exception {
    // given
    for (int i = 0; i < 3; i++) complete("{\"a\":1}");
    List<Map<String, Object>> variables = fixture.all(Entity.VARIABLE);
    closeSegment();

    // when they have arrived, and are still in the segment
    fixture.dueAt(engine.nowMs());

    // then
    assertEquals(3, moved());
    assertEquals(variables, fixture.all(Entity.VARIABLE));

    // and when
    fixture.expire();

    // then
    assertEquals(variables, fixture.all(Entity.VARIABLE));
    SegmentFiles segments = fixture.history().database(PARTITION).segments();
    Await.within(Duration.ofMinutes(2)).until("its deletion", () -> segments.names().isEmpty());
  }

  @Test
  void shouldFindOnceAnInstanceThatRanAgainAfterARestoreAndIsInASegment() throws Exception {
    // given a cluster that was restored without PostgreSQL, where the instance ends later
    long key = complete("{}");
    awaitMoved(1);
    fixture.close();
    fixture = new HistoryFixture(directory.resolve("second"));
    engine = fixture.engine;
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    engine.pass(Duration.ofMinutes(1));
    assertEquals(key, complete("{}"));
    closeSegment();

    // when
    fixture.restart(settings("second", 1_000));
    engine.cancel(4711);

    // then
    assertEquals(1, fixture.search(SegmentedFixture.all(Entity.PROCESS_INSTANCE)).total());
    assertEquals(1, fixture.search(SegmentedFixture.all(Entity.JOB)).total());
  }

  @Test
  void shouldFindAnInstanceThatLeavesItsSegmentDuringASearch() throws Exception {
    // given
    fixture.restart(settings("history", 2));
    for (int i = 0; i < 3; i++) complete("{}");
    closeSegment();
    fixture.expire();
    complete("{}");
    Search all = SegmentedFixture.all(Entity.PROCESS_INSTANCE);
    assertEquals(4, fixture.search(all).total());
    Database database = fixture.history().database(PARTITION);

    try (var _ = database.segments().hold();
        Connection connection = database.openForReading()) {
      var files = new Searcher(connection, database);
      PostgresHistory.Reading<Hits> overtaken =
          postgres -> {
            fixture.expire();
            assertEquals(4, fixture.search(all).total());
            return CombinedHistory.merge(all, files, postgres);
          };

      // when
      PostgresHistory archive = fixture.history().postgres();
      Hits found =
          files.atOnce(() -> archive.beside(PARTITION, files, all.entity(), true, overtaken));

      // then
      assertEquals(2, moved());
      assertEquals(4, found.total());
    }
  }

  private void closeSegment() {
    engine.process(new HistoryCommand.CloseHistorySegment(engine.nowMs()));
    fixture.all(Entity.PROCESS_INSTANCE);
    Await.within(Duration.ofMinutes(2)).until("the segment", () -> inFiles() == 0);
  }

  @Test
  void shouldMoveTasksWithWhatWasEntered() throws Exception {
    // given
    engine.deploy(ModelBuilder.process("ask").start("start").ask("approve", TasksTest.ANYBODY));
    engine.create("ask");
    long key = (long) fixture.all(Entity.TASK).getFirst().get("userTaskKey");
    engine.process(
        new AttributedCommand(new CompleteJob(key, EngineFixture.json("{\"n\":1}")), "ada"));
    List<Map<String, Object>> before = fixture.all(Entity.TASK);

    // when
    fixture.expire();

    // then
    assertEquals(1, server.number("SELECT count(*) FROM task WHERE completedBy = 'ada'"));
    assertEquals(List.of(), fixture.all(Entity.TASK_ENTRY));
    assertEquals(before, fixture.all(Entity.TASK));
  }

  @Test
  void shouldFindAllOfAnInstanceThatWasMoved() throws Exception {
    // given
    long stuck = engine.create("order", "{\"amount\":20}");
    engine.fail(engine.activate("pay"), 0, 0);
    fixture.all(Entity.INCIDENT);
    engine.cancel(stuck);

    // when
    long running = engine.create("order");
    awaitMoved(1);

    // then
    Map<String, Object> instance =
        fixture.all(Entity.PROCESS_INSTANCE, of(Entity.PROCESS_INSTANCE, stuck)).getFirst();
    assertEquals("TERMINATED", instance.get("state"));
    assertEquals("order", instance.get("processDefinitionId"));
    assertEquals(stuck, instance.get("rootProcessInstanceKey"));
    assertEquals(false, instance.get("hasIncident"));
    assertEquals(
        List.of("start COMPLETED", "pay TERMINATED"),
        fixture.all(Entity.ELEMENT_INSTANCE, of(Entity.ELEMENT_INSTANCE, stuck)).stream()
            .map(element -> element.get("elementId") + " " + element.get("state"))
            .toList());
    Map<String, Object> incident = fixture.all(Entity.INCIDENT).getFirst();
    assertEquals("RESOLVED", incident.get("state"));
    assertEquals(EngineFixture.TENANT, incident.get("tenantId"));
    assertEquals("20", fixture.all(Entity.VARIABLE).getFirst().get("value"));
    assertEquals("CANCELED", fixture.all(Entity.JOB).getFirst().get("state"));
    assertEquals(2, fixture.all(Entity.SEQUENCE_FLOW).size());
    long incidentKey = (long) incident.get("incidentKey");
    assertEquals(1, fixture.search(Search.one(Entity.INCIDENT, incidentKey)).total());
    assertEquals(1, fixture.search(Search.one(Entity.PROCESS_INSTANCE, running)).total());
  }

  @Test
  void shouldGoThroughPagesOfBothInOneOrder() throws Exception {
    // given
    var expected = new ArrayList<Object>();
    for (int i = 0; i < 7; i++) expected.add(complete("{\"n\":%d}".formatted(i % 3)));
    awaitMoved(7);
    for (int i = 0; i < 5; i++) expected.add(engine.create("order", "{\"n\":1}"));
    var newest = new Order(Entity.PROCESS_INSTANCE.field("processInstanceKey"), true);

    // when
    var found = new ArrayList<Object>();
    Cursor after = null;
    while (true) {
      Hits page =
          fixture.search(
              new Search(
                  Entity.PROCESS_INSTANCE,
                  Condition.ALWAYS,
                  List.of(newest),
                  new Page(5, 0, after, null),
                  false));
      assertEquals(12, page.total());
      if (page.hits().isEmpty()) break;
      found.addAll(keys(page.hits()));
      after = Cursor.of(page.hits().getLast(), List.of(newest));
    }

    // then
    assertEquals(expected.reversed(), found);
    var before = new Page(4, 0, null, after);
    var skipping = new Page(4, 6, null, null);
    for (Page page : List.of(before, skipping)) {
      var search =
          new Search(Entity.PROCESS_INSTANCE, Condition.ALWAYS, List.of(newest), page, false);
      int from = page.before() == null ? 6 : 7;
      assertEquals(
          expected.reversed().subList(from, from + 4), keys(fixture.search(search).hits()));
    }
    var withOne =
        new Condition.Related(
            Entity.VARIABLE,
            Entity.VARIABLE.field("processInstanceKey"),
            Entity.PROCESS_INSTANCE.key(),
            Condition.all(VariableFields.NAME.equalTo("n"), VariableFields.VALUE.equalTo("1")));
    assertEquals(7, fixture.all(Entity.PROCESS_INSTANCE, withOne).size());
    var byState =
        new Tally(
            Entity.ELEMENT_INSTANCE,
            ElementInstanceFields.ELEMENT_ID.equalTo("start"),
            List.of(Entity.ELEMENT_INSTANCE.field("state")),
            null);
    assertEquals(
        List.of(new Tally.Group(List.of("COMPLETED"), 12)),
        fixture
            .history()
            .count(PARTITION, fixture.position(), byState)
            .toCompletableFuture()
            .join());
  }

  @Test
  void shouldKeepEverythingWhilePostgresIsAway() throws Exception {
    // given
    complete("{}");
    awaitMoved(1);

    // when
    server.away(true);
    long waiting = complete("{}");
    long running = engine.create("order");
    fixture.all(Entity.PROCESS_DEFINITION);
    await(
        "a problem",
        () ->
            fixture.history().all().stream()
                .map(MoveReport::problem)
                .anyMatch(problem -> !problem.isEmpty()));

    // then
    assertEquals(1, inFiles());
    assertTrue(fixture.history().all().getFirst().waitingMs() >= 0);
    assertEquals(1, fixture.search(Search.one(Entity.PROCESS_INSTANCE, waiting)).total());
    var isRunning =
        Condition.compare(Entity.PROCESS_INSTANCE.field("state"), Operator.IN, "ACTIVE");
    assertEquals(
        running,
        fixture.all(Entity.PROCESS_INSTANCE, isRunning).getFirst().get("processInstanceKey"));
    var thrown =
        assertThrows(CompletionException.class, () -> fixture.all(Entity.PROCESS_INSTANCE));
    assertEquals(
        Reply.Reason.TIMEOUT, assertInstanceOf(HistoryException.class, thrown.getCause()).reason());

    // and when
    server.away(false);

    // then
    await("all moved", () -> inFiles() == 0);
    await("no problem", () -> fixture.history().all().getFirst().equals(new MoveReport(1, 0, "")));
    assertEquals(2, moved());
    await(
        "found",
        () -> {
          try {
            return fixture.all(Entity.PROCESS_INSTANCE).size() == 3;
          } catch (CompletionException _) {
            return false;
          }
        });
  }

  @Test
  void shouldMoveTheRemainingInstancesAfterARestart() throws Exception {
    // given
    server.away(true);
    for (int i = 0; i < 3; i++) complete("{\"n\":1}");
    fixture.all(Entity.PROCESS_DEFINITION);
    fixture.restart();
    assertEquals(3, inFiles());

    // when
    server.away(false);
    awaitMoved(3);
    fixture.restart();
    engine.create("order");

    // then
    assertEquals(4, fixture.all(Entity.PROCESS_INSTANCE).size());
    assertEquals(3, fixture.all(Entity.VARIABLE).size());
  }

  @Test
  void shouldKeepTextsAsTheyAre() throws Exception {
    // given
    String name = "it's \"q\" \\ \t\n😀 \0 \1";
    var json = new StringBuilder("{");
    io.skep.domain.json.Json.appendQuoted(json, name);
    json.append(":");
    io.skep.domain.json.Json.appendQuoted(json, name);
    complete(json.append("}").toString());
    long failed = engine.create("order");
    var job = engine.activate("pay");
    engine.throwError(job, name, "{}");
    List<Map<String, Object>> before = fixture.all(Entity.VARIABLE);
    List<Map<String, Object>> incidents = fixture.all(Entity.INCIDENT);
    engine.cancel(failed);

    // when
    awaitMoved(2);

    // then
    assertEquals(before, fixture.all(Entity.VARIABLE));
    assertEquals(name, before.getFirst().get("name"));
    assertEquals(
        incidents.getFirst().get("errorMessage"),
        fixture.all(Entity.INCIDENT).getFirst().get("errorMessage"));
    assertEquals(1, fixture.all(Entity.VARIABLE, VariableFields.NAME.equalTo(name)).size());
    var pattern = Condition.compare(Entity.VARIABLE.field("name"), Operator.LIKE, "it's*?😀*");
    assertEquals(1, fixture.all(Entity.VARIABLE, pattern).size());
  }

  @Test
  void shouldTakeInstancesOfSeveralReplicasOnce() throws Exception {
    // given
    var other = HistoryFixture.open(settings("other", 0));
    engine.onStep(
        step -> {
          fixture.tell(step, fixture.position());
          other.accept(
              PARTITION,
              fixture.position(),
              engine.nowMs(),
              step.logicVersion(),
              step.events(),
              step.causes());
        });

    // when
    for (int i = 0; i < 30; i++) complete("{\"n\":%d}".formatted(i));
    awaitMoved(30);
    await(
        "moved by both",
        () -> {
          return inFiles(other) == 0;
        });

    // then
    assertEquals(30, moved());
    assertEquals(30, server.number("SELECT count(*) FROM variable"));
    assertEquals(90, server.number("SELECT count(*) FROM element_instance"));
    assertEquals(30, fixture.all(Entity.PROCESS_INSTANCE).size());
    other.stop();
  }

  @Test
  void shouldShowWhatAnotherReplicaHasMovedOnce() throws Exception {
    // given
    var other = HistoryFixture.open(settings("other", 1_000));
    engine.onStep(
        step -> {
          fixture.tell(step, fixture.position());
          other.accept(
              PARTITION,
              fixture.position(),
              engine.nowMs(),
              step.logicVersion(),
              step.events(),
              step.causes());
        });
    complete("{}");
    // The other one lags behind.
    long position = fixture.position();
    engine.onStep(step -> fixture.tell(step, fixture.position()));

    // when
    awaitMoved(1);

    // then
    var all = new Search(Entity.PROCESS_INSTANCE, Condition.ALWAYS, List.of(), Page.first(9), true);
    assertEquals(1, other.search(PARTITION, position, all).toCompletableFuture().join().total());
    assertEquals(1, inFiles(other));
    other.stop();
  }

  @Test
  void shouldDeleteWhatAUserDeletes() throws Exception {
    // given
    long kept = complete("{\"n\":1}");
    long deleted = complete("{\"n\":1}");
    awaitMoved(2);

    // when
    var item = new BatchItem(deleted, deleted);
    engine.process(
        new CreateBatch(
            PARTITION, 0, BatchWork.of(BatchType.DELETE_PROCESS_INSTANCE), List.of(item)));
    engine.process(new ContinueBatches());

    // then
    await("deleted", () -> fixture.all(Entity.PROCESS_INSTANCE).size() == 1 && moved() == 1);
    assertEquals(kept, fixture.all(Entity.PROCESS_INSTANCE).getFirst().get("processInstanceKey"));
    assertEquals(1, server.number("SELECT count(*) FROM variable"));
  }

  @Test
  void shouldNotMoveWhatAUserHasDeleted() throws Exception {
    // given
    complete("{}");
    awaitMoved(1);
    fixture.close();
    EarlierRelease.downgrade(fixture.history().database(1));
    // More than are removed at once.
    inFile(
        "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)"
            + " INSERT INTO process_instance(id, startDate, endDate, state)"
            + " SELECT i, 1, 0, 1 FROM n");

    // when the writer opens the file
    fixture.restart();
    engine.create("order");
    await("all removed", () -> inFiles() == 0);

    // then
    assertEquals(1, moved());
  }

  @Test
  void shouldTakeTheHistoryOfARemovedPartition() throws Exception {
    // given
    fixture.restart(settings("history", 1_000));
    long key = complete("{\"n\":1}");

    // when
    fixture.handOver(100_000, engine::process);

    // then
    assertEquals(0, inFiles());
    assertEquals(1, server.number("SELECT count(*) FROM variable WHERE onPartition = 0"));
    assertEquals(1, fixture.search(Search.one(Entity.PROCESS_INSTANCE, key)).total());
  }

  @Test
  void shouldMakeTablesAgainThatAreGone() throws Exception {
    // given
    complete("{}");
    awaitMoved(1);

    // when
    server.execute("DROP TABLE skep_variable CASCADE");
    complete("{\"n\":1}");

    // then
    awaitMoved(2);
    assertEquals(1, server.number("SELECT count(*) FROM variable"));
  }

  @Test
  void shouldForgetEverythingAtAPurge() throws Exception {
    // given
    complete("{}");
    awaitMoved(1);

    // when
    engine.process(new PurgePartition(List.of()));
    engine.deploy(ModelBuilder.process("order").start("start").task("pay").end("end"));
    long next = engine.create("order");
    engine.work("pay");

    // then
    assertEquals(1, fixture.all(Entity.PROCESS_INSTANCE).size());
    await("moved", () -> inFiles() == 0);
    await("purged", () -> moved() == 1);
    assertEquals(next, server.number("SELECT processInstanceKey FROM process_instance"));
  }

  @Test
  void shouldDeleteWhatIsTooOldForPostgres() throws Exception {
    // given
    complete("{\"n\":1}");
    awaitMoved(1);
    fixture.close();

    // when
    var settings =
        new HistorySettings(
            true, directory.resolve("history"), LONG, 0, server.settings(Duration.ofDays(1)));
    fixture.restart(settings);
    engine.setClock(System.currentTimeMillis());
    long next = complete("{\"n\":2}");

    // then
    await(
        "deleted",
        () -> server.number("SELECT min(processInstanceKey) FROM process_instance") == next);
    assertEquals(1, server.number("SELECT count(*) FROM variable"));
    assertNotEquals(0, next);
  }
}
