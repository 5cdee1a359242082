package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineFixture.Step;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.search.Search;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.port.out.SystemTime;
import io.skep.port.out.history.HistoryException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LocalHistoryTest {
  private static final long START_MS = EngineFixture.START_MS;

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory.resolve("history"));
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start").task("pay").end("end");
  }

  private static void assertHas(Map<String, Object> expected, Map<String, Object> found) {
    expected.forEach((name, value) -> assertEquals(value, found.get(name), name));
  }

  @Test
  void shouldFindWhatRunsAndWhatHasEnded() {
    // given
    long definitionKey = engine.deploy(order()).key();

    // when
    long endedKey = engine.create("order", "{\"amount\":20}");
    engine.work("pay");
    long runningKey = engine.create("order");

    // then
    List<Map<String, Object>> instances = fixture.all(Entity.PROCESS_INSTANCE);
    assertHas(
        Map.of(
            "processInstanceKey",
            endedKey,
            "rootProcessInstanceKey",
            endedKey,
            "processDefinitionKey",
            definitionKey,
            "processDefinitionId",
            "order",
            "processDefinitionVersion",
            1L,
            "state",
            "COMPLETED",
            "startDate",
            START_MS,
            "endDate",
            START_MS,
            "hasIncident",
            false,
            "tenantId",
            EngineFixture.TENANT),
        instances.getFirst());
    assertHas(Map.of("processInstanceKey", runningKey, "state", "ACTIVE"), instances.getLast());
    assertFalse(instances.getLast().containsKey("endDate"));
    var ofEnded = ElementInstanceFields.PROCESS_INSTANCE_KEY.equalTo(endedKey);
    assertEquals(
        List.of("start COMPLETED", "pay COMPLETED", "end COMPLETED"),
        fixture.all(Entity.ELEMENT_INSTANCE, ofEnded).stream()
            .map(element -> element.get("elementId") + " " + element.get("state"))
            .toList());
    assertHas(
        Map.of("name", "amount", "value", "20", "scopeKey", endedKey, "isTruncated", false),
        fixture.all(Entity.VARIABLE).getFirst());
    assertEquals(3, fixture.all(Entity.SEQUENCE_FLOW).size());
  }

  @Test
  @Tag("slow")
  void shouldTrackTheStatesOfJobsAndIncidents() {
    // given
    engine.deploy(order());
    long instanceKey = engine.create("order");
    ActivatedJob job = engine.activate("pay");

    // when
    engine.fail(job, 0, 0);

    // then
    assertHas(
        Map.of(
            "state",
            "FAILED",
            "retries",
            0L,
            "worker",
            "worker",
            "type",
            "pay",
            "kind",
            "BPMN_ELEMENT"),
        fixture.all(Entity.JOB).getFirst());
    Map<String, Object> incident = fixture.all(Entity.INCIDENT).getFirst();
    assertHas(
        Map.of(
            "state", "ACTIVE",
            "errorType", "JOB_NO_RETRIES",
            "jobKey", job.key(),
            "elementId", "pay",
            "processInstanceKey", instanceKey),
        incident);
    assertEquals(true, fixture.all(Entity.PROCESS_INSTANCE).getFirst().get("hasIncident"));
    var pay = ElementInstanceFields.ELEMENT_ID.equalTo("pay");
    assertHas(
        Map.of("hasIncident", true, "incidentKey", incident.get("incidentKey")),
        fixture.all(Entity.ELEMENT_INSTANCE, pay).getFirst());

    // and when
    engine.cancel(instanceKey);

    // then
    assertEquals("RESOLVED", fixture.all(Entity.INCIDENT).getFirst().get("state"));
    assertEquals("CANCELED", fixture.all(Entity.JOB).getFirst().get("state"));
    assertHas(
        Map.of("state", "TERMINATED", "hasIncident", false),
        fixture.all(Entity.PROCESS_INSTANCE).getFirst());
  }

  @Test
  void shouldKnowWhoCalledAnInstance() {
    // given
    engine.deploy(order());
    engine.deploy(ModelBuilder.process("caller").start("start").call("call", "order").end("end"));
    engine.deploy(ModelBuilder.process("outer").start("start").call("call", "caller").end("end"));

    // when
    long outerKey = engine.create("outer");

    // then
    List<Map<String, Object>> instances = fixture.all(Entity.PROCESS_INSTANCE);
    long callerKey = (long) instances.get(1).get("processInstanceKey");
    assertHas(
        Map.of("parentProcessInstanceKey", outerKey, "rootProcessInstanceKey", outerKey),
        instances.get(1));
    assertHas(
        Map.of("parentProcessInstanceKey", callerKey, "rootProcessInstanceKey", outerKey),
        instances.get(2));
  }

  @Test
  void shouldPassOverWhatItKnowsWhenTheLogIsRunAgain() {
    // given
    record Told(Step step, long position) {}
    var told = new ArrayList<Told>();
    engine.onStep(
        step -> {
          told.add(new Told(step, fixture.position()));
          fixture.tell(step, fixture.position());
        });
    engine.deploy(order());
    engine.create("order", "{\"amount\":20}");
    engine.work("pay");
    List<Map<String, Object>> before = fixture.all(Entity.ELEMENT_INSTANCE);

    // when
    fixture.restart();
    for (Told each : told) fixture.tell(each.step, each.position);
    engine.create("order");

    // then
    assertEquals(before, fixture.all(Entity.ELEMENT_INSTANCE).subList(0, before.size()));
    assertEquals(2, fixture.all(Entity.PROCESS_INSTANCE).size());
    assertEquals(1, fixture.all(Entity.VARIABLE).size());
  }

  @Test
  void shouldNotMistakeARepeatedPositionForAnotherLog() {
    // given
    engine.deploy(order());
    engine.create("order");
    assertEquals(1, fixture.all(Entity.PROCESS_INSTANCE).size());

    // when: a turn without events reaches the writer only while a search waits
    fixture.history().search(1, fixture.position() + 1, Search.one(Entity.PROCESS_INSTANCE, 1L));
    fixture.history().accept(1, fixture.position(), engine.nowMs() + 1, List.of());
    engine.create("order");

    // then
    assertEquals(2, fixture.all(Entity.PROCESS_INSTANCE).size());
  }

  @Test
  void shouldAskForTheWholeLogAgainIfAReplayDiffersInTheMiddle() throws InterruptedException {
    // given
    engine.deploy(order());
    engine.create("order");
    assertEquals(1, fixture.all(Entity.PROCESS_INSTANCE).size());
    fixture.restart();
    var replay = new EngineFixture();
    fixture.follow(replay);

    // when
    replay.deploy(order());
    replay.pass(Duration.ofSeconds(1));
    replay.create("order");

    // then
    String failure = String.valueOf(fixture.failures.poll(10, TimeUnit.SECONDS));
    assertTrue(failure.contains("it is the history of another log"), failure);
    assertEquals(0, fixture.history().inspect(1).toCompletableFuture().join().position());
  }

  @Test
  void shouldAnswerOnceThePositionIsSeen() {
    // given
    engine.deploy(order());
    long next = fixture.position() + 1;

    // when
    var search = Search.one(Entity.PROCESS_INSTANCE, 1L);
    var waiting = fixture.history().search(1, next, search).toCompletableFuture();
    assertFalse(waiting.isDone());
    // A refused command has a position, and changes nothing.
    engine.cancel(4711);

    // then
    assertEquals(0, waiting.join().total());
    assertTrue(fixture.history().writtenPosition(1) >= next);
  }

  @Test
  void shouldForgetEverythingAtAPurge() {
    // given
    engine.deploy(order());
    engine.create("order", "{\"amount\":20}");
    assertEquals(1, fixture.all(Entity.VARIABLE).size());
    engine.create("order");

    // when
    engine.process(new PurgePartition(List.of()));
    engine.deploy(order());
    long newKey = engine.create("order");

    // then
    assertEquals(1, fixture.all(Entity.PROCESS_DEFINITION).size());
    assertEquals(0, fixture.all(Entity.VARIABLE).size());
    assertEquals(
        List.of(newKey),
        fixture.all(Entity.PROCESS_INSTANCE).stream()
            .map(instance -> instance.get("processInstanceKey"))
            .toList());
  }

  @Test
  void shouldKeepItsFilesFromOthers() throws Exception {
    // when
    engine.deploy(order());
    fixture.all(Entity.PROCESS_DEFINITION);

    // then
    try (var files = Files.list(directory.resolve("history"))) {
      for (Path file : files.filter(each -> each.toString().contains(".db")).toList())
        assertEquals(
            "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }
  }

  @Test
  void shouldSayHowToSwitchItOn() {
    // given
    var none =
        new LocalHistory(
            new HistorySettings(false, directory.resolve("none"), Duration.ZERO, 0),
            new SystemTime(),
            DescribedFiles.READER);

    // when
    var search = none.search(1, 0, Search.one(Entity.JOB, 1L)).toCompletableFuture();

    // then
    var thrown = assertThrows(CompletionException.class, search::join);
    String message = assertInstanceOf(HistoryException.class, thrown.getCause()).getMessage();
    assertTrue(message.contains("skep.broker.history.enabled=true"), message);
    assertFalse(Files.exists(directory.resolve("none")));
  }
}
