package io.skep.domain.engine.process.element.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.element.ElementEvent.Escalated;
import java.util.List;
import org.junit.jupiter.api.Test;

class EscalationTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder escalating() {
    return ModelBuilder.process("order")
        .start("start")
        .subProcess("sub")
        .start("inner-start")
        .escalate("escalate", "LATE")
        .task("work")
        .endSubProcess()
        .task("after")
        .at("sub");
  }

  @Test
  void shouldContinueAfterANonInterruptingEvent() {
    // given
    partition.deploy(
        escalating().accompaniedBy("noticed", Events.escalation("LATE")).task("handle"));

    // when
    partition.create("order");

    // then
    assertTrue(partition.trace().contains("ESCALATED"));
    partition.work("work", "after", "handle");
    partition.assertNothingLeft();
  }

  @Test
  void shouldNotContinueAfterAnInterruptingEvent() {
    // given
    partition.deploy(escalating().interruptedBy("noticed", Events.escalation("")).task("handle"));

    // when
    partition.create("order");

    // then
    assertEquals(0, partition.activate("work", 1).size());
    partition.work("handle");
    partition.assertNothingLeft();
  }

  @Test
  void shouldNameWhoCatchesItInTheCallingProcess() {
    // given
    partition.deploy(escalating());
    partition.deploy(
        ModelBuilder.process("caller")
            .start("start")
            .call("call", "order")
            .accompaniedBy("noticed", Events.escalation("LATE")));

    // when
    var step = partition.process(EngineFixture.createCommand("caller", "{}"));

    // then
    assertEquals(
        List.of("noticed"),
        step.events().stream()
            .filter(Escalated.class::isInstance)
            .map(event -> ((Escalated) event).caughtBy())
            .toList());
  }

  @Test
  void shouldContinueIfTheEscalationIsNotCaught() {
    // given
    partition.deploy(
        escalating().interruptedBy("noticed", Events.escalation("OTHER")).task("handle"));

    // when
    partition.create("order");

    // then
    assertTrue(partition.trace().contains("ESCALATED"));
    partition.work("work", "after");
    partition.assertNothingLeft();
  }
}
