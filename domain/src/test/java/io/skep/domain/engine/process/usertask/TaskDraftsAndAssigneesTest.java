package io.skep.domain.engine.process.usertask;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.admin.envelope.RestrictedCommand;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What tasks of both kinds keep beside their model: who has one with a job, and drafts.
class TaskDraftsAndAssigneesTest {
  private static final Assignment SALES =
      new Assignment(
          null, FakeExpression.texts("sales", List.of("sales")), null, null, null, null, null);

  private final EngineFixture partition = new EngineFixture();
  private long instance;

  private static ModelBuilder model(boolean hasJob) {
    ModelBuilder start = ModelBuilder.process("order").start("start");
    return (hasJob ? start.ask("ask", SALES) : start.userTask("ask", SALES)).end("end");
  }

  private long task(boolean hasJob) {
    partition.deploy(model(hasJob));
    instance = partition.create("order");
    return partition.element("ask").part(hasJob ? PartKind.JOB : PartKind.USER_TASK);
  }

  private Answer run(Command command) {
    return partition.process(command).answer();
  }

  private static Command claim(long task, String assignee) {
    return new AssignUserTask(task, assignee, false, "");
  }

  private static Command save(long task, String variables) {
    return new SaveTaskDraft(task, json(variables));
  }

  private String assignee(long job) {
    return UserJobTask.peopleOf(partition.state().jobs().get(job).origin().headers()).assignee();
  }

  private String draft() {
    long key = partition.element("ask").part(PartKind.TASK_DRAFT);
    return key == 0 ? null : partition.state().userTasks().draft(key).variables().toString();
  }

  @Test
  void shouldKeepTheAssigneeOfAJobAndPassItToTheWorker() {
    long job = task(true);

    assertInstanceOf(Done.class, run(claim(job, "ada")));
    partition.restart();

    assertRejected(Reason.INVALID_STATE, run(claim(job, "bob")));
    assertEquals("ada", assignee(job));
    UserTaskDetails told =
        UserJobTask.peopleOf(partition.activate(UserJobTask.JOB_TYPE).customHeaders());
    assertEquals("ada", told.assignee());
    assertEquals(List.of("sales"), told.candidateGroups());
    run(new AssignUserTask(job, "", true, ""));
    assertEquals("", assignee(job));
  }

  @Test
  void shouldAssignNoOtherJob() {
    partition.deploy(ModelBuilder.process("order").start("start").task("work").end("end"));
    partition.create("order");
    long job = partition.activate("work").key();

    assertRejected(Reason.NOT_FOUND, run(claim(job, "ada")));
    assertRejected(Reason.NOT_FOUND, run(save(job, "{\"n\":1}")));
  }

  @Test
  void shouldFindNoJobInAnEntryOfLogicVersion6() {
    partition.follow(6);

    assertRejected(Reason.NOT_FOUND, run(claim(task(true), "ada")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTheLastDraftUntilTheTaskIsCompleted(boolean hasJob) {
    long task = task(hasJob);

    run(save(task, "{\"a\":1}"));
    run(save(task, "{}"));
    assertNull(draft());
    run(save(task, "{\"b\":2}"));
    run(save(task, "{\"c\":3}"));
    partition.restart();

    assertEquals("{\"c\":3}", draft());
    assertEquals("{}", partition.variables(instance));
    run(hasJob ? new CompleteJob(task, json("{}")) : new CompleteUserTask(task, json("{}"), ""));
    assertFalse(partition.isRunning(instance));
    assertEquals(0, partition.state().elements().parts(PartKind.TASK_DRAFT).size());
  }

  @Test
  void shouldDropADraftWhileListenersHearOfTheCancellation() {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("ask", SALES)
            .heardBy(JobKind.CANCELING_LISTENER, "told"));
    instance = partition.create("order");
    long task = partition.element("ask").part(PartKind.USER_TASK);
    run(save(task, "{\"n\":1}"));

    partition.cancel(instance);

    assertNull(draft());
    assertRejected(Reason.INVALID_STATE, run(save(task, "{\"n\":2}")));
    partition.work("told");
    assertFalse(partition.isRunning(instance));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldChangeNothingWhileTheInstanceIsSuspended(boolean hasJob) {
    long task = task(hasJob);
    run(save(task, "{\"n\":1}"));

    run(new SuspendProcessInstance(instance));

    assertRejected(Reason.INVALID_STATE, run(claim(task, "ada")));
    assertRejected(Reason.INVALID_STATE, run(save(task, "{}")));
    assertEquals("{\"n\":1}", draft());
  }

  @Test
  void shouldKeepAssigneeAndDraftWhenAMigrationMakesAUserTaskOfAJob() {
    long job = task(true);
    run(claim(job, "ada"));
    run(save(job, "{\"n\":1}"));
    long target = partition.deploy(model(false)).key();

    run(new MigrateProcessInstance(instance, target, List.of(new Mapping("ask", "ask"))));

    long task = partition.element("ask").part(PartKind.USER_TASK);
    assertEquals("ada", partition.state().userTasks().get(task).details().assignee());
    assertEquals("{\"n\":1}", draft());
  }

  @Test
  void shouldLimitTheDraftsOfAnInstanceTogether() {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .parallel("fork")
            .ask("ask", SALES)
            .at("fork")
            .ask("other", SALES));
    partition.create("order");
    long first = partition.element("ask").part(PartKind.JOB);
    long second = partition.element("other").part(PartKind.JOB);
    String half = "{\"text\":\"%s\"}".formatted("x".repeat(TaskDrafts.MAX_BYTES / 2));

    assertInstanceOf(Done.class, run(save(first, half)));
    assertRejected(Reason.INVALID_ARGUMENT, run(save(second, half)));
    run(save(first, "{}"));
    assertInstanceOf(Done.class, run(save(second, half)));
  }

  @Test
  void shouldCheckPermissionsAgainstTheCurrentAssignment() {
    long job = task(true);
    Grants ada =
        new Grants.Builder()
            .onTasks(PermissionType.CLAIM, TaskProperty.CANDIDATE_GROUPS)
            .onTasks(PermissionType.COMPLETE, TaskProperty.ASSIGNEE)
            .build("ada", List.of("sales"));

    assertRejected(Reason.FORBIDDEN, run(PermittedCommand.of(save(job, "{\"n\":1}"), ada)));
    assertRejected(Reason.FORBIDDEN, run(PermittedCommand.of(claim(job, "bob"), ada)));
    assertInstanceOf(Done.class, run(PermittedCommand.of(claim(job, "ada"), ada)));
    assertInstanceOf(Done.class, run(PermittedCommand.of(save(job, "{\"n\":1}"), ada)));
    assertInstanceOf(
        Done.class, run(PermittedCommand.ofTask(new CompleteJob(job, json("{}")), ada)));
  }

  @Test
  void shouldFindNoTaskOfAnotherTenant() {
    long job = task(true);

    assertRejected(
        Reason.NOT_FOUND, run(RestrictedCommand.of(claim(job, "ada"), List.of("other"))));
    assertRejected(Reason.NOT_FOUND, run(RestrictedCommand.of(save(job, "{}"), List.of("other"))));
  }
}
