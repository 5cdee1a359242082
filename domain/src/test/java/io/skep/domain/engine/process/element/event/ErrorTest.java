package io.skep.domain.engine.process.element.event;

import static io.skep.domain.engine.EngineFixture.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;

class ErrorTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder task() {
    return ModelBuilder.process("order").start("start").task("work").end("end").at("work");
  }

  /// A task in a sub-process.
  private static ModelBuilder nested() {
    return ModelBuilder.process("order")
        .start("start")
        .subProcess("sub")
        .start("inner-start")
        .task("work")
        .endSubProcess()
        .end("end");
  }

  private static ModelBuilder failing(String code) {
    return ModelBuilder.process("order")
        .start("start")
        .subProcess("sub")
        .start("inner-start")
        .fail("failed", code)
        .endSubProcess()
        .end("end")
        .at("sub");
  }

  @Test
  void shouldInterruptTheActivityWhoseJobThrowsIt() {
    // given
    partition.deploy(task().interruptedBy("refused", Events.error("NO_STOCK")).end("sorry"));
    partition.create("order");
    ActivatedJob job = partition.activate("work");
    partition.trace();

    // when
    partition.throwError(job, "NO_STOCK", "{}");

    // then
    assertEquals(
        List.of(
            "JOB work ERROR_THROWN",
            "EVENT_TRIGGERED",
            "SERVICE_TASK work ELEMENT_TERMINATING",
            "JOB work CANCELED",
            "SERVICE_TASK work ELEMENT_TERMINATED",
            "BOUNDARY_EVENT refused ELEMENT_ACTIVATING",
            "BOUNDARY_EVENT refused ELEMENT_ACTIVATED",
            "BOUNDARY_EVENT refused ELEMENT_COMPLETING",
            "BOUNDARY_EVENT refused ELEMENT_COMPLETED",
            "SEQUENCE_FLOW refused-sorry SEQUENCE_FLOW_TAKEN"),
        partition.trace().subList(0, 10));
    assertRejected(Reason.NOT_FOUND, partition.complete(job, "{}"));
    partition.assertNothingLeft();
  }

  @Test
  void shouldPreferTheEventOfItsVeryCode() {
    // given
    partition.deploy(
        task()
            .interruptedBy("any", Events.error(""))
            .task("a")
            .at("work")
            .interruptedBy("this", Events.error("NO_STOCK"))
            .task("b"));
    partition.create("order");
    partition.create("order");

    // when
    partition.throwError(partition.activate("work"), "NO_STOCK", "{}");
    partition.throwError(partition.activate("work"), "BROKEN", "{}");

    // then
    assertEquals(1, partition.elements("a").size());
    assertEquals(1, partition.elements("b").size());
  }

  @Test
  void shouldBeCaughtByTheNearestScope() {
    // given
    partition.deploy(
        nested()
            .at("work")
            .interruptedBy("inner", Events.error(""))
            .task("near")
            .at("sub")
            .interruptedBy("outer", Events.error("NO_STOCK"))
            .task("far"));
    partition.create("order");

    // when
    partition.throwError(partition.activate("work"), "NO_STOCK", "{}");

    // then
    assertEquals(1, partition.elements("near").size());
    assertEquals(1, partition.elements("sub").size());
  }

  @Test
  void shouldGoOutwardsUntilItsCodeIsCaught() {
    // given
    partition.deploy(
        nested()
            .at("work")
            .interruptedBy("inner", Events.error("BROKEN"))
            .task("near")
            .at("sub")
            .interruptedBy("outer", Events.error("NO_STOCK"))
            .task("far"));
    partition.create("order");

    // when
    partition.throwError(partition.activate("work"), "NO_STOCK", "{}");

    // then
    assertEquals(1, partition.elements("far").size());
    assertEquals(0, partition.elements("sub").size());
  }

  @Test
  void shouldKeepItsVariablesWithItsEventUnlessMapped() {
    // given
    partition.deploy(
        task()
            .interruptedBy("refused", Events.error("NO_STOCK"))
            .outputs(FakeExpression.mapping("kept", visible -> visible.number("a")))
            .task("handle"));
    partition.create("order");

    // when
    partition.throwError(partition.activate("work"), "NO_STOCK", "{\"a\":1,\"b\":2}");

    // then
    assertEquals("{\"kept\":1}", partition.activate("handle").variables().toString());
  }

  @Test
  void shouldBeAnIncidentOfTheJobIfNothingCatchesIt() {
    // given
    partition.deploy(task().interruptedBy("refused", Events.error("NO_STOCK")).end("sorry"));
    partition.create("order");
    ActivatedJob job = partition.activate("work");

    // when
    partition.throwError(job, "BROKEN", "{}");

    // then
    assertEquals(IncidentType.UNHANDLED_ERROR_EVENT, partition.incident().type());
    assertEquals(
        "Expected to throw an error event with the code 'BROKEN', but it was not caught. Available error events are [NO_STOCK]",
        partition.incident().message());
    assertRejected(Reason.INVALID_STATE, partition.complete(job, "{}"));

    // when
    partition.resolve(partition.incident().key());

    // then
    partition.work("work");
    partition.assertNothingLeft();
  }

  @Test
  void shouldEndTheScopeThatCatchesTheOneOfAnEndEvent() {
    // given
    partition.deploy(
        failing("NO_STOCK").interruptedBy("refused", Events.error("NO_STOCK")).end("sorry"));
    partition.trace();

    // when
    partition.create("order");

    // then
    assertEquals(
        List.of(
            "END_EVENT failed ELEMENT_ACTIVATING",
            "END_EVENT failed ELEMENT_ACTIVATED",
            "SUB_PROCESS sub ELEMENT_TERMINATING",
            "END_EVENT failed ELEMENT_TERMINATING",
            "END_EVENT failed ELEMENT_TERMINATED",
            "SUB_PROCESS sub ELEMENT_TERMINATED",
            "BOUNDARY_EVENT refused ELEMENT_ACTIVATING"),
        partition.elementTrace().subList(14, 21));
    partition.assertNothingLeft();
  }

  @Test
  void shouldBeThrownAgainByAnEndEventThatWasRepaired() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .subProcess("sub")
            .start("inner-start")
            .fail("failed", FakeExpression.variable("code"))
            .endSubProcess()
            .at("sub")
            .interruptedBy("refused", Events.error("NO_STOCK"))
            .end("sorry"));

    // when
    long instance = partition.create("order", "{\"code\":\"TYPO\"}");

    // then
    assertEquals(IncidentType.UNHANDLED_ERROR_EVENT, partition.incident().type());
    assertEquals("failed", partition.incident().place().element().id());

    // when
    partition.setVariables(instance, "{\"code\":\"NO_STOCK\"}");
    partition.resolve(partition.incident().key());

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotBeThrownBySomethingThatIsAboutToEnd() {
    // given: two errors, and each turn does a little only
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .subProcess("sub")
            .start("inner-start")
            .parallel("fork")
            .task("left")
            .at("fork")
            .task("right")
            .endSubProcess()
            .at("sub")
            .interruptedBy("refused", Events.error(""))
            .task("sorry"));
    partition.create("order");
    ActivatedJob left = partition.activate("left");
    ActivatedJob right = partition.activate("right");

    // when
    partition.limitFollowUps(0);
    partition.throwError(left, "A", "{}");
    partition.throwError(right, "B", "{}");
    partition.limitFollowUps(1);
    partition.settle();

    // then
    assertEquals(1, partition.elements("sorry").size());
    assertTrue(partition.incidents().isEmpty());
  }
}
