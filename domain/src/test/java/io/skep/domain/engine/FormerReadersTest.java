package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.Fields;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.encoding.Stored;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;

/// While a cluster is upgraded, brokers of the version before are sent snapshots too, and refuse
/// rows with fields that they do not know.
class FormerReadersTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldStoreJobsWithoutAPriorityAsBefore() {
    // given
    partition.deploy(ModelBuilder.process("order").start("start").task("work"));
    partition.create("order");
    long key = partition.element("work").part(PartKind.JOB);

    // when, then
    assertEquals("work", readJob(partition.state().jobs().get(key)));
  }

  @Test
  void shouldMakeFormerReadersRefuseJobsWithAPriority() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .priority(FakeExpression.variable("number")));
    partition.create("order", "{\"number\":1}");
    long key = partition.element("work").part(PartKind.JOB);

    // when, then
    assertThrows(CorruptStateException.class, () -> readJob(partition.state().jobs().get(key)));
  }

  @Test
  void shouldStoreTasksThatWaitForAListenerAsBefore() {
    // given: former readers refuse a snapshot of a later logic version as a whole
    partition.follow(2);
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .userTask("ask", new Assignment(null, null, null, null, null, null, null))
            .heardBy(JobKind.COMPLETING_LISTENER, "check"));
    partition.create("order");
    long key = partition.element("ask").part(PartKind.USER_TASK);
    partition.process(new CompleteUserTask(key, EngineFixture.json("{}"), "done"));

    // when, then
    assertEquals("done", readWaitingTask(partition.state().userTasks().get(key)));
  }

  /// @return its type
  private static String readJob(Stored job) {
    var type = new String[1];
    read(
        job,
        fields -> {
          type[0] = fields.text(1, "");
          fields.integer(2, 0);
          fields.integer(3, 0);
          fields.text(4, "");
          fields.number(5, 0);
          fields.number(6, 0);
          fields.object(7, null);
          fields.integer(8, 0);
        });
    return type[0];
  }

  /// @return the action that is waited for
  private static String readWaitingTask(Stored task) {
    var action = new String[1];
    read(
        task,
        fields -> {
          readDetails(fields, 1);
          fields.integer(9, 0);
          action[0] = fields.text(10, "");
          readDetails(fields, 11);
          fields.text(19, "");
          fields.object(20, null);
          fields.integer(21, 0);
          fields.flag(22, false);
          fields.number(23, 0);
        });
    return action[0];
  }

  private static void readDetails(Fields fields, int first) {
    fields.text(first, "");
    fields.texts(first + 1, List.of());
    fields.texts(first + 2, List.of());
    fields.text(first + 3, "");
    fields.text(first + 4, "");
    fields.number(first + 5, 0);
    fields.text(first + 6, "");
    fields.integer(first + 7, 0);
  }

  /// @param former has the fields that the version before knew
  private static void read(Stored written, Stored former) {
    new StateReader(new StateWriter().write(written).toBytes()).read(former);
  }
}
