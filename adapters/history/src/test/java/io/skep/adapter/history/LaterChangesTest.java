package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DistributeDeletion;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.view.Entity;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Items that are changed by events of other items.
@Timeout(60)
class LaterChangesTest {
  private static final Assignment NOBODY = new Assignment(null, null, null, null, null, null, null);

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(directory);
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private List<Object> of(Entity entity, String field) {
    return fixture.all(entity).stream().map(each -> each.get(field)).toList();
  }

  private static ModelBuilder waiting(String prefix) {
    return ModelBuilder.process(prefix)
        .start("start")
        .parallel("fork")
        .task(prefix + "-work")
        .at("fork")
        .userTask(prefix + "-ask", NOBODY)
        .at("fork")
        .waitFor(prefix + "-pause", Events.after("PT1H"))
        .at("fork")
        .waitFor(prefix + "-call", Events.signal("bell"))
        .at("fork")
        .waitFor(prefix + "-mail", Events.message("letter", "id"));
  }

  @Test
  void shouldFindWhatAMigratedInstanceWaitsForAtItsNewElements() {
    // given
    engine.deploy(waiting("old"));
    long target = engine.deploy(waiting("new")).key();
    long instance = engine.create("old", "{\"id\":\"a\"}");
    List<String> names = List.of("-ask", "-call", "-mail", "-pause", "-work");
    assertEquals(names.size(), of(Entity.WAIT_STATE, "elementId").size());

    // when
    var mappings = names.stream().map(name -> new Mapping("old" + name, "new" + name)).toList();
    engine.process(new MigrateProcessInstance(instance, target, mappings));

    // then
    assertEquals(
        names.stream().map("new"::concat).toList(),
        of(Entity.WAIT_STATE, "elementId").stream().sorted().toList());
    Stream.of(Entity.JOB, Entity.USER_TASK, Entity.MESSAGE_SUBSCRIPTION)
        .forEach(entity -> assertEquals(List.of(target), of(entity, "processDefinitionKey")));
  }

  @Test
  void shouldEndAJobWithItsErrorOnlyIfThatIsCaught() {
    // given
    engine.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("pay")
            .interruptedBy("refused", Events.error("NO"))
            .end("end"));
    engine.create("order");
    long stuck = engine.create("order");

    // when
    engine.throwError(engine.activate("pay"), "NO", "{}");
    engine.throwError(engine.activate("pay"), "OTHER", "{}");

    // then
    assertEquals(List.of("ERROR_THROWN", "ERROR_THROWN"), of(Entity.JOB, "state"));
    assertNotNull(of(Entity.JOB, "endTime").getFirst());
    assertNull(of(Entity.JOB, "endTime").getLast());
    assertEquals(true, of(Entity.JOB, "isReleased").getLast(), "its worker has it no more");

    // when
    engine.cancel(stuck);

    // then
    assertEquals(List.of("ERROR_THROWN", "CANCELED"), of(Entity.JOB, "state"));
  }

  @Test
  void shouldSayWhichListenerHasDeniedAStepAndWhy() {
    // given
    engine.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("approve", NOBODY)
            .heardBy(JobKind.COMPLETING_LISTENER, "first")
            .heardBy(JobKind.COMPLETING_LISTENER, "second"));
    engine.create("order");
    long task = (long) of(Entity.USER_TASK, "userTaskKey").getFirst();
    engine.process(new CompleteUserTask(task, json("{}"), ""));
    engine.work("first");

    // when
    var denial = new JobResult(true, "too dear", json("{}"));
    engine.process(new CompleteJob(engine.activate("second").key(), json("{}"), denial));

    // then
    assertEquals(List.of(false, true), of(Entity.JOB, "isDenied"));
    assertEquals("too dear", of(Entity.JOB, "deniedReason").getLast());
  }

  @Test
  void shouldCallADefinitionDeletedOnceItsLastInstanceHasEnded() {
    // given
    long key = engine.deploy(ModelBuilder.process("order").start("start").task("pay")).key();
    engine.create("order");
    engine.create("order");
    engine.process(new DistributeDeletion(key));
    engine.complete(engine.activate("pay"), "{}");
    assertEquals(List.of("DRAINING"), of(Entity.PROCESS_DEFINITION, "state"));

    // when: the files are lost
    try (var other = new HistoryFixture(directory.resolve("other"))) {
      other.history().startAfter(1, fixture.position(), new EngineSurvey(engine.engine())::next);

      // then
      assertEquals("DRAINING", other.all(Entity.PROCESS_DEFINITION).getFirst().get("state"));
    }

    // when
    engine.work("pay");

    // then
    assertEquals(List.of("DELETED"), of(Entity.PROCESS_DEFINITION, "state"));
  }
}
