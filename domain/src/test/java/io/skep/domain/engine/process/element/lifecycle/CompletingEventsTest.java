package io.skep.domain.engine.process.element.lifecycle;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.expression.Evaluation;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Events of an activity whose work is done, but whose output mapping has an incident.
class CompletingEventsTest {
  private static final Expression RECEIPT =
      FakeExpression.of(
          "receipt",
          visible ->
              visible.has("id")
                  ? json("{\"receipt\":%d}".formatted(visible.number("amount")))
                  : new Evaluation.Failure("no id", List.of()));

  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  private long payWithIncident() {
    ModelBuilder model = order().task("pay").outputs(RECEIPT);
    model.interruptedBy("late", Events.after("PT1H")).task("pay-by-hand");
    partition.deploy(model.at("pay").task("book"));
    long instance = partition.create("order");
    partition.complete(partition.activate("pay"), "{\"amount\":5}");
    return instance;
  }

  @ParameterizedTest
  @CsvSource({"10, 10, 1", "10, 11, 0", "11, 11, 0"})
  void shouldNotInterruptCompletedWork(int logicAtCompletion, int logicAtDeadline, int repeated) {
    partition.follow(logicAtCompletion);
    payWithIncident();
    partition.follow(logicAtDeadline);

    partition.pass(Duration.ofHours(2));

    assertEquals(repeated, partition.elements("pay-by-hand").size());
    assertEquals(1 - repeated, partition.elements("pay").size());
  }

  @Test
  void shouldContinueWithTheResultWhenTheIncidentIsResolved() {
    long instance = payWithIncident();
    assertEquals(0, partition.element("pay").part(PartKind.TIMER));
    partition.pass(Duration.ofHours(2));
    partition.restart();

    partition.setLocalVariables(partition.element("pay").key(), "{\"id\":7}");
    partition.resolve(partition.element("pay").part(PartKind.INCIDENT));

    assertEquals("{\"receipt\":5}", partition.variables(instance));
    partition.work("book");
    partition.assertNothingLeft();
  }

  @ParameterizedTest
  @CsvSource({"10, 1", "11, 0"})
  void shouldCloseTheSubscriptionOfAnEventSubProcess(int logic, int open) {
    var cluster = new Partitions(3);
    for (int id = 1; id <= 3; id++) cluster.get(id).follow(logic);
    ModelBuilder model = order().subProcess("sub").start("begin").task("pay");
    model.handler("stop", Events.message("stop", "key"), true).task("undo").endHandler();
    cluster.deploy(model.endSubProcess().outputs(RECEIPT).task("book"));
    EngineFixture owner = cluster.get(2);
    owner.create("order", "{\"key\":\"%s\"}".formatted(cluster.correlationKeyOf(3)));
    cluster.settle();

    owner.work("pay");
    cluster.settle();

    assertNotEquals(0, owner.element("sub").part(PartKind.INCIDENT));
    assertEquals(open, owner.element("sub").parts(PartKind.MESSAGE_SUBSCRIPTION).length);
  }
}
