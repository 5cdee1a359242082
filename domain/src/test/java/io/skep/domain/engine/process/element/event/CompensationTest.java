package io.skep.domain.engine.process.element.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CompensationTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  /// A task with a handler that undoes it.
  private static ModelBuilder undoable(ModelBuilder model, String task) {
    return model.task(task).undoneBy("undo-" + task + "-event", "undo-" + task);
  }

  @Test
  void shouldWaitForTheHandlerOfACompletedActivity() {
    // given
    partition.deploy(undoable(order(), "book").undo("undo").task("after"));
    partition.create("order");
    partition.complete(partition.activate("book"), "{\"booking\":1}");
    partition.trace();

    // when
    ActivatedJob undo = partition.activate("undo-book");
    assertEquals(0, partition.activate("after", 1).size());
    partition.complete(undo, "{\"undone\":true}");

    // then
    assertEquals(
        List.of(
            "SERVICE_TASK undo-book ELEMENT_COMPLETING",
            "SERVICE_TASK undo-book ELEMENT_COMPLETED",
            "INTERMEDIATE_THROW_EVENT undo ELEMENT_COMPLETING",
            "INTERMEDIATE_THROW_EVENT undo ELEMENT_COMPLETED"),
        partition.elementTrace().subList(0, 4));
    assertEquals(
        "{\"booking\":1,\"undone\":true}", partition.activate("after").variables().toString());
  }

  @Test
  void shouldEnterTheEventAndThenTheHandler() {
    // given
    partition.deploy(undoable(order(), "book").undo("undo"));
    partition.create("order");
    ActivatedJob book = partition.activate("book");
    partition.trace();

    // when
    partition.complete(book, "{}");

    // then
    assertEquals(
        List.of(
            "INTERMEDIATE_THROW_EVENT undo ELEMENT_ACTIVATING",
            "INTERMEDIATE_THROW_EVENT undo ELEMENT_ACTIVATED",
            "BOUNDARY_EVENT undo-book-event ELEMENT_ACTIVATING",
            "BOUNDARY_EVENT undo-book-event ELEMENT_ACTIVATED",
            "BOUNDARY_EVENT undo-book-event ELEMENT_COMPLETING",
            "BOUNDARY_EVENT undo-book-event ELEMENT_COMPLETED",
            "SERVICE_TASK undo-book ELEMENT_ACTIVATING",
            "SERVICE_TASK undo-book ELEMENT_ACTIVATED"),
        partition.elementTrace().subList(3, 11));
    partition.work("undo-book");
    partition.assertNothingLeft();
  }

  @Test
  void shouldRunAllHandlersAtOnceAndEachOnce() {
    // given
    partition.deploy(undoable(undoable(order(), "book"), "pay").undo("undo").undo("again"));
    partition.create("order");
    partition.work("book");

    // when
    partition.work("pay");

    // then
    assertEquals(1, partition.elements("undo-book").size());
    assertEquals(1, partition.elements("undo-pay").size());
    partition.work("undo-book", "undo-pay");
    partition.assertNothingLeft();
  }

  @Test
  void shouldUndoWhatWasCompletedAsOftenAsThatWas() {
    // given
    partition.deploy(
        undoable(order().exclusive("again"), "book")
            .exclusive("enough")
            .otherwise()
            .undo("undo")
            .at("enough")
            .when(FakeExpression.of("n < 2", visible -> visible.number("n") < 2))
            .to("again"));
    partition.create("order");

    // when
    partition.complete(partition.activate("book"), "{\"n\":1}");
    partition.complete(partition.activate("book"), "{\"n\":2}");

    // then
    assertEquals(2, partition.elements("undo-book").size());
  }

  @Test
  void shouldLeaveAloneWhatWasNotCompleted() {
    // given
    partition.deploy(
        undoable(undoable(order().parallel("fork"), "pay").at("fork"), "book").undo("undo"));
    partition.create("order");

    // when
    partition.work("book");

    // then
    assertEquals(0, partition.elements("undo-pay").size());
    partition.work("undo-book", "pay");
    partition.assertNothingLeft();
  }

  @Test
  void shouldUndoOneActivityOnly() {
    // given
    partition.deploy(undoable(undoable(order(), "book"), "pay").undo("undo", "book"));
    partition.create("order");

    // when
    partition.work("book", "pay");

    // then
    assertEquals(0, partition.elements("undo-pay").size());
    partition.work("undo-book");
    partition.assertNothingLeft();
  }

  @Test
  void shouldReachIntoCompletedSubProcesses() {
    // given
    partition.deploy(
        undoable(undoable(order().subProcess("sub").start("inner"), "book").endSubProcess(), "pay")
            .undo("undo", "sub"));
    partition.create("order");

    // when
    partition.work("book", "pay");

    // then
    assertEquals(0, partition.elements("undo-pay").size());
    partition.work("undo-book");
    partition.assertNothingLeft();
  }

  @Test
  void shouldLeaveAloneWhatLiesOutsideOfItsScope() {
    // given
    partition.deploy(
        undoable(undoable(order(), "book").subProcess("sub").start("inner"), "pay")
            .undo("undo")
            .endSubProcess());
    partition.create("order");

    // when
    partition.work("book", "pay");

    // then
    assertEquals(0, partition.elements("undo-book").size());
    partition.work("undo-pay");
    partition.assertNothingLeft();
  }

  @Test
  void shouldUndoTheScopeAroundAnEventSubProcess() {
    // given
    partition.deploy(
        undoable(
                ModelBuilder.process("order")
                    .handler("handler", Events.signal("stop"), true)
                    .undo("undo")
                    .endHandler()
                    .start("start"),
                "book")
            .task("work"));
    partition.create("order");
    partition.work("book");

    // when
    partition.broadcast("stop", "{}");

    // then
    partition.work("undo-book");
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndItsHandlersIfItIsInterrupted() {
    // given
    partition.deploy(
        undoable(order().subProcess("sub").start("inner"), "book")
            .undo("undo")
            .endSubProcess()
            .at("sub")
            .interruptedBy("late", Events.after("PT10S"))
            .task("instead"));
    partition.create("order");
    partition.work("book");
    partition.trace();

    // when
    partition.pass(Duration.ofSeconds(10));

    // then
    assertTrue(partition.trace().contains("SERVICE_TASK undo-book ELEMENT_TERMINATED"));
    partition.work("instead");
    partition.assertNothingLeft();
  }

  @Test
  void shouldUndoAllInstancesOfAnActivityTogether() {
    // given
    partition.deploy(undoable(order().each(Each.of("rooms")), "book").undo("undo"));
    partition.create("order", "{\"rooms\":[1,2]}");

    // when
    partition.work("book");

    // then
    assertEquals(1, partition.elements("undo-book").size());
    partition.work("undo-book");
    partition.assertNothingLeft();
  }
}
