package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.usertask.UserTaskCommand;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.value.UserTaskState;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tasks for people, with and without jobs, and what was entered to complete them.
class TasksTest {
  static final Assignment ANYBODY = new Assignment(null, null, null, null, null, null, null);

  @TempDir private Path directory;
  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open() {
    fixture = new HistoryFixture(new HistorySettings(true, directory, Duration.ofDays(1), 1_000));
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private static ModelBuilder process() {
    return ModelBuilder.process("order").start("start");
  }

  private Map<String, Object> task() {
    return fixture.all(Entity.TASK).getFirst();
  }

  private long key() {
    return (long) task().get("userTaskKey");
  }

  @Test
  void shouldShowAJobAsTheTaskThatItsHeadersDescribe() {
    // given
    var assignment =
        new Assignment(
            StaticText.string("ada"),
            FakeExpression.variable("groups"),
            null,
            StaticText.string("2030-01-02T03:04+01:00[Europe/Berlin]"),
            StaticText.string("2030-01-01T00:00:00.123456Z"),
            null,
            new Assignment.Form(StaticText.string("camunda-forms:bpmn:one"), null));
    engine.deploy(process().ask("approve", assignment).headers("{\"a\":\"b\"}"));

    // when
    var create = EngineFixture.createCommand("order", "{\"groups\":[\"sales\",\"hr\"]}");
    engine.process(create.with(List.of(), new InstanceDetails(List.of(), "A1", List.of())));

    // then
    Map<String, Object> task = task();
    assertEquals(fixture.all(Entity.JOB).getFirst().get("jobKey"), task.get("userTaskKey"));
    assertEquals(
        List.of(
            "JOB",
            "CREATED",
            "ada",
            List.of("sales", "hr"),
            Instant.parse("2030-01-02T02:04:00Z").toEpochMilli(),
            Instant.parse("2030-01-01T00:00:00.123Z").toEpochMilli(),
            "camunda-forms:bpmn:one",
            "{\"a\":\"b\"}",
            "A1"),
        Stream.of(
                "implementation state assignee candidateGroups dueDate followUpDate externalFormReference customHeaders businessId"
                    .split(" "))
            .map(task::get)
            .toList());
    Condition its =
        Condition.all(
            TaskFields.STATE.equalTo(UserTaskState.CREATED), TaskFields.BUSINESS_ID.equalTo("A1"));
    assertEquals(List.of(task), fixture.all(Entity.TASK, its));
    assertEquals(List.of(), fixture.all(Entity.USER_TASK));
  }

  @Test
  void shouldTakeHeadersThatCannotBeReadForAbsent() {
    String headers =
        """
        {"@candidateGroups": "[\\"a\\", 1]", "@candidateUsers": "ada, bob", "@dueDate": "now",
         "@followUpDate": "2030-13-45Tnoon", "@formKey": "12 forms"}
        """;
    engine.deploy(
        process().ask("approve", ANYBODY).headers(headers.replace("@", "io.camunda.zeebe:")));

    engine.create("order");

    Map<String, Object> task = task();
    assertEquals(List.of(), task.get("candidateGroups"));
    assertEquals(List.of(), task.get("candidateUsers"));
    assertFalse(Stream.of("dueDate", "followUpDate", "formKey").anyMatch(task::containsKey));
    assertEquals("12 forms", task.get("externalFormReference"));
  }

  @Test
  void shouldKeepWhatWasEnteredForAJobAndByWhom() {
    // given
    engine.deploy(process().ask("approve", ANYBODY).task("ship"));
    engine.create("order");

    // when
    engine.process(new AttributedCommand(new CompleteJob(key(), json("{\"ok\":true}")), "ada"));
    engine.complete(engine.activate("ship"), "{\"ok\":false}");

    // then
    assertEquals("COMPLETED", task().get("state"));
    assertEquals("ada", task().get("completedBy"));
    assertEquals("{\"ok\":true}", task().get("completionVariables"));
    assertEquals(1, fixture.all(Entity.TASK_ENTRY).size());
  }

  @Test
  void shouldShowWhoHasAJobNowAndItsDraftWhileItIsOpen() {
    // given
    engine.deploy(process().ask("approve", ANYBODY));
    long instance = engine.create("order");

    // when
    engine.process(new UserTaskCommand.AssignUserTask(key(), "ada", false, ""));
    engine.process(new UserTaskCommand.SaveTaskDraft(key(), json("{\"n\":1}")));
    assertEquals("ada", task().get("assignee"));
    engine.process(new UserTaskCommand.SaveTaskDraft(key(), json("{\"n\":2}")));
    engine.process(new UserTaskCommand.AssignUserTask(key(), "", true, ""));

    // then
    assertNull(task().get("assignee"));
    assertEquals(
        List.of("{\"n\":2}"),
        fixture.all(Entity.TASK_ENTRY).stream().map(entry -> entry.get("variables")).toList());
    engine.cancel(instance);
    assertEquals(List.of(), fixture.all(Entity.TASK_ENTRY));
  }

  @Test
  void shouldShowAJobThatEndsOtherwiseAsCanceled() {
    engine.deploy(process().ask("approve", ANYBODY));

    engine.cancel(engine.create("order"));

    assertEquals("CANCELED", task().get("state"));
    assertEquals(engine.nowMs(), task().get("completionDate"));
  }

  @Test
  void shouldKeepOnlyTheCompletionThatListenersLetThrough() {
    // given
    engine.deploy(
        process().userTask("approve", ANYBODY).heardBy(JobKind.COMPLETING_LISTENER, "check"));
    engine.create("order");

    // when one is denied
    engine.process(
        new AttributedCommand(new CompleteUserTask(key(), json("{\"n\":1}"), ""), "bob"));
    assertNull(task().get("completedBy"));
    var denial = new JobResult(true, "no", json("{}"));
    engine.process(new CompleteJob(engine.activate("check").key(), json("{}"), denial));

    // then
    assertEquals(List.of(), fixture.all(Entity.TASK_ENTRY));

    // when the next is not
    engine.process(
        new AttributedCommand(new CompleteUserTask(key(), json("{\"n\":2}"), ""), "ada"));
    engine.work("check");

    // then
    assertEquals("USER_TASK", task().get("implementation"));
    assertEquals("ada", task().get("completedBy"));
    assertEquals("{\"n\":2}", task().get("completionVariables"));
  }

  @Test
  @Tag("slow")
  void shouldDropWhatWasEnteredWithItsInstance() {
    engine.deploy(process().userTask("approve", ANYBODY));
    engine.create("order");
    engine.process(new CompleteUserTask(key(), json("{\"n\":1}"), ""));
    assertEquals(1, fixture.all(Entity.TASK_ENTRY).size());

    engine.pass(Duration.ofDays(2));
    fixture.expire();

    assertEquals(List.of(), fixture.all(Entity.TASK_ENTRY));
  }

  @Test
  void shouldShowTheJobsInAFileOfAnOlderVersion() throws Exception {
    // given
    engine.deploy(process().ask("approve", ANYBODY));
    engine.create("order");
    long key = key();
    fixture.close();
    EarlierRelease.downgrade(fixture.history().database(1));
    try (Connection file = file();
        Statement statement = file.createStatement()) {
      statement.execute("DROP TABLE task_entry");
    }

    // when
    fixture.restart();
    engine.complete(engine.activate(UserJobTask.JOB_TYPE), "{\"n\":1}");

    // then
    assertEquals(key, key());
    assertEquals("{\"n\":1}", task().get("completionVariables"));
  }

  private Connection file() throws SQLException {
    return DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("partition-1.db"));
  }
}
