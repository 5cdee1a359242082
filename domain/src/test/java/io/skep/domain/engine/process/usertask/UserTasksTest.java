package io.skep.domain.engine.process.usertask;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.UpdateUserTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import io.skep.domain.expression.StaticText;
import java.util.List;
import org.junit.jupiter.api.Test;

class UserTasksTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldBeThereForThoseWhomTheModelNames() {
    // given
    deploy(FakeExpression.variable("boss"), StaticText.of("80"));

    // when
    partition.create("order", "{\"boss\":\"ada\"}");

    // then
    UserTaskDetails details = task().details();
    assertEquals("ada", details.assignee());
    assertEquals(80, details.priority());
    assertEquals(
        List.of(
            "USER_TASK ask CREATING",
            "USER_TASK ask CREATED",
            "USER_TASK ask ASSIGNING",
            "USER_TASK ask ASSIGNED"),
        partition.trace().stream()
            .filter(
                line -> line.startsWith("USER_TASK ask C") || line.startsWith("USER_TASK ask A"))
            .toList());
  }

  @Test
  void shouldContinueWithTheVariablesOfTheCompletion() {
    // given
    deploy(null, null);
    long request = partition.createAwaiting("order", "{}");

    // when
    run(new CompleteUserTask(task().key(), json("{\"approved\":true}"), ""));

    // then
    assertEquals("{\"approved\":true}", partition.resultOf(request));
    partition.assertNothingLeft();
    assertEquals(0, partition.state().userTasks().size());
  }

  @Test
  void shouldBeClaimedOnceOnly() {
    // given
    deploy(null, null);
    partition.create("order");
    run(new AssignUserTask(task().key(), "ada", false, ""));

    // when
    var second = partition.process(new AssignUserTask(task().key(), "bob", false, "")).answer();
    assertEquals("ada", task().details().assignee());
    run(new AssignUserTask(task().key(), "bob", true, ""));

    // then
    assertRejected(Reason.INVALID_STATE, second);
    assertEquals("bob", task().details().assignee());
    run(new AssignUserTask(task().key(), "", true, "unassign"));
    assertEquals("", task().details().assignee());
  }

  @Test
  void shouldChangeOnlyWhatIsAskedFor() {
    // given
    deploy(null, StaticText.of("7"));
    partition.create("order");

    // when
    var changes = json("{\"candidateGroups\":[\"sales\"],\"dueDate\":\"2030-01-01T00:00:00Z\"}");
    run(new UpdateUserTask(task().key(), changes, ""));

    // then
    assertEquals(List.of("sales"), task().details().candidateGroups());
    assertEquals("2030-01-01T00:00:00Z", task().details().dueDate());
    assertEquals(7, task().details().priority());
  }

  @Test
  void shouldRefuseChangesThatMakeNoSense() {
    // given
    deploy(null, null);
    partition.create("order");

    // when, then
    for (String changes :
        List.of(
            "{\"priority\":101}",
            "{\"priority\":1.5}",
            "{\"dueDate\":\"tomorrow\"}",
            "{\"candidateUsers\":[1]}",
            "{\"colour\":\"red\"}"))
      assertRejected(
          Reason.INVALID_ARGUMENT,
          partition.process(new UpdateUserTask(task().key(), json(changes), "")).answer());
  }

  @Test
  void shouldEndWithItsInstance() {
    // given
    deploy(null, null);
    long instance = partition.create("order");
    long key = task().key();

    // when
    partition.cancel(instance);

    // then
    partition.assertNothingLeft();
    assertRejected(
        Reason.NOT_FOUND, partition.process(new CompleteUserTask(key, json("{}"), "")).answer());
  }

  @Test
  void shouldWaitForItsForm() {
    // given
    var form = new Assignment.Form(StaticText.string("survey"), Binding.LATEST);
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("ask", new Assignment(null, null, null, null, null, null, form)));

    // when
    partition.create("order");

    // then
    assertEquals(IncidentType.FORM_NOT_FOUND, partition.incident().type());
  }

  private void run(UserTaskCommand command) {
    assertInstanceOf(Answer.Done.class, partition.process(command).answer());
  }

  private UserTask task() {
    return partition.state().userTasks().get(partition.element("ask").part(PartKind.USER_TASK));
  }

  private void deploy(Expression assignee, Expression priority) {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("ask", new Assignment(assignee, null, null, null, null, priority, null))
            .end("end"));
  }
}
