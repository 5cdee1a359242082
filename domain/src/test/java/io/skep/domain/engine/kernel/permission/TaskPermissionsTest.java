package io.skep.domain.engine.kernel.permission;

import static io.skep.domain.access.PermissionType.CLAIM;
import static io.skep.domain.access.PermissionType.COMPLETE;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.kernel.permission.Granted.onProcesses;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskProperty;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.PermittedCommand;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskPermissionsTest {
  private static final JsonObject NONE = json("{}");
  private static final Grants WORKER =
      new Granted()
          .onTasks(CLAIM, TaskProperty.CANDIDATE_GROUPS)
          .onTasks(CLAIM, TaskProperty.CANDIDATE_USERS)
          .onTasks(COMPLETE, TaskProperty.ASSIGNEE)
          .build();

  private final EngineFixture partition = new EngineFixture();

  private static Assignment forGroup(String group) {
    var groups = FakeExpression.texts(group, List.of(group));
    return new Assignment(null, groups, null, null, null, null, null);
  }

  private long task(String group) {
    partition.deploy(
        ModelBuilder.process("order").start("start").userTask("ask", forGroup(group)).end("end"));
    partition.create("order");
    return partition.element("ask").part(PartKind.USER_TASK);
  }

  private Answer run(Command command, Grants grants) {
    return partition.process(PermittedCommand.of(command, grants)).answer();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldLetACandidateClaimForThemselvesOnly(boolean allowOverride) {
    long task = task("sales");
    assertRejected(
        Reason.FORBIDDEN, run(new AssignUserTask(task, "bob", allowOverride, ""), WORKER));
    assertInstanceOf(Done.class, run(new AssignUserTask(task, "ada", allowOverride, ""), WORKER));
  }

  @Test
  void shouldNotLetAClaimTakeAnotherUsersTask() {
    // given
    long task = task("sales");
    partition.process(new AssignUserTask(task, "bob", true, ""));

    for (Grants claiming : List.of(WORKER, onProcesses(PermissionType.CLAIM_USER_TASK, "*"))) {
      // then
      assertRejected(Reason.FORBIDDEN, run(new AssignUserTask(task, "ada", true, ""), claiming));
      assertRejected(Reason.FORBIDDEN, run(new AssignUserTask(task, "", true, ""), claiming));
      assertRejected(
          Reason.INVALID_STATE, run(new AssignUserTask(task, "ada", false, ""), claiming));
    }
    assertInstanceOf(
        Done.class,
        run(
            new AssignUserTask(task, "ada", true, ""),
            onProcesses(PermissionType.UPDATE_USER_TASK, "order")));
  }

  @Test
  void shouldRefuseTheTasksOfOtherGroups() {
    long task = task("legal");
    assertRejected(Reason.FORBIDDEN, run(new AssignUserTask(task, "ada", false, ""), WORKER));
  }

  @Test
  void shouldNotTreatANamelessClientAsTheAssigneeOfAnUnassignedTask() {
    // given
    long task = task("sales");
    var permit = new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.CLAIM_USER_TASK);
    Grants client =
        new Grants.Builder()
            .on(permit, "order")
            .onTasks(COMPLETE, TaskProperty.ASSIGNEE)
            .build("", List.of());

    // then
    assertRejected(Reason.FORBIDDEN, run(new AssignUserTask(task, "", true, ""), client));
    assertRejected(Reason.FORBIDDEN, run(new CompleteUserTask(task, NONE, ""), client));
  }

  @Test
  void shouldCheckTheTaskAsItIsWhenTheCommandRuns() {
    // given
    long task = task("sales");
    partition.process(new AssignUserTask(task, "ada", true, ""));
    Command completion = PermittedCommand.of(new CompleteUserTask(task, NONE, ""), WORKER);

    // when
    partition.process(new AssignUserTask(task, "bob", true, ""));

    // then
    assertRejected(Reason.FORBIDDEN, partition.process(completion).answer());
    partition.process(new AssignUserTask(task, "ada", true, ""));
    assertInstanceOf(Done.class, partition.process(completion).answer());
  }

  @Test
  void shouldRequireTheUpdatePermissionToChangeATask() {
    // given
    long task = task("sales");
    var update = new UpdateUserTask(task, json("{\"priority\":7}"), "");
    Grants own =
        new Granted().onTasks(PermissionType.UPDATE, TaskProperty.CANDIDATE_GROUPS).build();

    // then
    assertRejected(Reason.FORBIDDEN, run(update, WORKER));
    assertRejected(
        Reason.FORBIDDEN, run(update, onProcesses(PermissionType.UPDATE_PROCESS_INSTANCE, "*")));
    assertRejected(
        Reason.FORBIDDEN, run(update, onProcesses(PermissionType.UPDATE_USER_TASK, "other")));
    assertInstanceOf(Done.class, run(update, own));
    assertInstanceOf(Done.class, run(new AssignUserTask(task, "ada", false, ""), own));
  }

  @Test
  void shouldLetTaskPermissionsCompleteOnlyTheJobOfAPermittedTask() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .ask("first", forGroup("sales"))
            .ask("second", forGroup("legal"))
            .task("work")
            .end("end"));
    partition.create("order");
    long own = partition.element("first").part(PartKind.JOB);
    Grants grants = new Granted().onTasks(COMPLETE, TaskProperty.CANDIDATE_GROUPS).build();

    // then
    assertRejected(Reason.FORBIDDEN, run(new CompleteJob(own, NONE), grants));
    assertRejected(Reason.FORBIDDEN, run(new FailJob(own, 0, 0, "", NONE), grants));
    assertInstanceOf(Done.class, asTask("first", grants));
    assertRejected(Reason.FORBIDDEN, asTask("second", grants));
    Grants onProcess = onProcesses(PermissionType.COMPLETE_USER_TASK, "order");
    assertInstanceOf(Done.class, asTask("second", onProcess));
    assertRejected(Reason.FORBIDDEN, asTask("work", onProcess));
  }

  private Answer asTask(String elementId, Grants grants) {
    var complete = new CompleteJob(partition.element(elementId).part(PartKind.JOB), NONE);
    return partition.process(PermittedCommand.ofTask(complete, grants)).answer();
  }
}
