package io.skep.adapter.history;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.admin.notification.NotificationCommand.StartNotification;
import io.skep.domain.engine.admin.notification.NotificationProgress.Mark;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.job.JobResult;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.expression.StaticText;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What notifications read in the history, and what they leave there.
class TaskChangeTimesTest {
  private static final Assignment TO_ADA =
      new Assignment(StaticText.string("ada"), null, null, null, null, null, null);

  private HistoryFixture fixture;
  private EngineFixture engine;

  @BeforeEach
  void open(@TempDir Path directory) {
    fixture = new HistoryFixture(directory);
    engine = fixture.engine;
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private static ModelBuilder process() {
    return ModelBuilder.process("order").start("start");
  }

  /// Returns the key of its task.
  private long start(ModelBuilder model) {
    engine.deploy(model);
    engine.create("order");
    return (long) fixture.all(Entity.TASK).getFirst().get("userTaskKey");
  }

  private void aSecondLater(Command command) {
    engine.pass(Duration.ofSeconds(1));
    engine.process(command);
  }

  /// Seconds since the start, as a filter finds them.
  private Long secondsOf(TypedField<Long> date) {
    Condition isSet = Condition.all(TaskFields.isOpen(), date.compare(Operator.GREATER, 0L));
    List<Map<String, Object>> found = fixture.all(Entity.TASK, isSet);
    return found.isEmpty() ? null : ((long) found.getFirst().get(date.name()) - START_MS) / 1_000;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldKeepWhenATaskOfEitherKindGotItsAssignee(boolean isNative) {
    long key =
        start(isNative ? process().userTask("approve", TO_ADA) : process().ask("approve", TO_ADA));
    assertEquals(0, secondsOf(TaskFields.ASSIGNMENT_DATE));

    aSecondLater(new AssignUserTask(key, "bob", true, ""));
    assertEquals(1, secondsOf(TaskFields.ASSIGNMENT_DATE));

    aSecondLater(new AssignUserTask(key, "", true, ""));
    assertNull(secondsOf(TaskFields.ASSIGNMENT_DATE));
  }

  @Test
  void shouldNotCountAClaimAsAnAssignment() {
    long key = start(process().userTask("approve", TO_ADA));

    aSecondLater(new AssignUserTask(key, "bob", true, "claim"));

    assertNull(secondsOf(TaskFields.ASSIGNMENT_DATE));
  }

  @Test
  void shouldDistinguishAClaimFromAnAssignmentByItsCaller() {
    long key = start(process().userTask("approve", TO_ADA));

    aSecondLater(Envelopes.named(new AssignUserTask(key, "bob", true, ""), "bob"));
    assertNull(secondsOf(TaskFields.ASSIGNMENT_DATE));

    aSecondLater(new AssignUserTask(key, "", true, ""));
    aSecondLater(Envelopes.named(new AssignUserTask(key, "eve", false, ""), "bob"));
    assertEquals(3, secondsOf(TaskFields.ASSIGNMENT_DATE));
  }

  @Test
  void shouldKeepWhenATaskBecomesOverdueUnlessAListenerDeniesItsDueDate() {
    // given
    long key =
        start(process().userTask("approve", TO_ADA).heardBy(JobKind.UPDATING_LISTENER, "check"));
    var update = new UpdateUserTask(key, json("{\"dueDate\":\"2020-01-01T00:00:00Z\"}"), "");

    // when
    aSecondLater(update);
    var denial = new JobResult(true, "no", json("{}"));
    aSecondLater(new CompleteJob(engine.activate("check").key(), json("{}"), denial));
    assertNull(secondsOf(TaskFields.OVERDUE_DATE));
    aSecondLater(update);
    aSecondLater(new CompleteJob(engine.activate("check").key(), json("{}")));

    // then
    assertEquals(4, secondsOf(TaskFields.OVERDUE_DATE));
    assertEquals(0, secondsOf(TaskFields.ASSIGNMENT_DATE));
  }

  @Test
  void shouldRecordANotificationAsTheStartOfItsInstanceSoThatItCanBeReplayed() {
    engine.deploy(process().task("send"));
    var mark = new Mark(EngineFixture.TENANT, "TASK_OVERDUE", 1);

    engine.process(new StartNotification(mark, 0, "order", json("{\"notification\":1}")));

    Map<String, Object> cause = fixture.all(Entity.CAUSE).getFirst();
    assertEquals("START", cause.get("type"));
    assertEquals("{\"notification\":1}", cause.get("variables"));
  }
}
