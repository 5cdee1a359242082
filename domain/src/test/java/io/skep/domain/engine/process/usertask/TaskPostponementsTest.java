package io.skep.domain.engine.process.usertask;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.process.usertask.TaskPostponements.EVERYONE;
import static io.skep.domain.engine.process.usertask.TaskPostponements.memberOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.PostponeTask;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.search.JsonMembers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Postponements of user tasks of both kinds.
class TaskPostponementsTest {
  private static final long TOMORROW_MS = EngineFixture.START_MS + Duration.ofDays(1).toMillis();
  private static final Assignment SALES =
      new Assignment(
          null, FakeExpression.texts("sales", List.of("sales")), null, null, null, null, null);

  private final EngineFixture partition = new EngineFixture();

  private long task(boolean hasJob) {
    ModelBuilder start = ModelBuilder.process("order").start("start");
    partition.deploy((hasJob ? start.ask("ask", SALES) : start.userTask("ask", SALES)).end("end"));
    partition.create("order");
    return partition.element("ask").part(hasJob ? PartKind.JOB : PartKind.USER_TASK);
  }

  private Answer run(Command command) {
    return partition.process(command).answer();
  }

  private long untilMs(String member) {
    return TaskPostponements.untilMs(partition.element("ask").taskPostponements(), member);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepEachUsersPostponementWithoutClaimingTheTask(boolean hasJob) {
    // given
    long task = task(hasJob);

    // when
    run(new PostponeTask(task, "ada", TOMORROW_MS));
    run(new PostponeTask(task, "bob", TOMORROW_MS + 1));
    run(new PostponeTask(task, "eve", TOMORROW_MS));
    run(new PostponeTask(task, "eve", 0));
    partition.restart();

    // then
    assertEquals(TOMORROW_MS, untilMs(memberOf("ada")));
    assertEquals(TOMORROW_MS + 1, untilMs(memberOf("bob")));
    assertEquals(2, partition.element("ask").taskPostponements().size());
    assertInstanceOf(Done.class, run(new AssignUserTask(task, "eve", false, "")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldEndPostponementsWhenTheAssigneeChanges(boolean hasJob) {
    // given
    long task = task(hasJob);
    run(new PostponeTask(task, "bob", TOMORROW_MS));
    run(new AssignUserTask(task, "ada", true, ""));
    assertEquals(0, untilMs(memberOf("bob")));
    assertRejected(Reason.INVALID_STATE, run(new PostponeTask(task, "bob", TOMORROW_MS)));
    run(new PostponeTask(task, "ada", TOMORROW_MS));
    run(new AssignUserTask(task, "ada", true, ""));
    assertEquals(TOMORROW_MS, untilMs(EVERYONE));

    // when
    run(new AssignUserTask(task, "bob", true, ""));

    // then
    assertTrue(partition.element("ask").taskPostponements().isEmpty());
  }

  @Test
  void shouldLimitThePostponementsThatHaveNotExpired() {
    // given
    long task = task(false);
    for (int i = 0; i < TaskPostponements.MAX_USERS; i++)
      run(new PostponeTask(task, "user" + i, TOMORROW_MS));
    var oneMore = new PostponeTask(task, "ada", Long.MAX_VALUE);
    assertRejected(Reason.INVALID_STATE, run(oneMore));

    // when
    partition.pass(Duration.ofDays(1));

    // then
    assertInstanceOf(Done.class, run(oneMore));
    assertEquals(1, partition.element("ask").taskPostponements().size());
  }

  @Test
  void shouldRequireThePermissionToCompleteTheTask() {
    var postpone = new PostponeTask(task(false), "ada", TOMORROW_MS);

    assertRejected(Reason.FORBIDDEN, run(PermittedCommand.of(postpone, adaIn("support"))));
    assertInstanceOf(Done.class, run(PermittedCommand.of(postpone, adaIn("sales"))));
  }

  private static Grants adaIn(String group) {
    return new Grants.Builder()
        .onTasks(PermissionType.COMPLETE, TaskProperty.CANDIDATE_GROUPS)
        .build("ada", List.of(group));
  }

  @Test
  void shouldGiveEachUserAMemberOfTheirOwnThatASearchCanName() {
    List<String> users = List.of("", EVERYONE, "a\"b", "a%22b", "CORP\\ada", "a\nb", "Jördis");

    List<String> members = users.stream().map(TaskPostponements::memberOf).distinct().toList();

    assertEquals(users.size(), members.size());
    assertTrue(members.stream().allMatch(JsonMembers::isName), members::toString);
  }
}
