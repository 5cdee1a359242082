package io.skep.domain.engine.process.usertask.listener;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.*;
import java.util.List;
import org.junit.jupiter.api.Test;

class GlobalListenersTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldAskByPriorityAroundThoseOfTheModel() {
    // given
    partition.deploy(model().heardBy(JobKind.COMPLETING_LISTENER, "own"));
    define("d", "last", true, 100, TaskStep.ALL);
    define("c", "third", false, 10, TaskStep.COMPLETING);
    define("b", "second", false, 50, TaskStep.COMPLETING);
    define("a", "first", false, 50, TaskStep.COMPLETING);
    define("e", "never", false, 50, TaskStep.UPDATING);
    partition.create("order");
    // It listens to the creation as well.
    partition.work("last");

    // when
    assertNull(complete());
    partition.restart();

    // then
    for (String type : List.of("first", "second", "third", "own", "last")) {
      assertEquals(1, partition.state().jobs().size(), type);
      partition.complete(partition.activate(type), "{}");
    }
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunTheListenersThatExistedWhenAStepBegan() {
    // given
    partition.deploy(model());
    define("a", "first", false, 60, TaskStep.COMPLETING);
    define("b", "second", false, 50, TaskStep.COMPLETING);
    partition.create("order");
    complete();

    // when
    partition.process(new DeleteGlobalListener("a"));
    partition.process(new DeleteGlobalListener("b"));
    define("c", "third", false, 50, TaskStep.COMPLETING);

    // then
    partition.work("first", "second");
    partition.assertNothingLeft();
  }

  @Test
  void shouldAskBeforeATaskIsCanceled() {
    // given
    partition.deploy(model());
    define("a", "note", false, 50, TaskStep.CANCELING);
    long instance = partition.create("order");

    // when
    partition.cancel(instance);

    // then
    assertTrue(partition.isRunning(instance));
    partition.work("note");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRefuseWhatIsThereAlreadyOrNotThere() {
    // given
    define("a", "note", false, 50, TaskStep.ALL);

    // then
    assertRejected(Reason.ALREADY_EXISTS, create("a", 50));
    assertRejected(Reason.INVALID_ARGUMENT, create("b", 101));
    assertRejected(Reason.NOT_FOUND, partition.process(new DeleteGlobalListener("b")).answer());
    assertRejected(
        Reason.NOT_FOUND,
        partition
            .process(new UpdateGlobalListener(listener("b", 50, ListenerSource.API)))
            .answer());
  }

  @Test
  void shouldPreferWhatIsConfigured() {
    // given
    define("a", "by-client", false, 50, TaskStep.ALL);
    define("b", "by-client", false, 50, TaskStep.ALL);

    // when
    configure(partition, listener("a", 7, ListenerSource.CONFIGURATION));
    configure(partition, listener("c", 7, ListenerSource.CONFIGURATION));

    // then
    assertEquals(List.of("b", "c"), ids(partition));
  }

  @Test
  void shouldKeepWhatIsConfiguredWhenAllIsPurged() {
    // given
    define("a", "by-client", false, 50, TaskStep.ALL);
    configure(partition, listener("c", 7, ListenerSource.CONFIGURATION));

    // when
    partition.process(new PurgePartition(List.of()));

    // then
    assertEquals(List.of("c"), ids(partition));
  }

  @Test
  void shouldBeTheSameOnAllPartitions() {
    // given
    var partitions = new Partitions(3);
    configure(partitions.get(1), listener("c", 7, ListenerSource.CONFIGURATION));

    // when
    var step =
        partitions.get(1).process(new CreateGlobalListener(listener("a", 9, ListenerSource.API)));
    partitions.settle();

    // then
    assertNull(step.answer());
    for (int id = 1; id <= 3; id++) assertEquals(List.of("a", "c"), ids(partitions.get(id)));
    var reply = partitions.get(1).replies().getFirst().answer();
    assertEquals(
        "a", assertInstanceOf(Answer.GlobalListenersRead.class, reply).listeners().getFirst().id());
  }

  private static List<String> ids(EngineFixture partition) {
    return partition.state().globalListeners().all().stream().map(GlobalListener::id).toList();
  }

  private static void configure(EngineFixture partition, GlobalListener... listeners) {
    partition.process(new ConfigureGlobalListeners(List.of(listeners)));
  }

  private static GlobalListener listener(String id, int priority, ListenerSource source) {
    return new GlobalListener(id, List.of(TaskStep.ALL), "note", 3, false, priority, source);
  }

  private Answer create(String id, int priority) {
    return partition
        .process(new CreateGlobalListener(listener(id, priority, ListenerSource.API)))
        .answer();
  }

  private void define(String id, String type, boolean after, int priority, TaskStep step) {
    var listener =
        new GlobalListener(id, List.of(step), type, 3, after, priority, ListenerSource.API);
    assertInstanceOf(
        Answer.GlobalListenersRead.class,
        partition.process(new CreateGlobalListener(listener)).answer());
  }

  private Answer complete() {
    long key = partition.element("ask").part(PartKind.USER_TASK);
    return partition.process(new CompleteUserTask(key, json("{}"), "")).answer();
  }

  private static ModelBuilder model() {
    return ModelBuilder.process("order")
        .start("start")
        .userTask("ask", new Assignment(null, null, null, null, null, null, null));
  }
}
