package io.skep.domain.engine.process.element.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;

class InclusiveGatewayTest {
  private final EngineFixture partition = new EngineFixture();

  @Test
  void shouldWaitForTheBranchesThatWereTaken() {
    // given
    deployForkAndJoin();
    partition.create("order", "{\"total\":50}");

    // when
    partition.work("b");

    // then
    assertEquals(0, partition.activate("after", 1).size());
    partition.work("c", "after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldPassALoneTokenAtOnce() {
    // given
    deployForkAndJoin();
    partition.create("order", "{\"total\":5}");

    // when
    partition.work("c", "after");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldContinueWhenAnotherBranchCanNoLongerArrive() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .inclusive("fork")
            .task("a")
            .interruptedBy("failed", Events.error(""))
            .task("elsewhere")
            .at("a")
            .inclusive("join")
            .task("after")
            .at("fork")
            .task("b")
            .to("join"));
    partition.create("order");
    partition.work("b");
    assertEquals(0, partition.activate("after", 1).size());

    // when
    partition.throwError(partition.activate("a"), "x", "{}");

    // then
    partition.work("after", "elsewhere");
    partition.assertNothingLeft();
  }

  @Test
  void shouldContinueWhenTheOtherBranchIsMovedPastTheJoin() {
    // given
    deployForkAndJoin();
    long instance = partition.create("order", "{\"total\":50}");
    partition.work("b");
    long awaited = partition.element("c").key();

    // when
    var behind = new Activation("after", -1, List.of());
    partition.process(new ModifyProcessInstance(instance, List.of(behind), List.of(awaited)));

    // then
    assertEquals(2, partition.activate("after", 2).size());
  }

  @Test
  void shouldJoinInEachRoundOfALoop() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .exclusive("again")
            .inclusive("fork")
            .task("a")
            .inclusive("join")
            .task("after")
            .exclusive("choice")
            .when(FakeExpression.of("once more", visible -> visible.number("rounds") < 2))
            .to("again")
            .at("choice")
            .otherwise()
            .end("end")
            .at("fork")
            .task("b")
            .to("join"));
    partition.create("order", "{\"rounds\":1}");

    // when
    partition.work("a", "b");
    partition.complete(partition.activate("after"), "{\"rounds\":1}");
    partition.work("a", "b");
    partition.complete(partition.activate("after"), "{\"rounds\":2}");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldTakeTheDefaultFlowIfNoConditionHolds() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .inclusive("choice")
            .when(moreThan(100))
            .task("large")
            .at("choice")
            .otherwise()
            .task("small"));

    // when
    partition.create("order", "{\"total\":1}");

    // then
    partition.work("small");
    partition.assertNothingLeft();
  }

  @Test
  void shouldWaitForAConditionThatHolds() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .inclusive("choice")
            .when(moreThan(100))
            .task("large")
            .at("choice")
            .when(moreThan(200))
            .task("huge"));
    long instance = partition.create("order", "{\"total\":1}");
    assertEquals(IncidentType.CONDITION_ERROR, partition.incident().type());

    // when
    partition.setVariables(instance, "{\"total\":300}");
    partition.resolve(partition.incident().key());

    // then
    partition.work("large", "huge");
    partition.assertNothingLeft();
  }

  private void deployForkAndJoin() {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .inclusive("fork")
            .when(moreThan(100))
            .task("a")
            .inclusive("join")
            .task("after")
            .end("end")
            .at("fork")
            .when(moreThan(10))
            .task("b")
            .to("join")
            .at("fork")
            .when(moreThan(1))
            .task("c")
            .to("join"));
  }

  private static Expression moreThan(int limit) {
    return FakeExpression.of("total > " + limit, visible -> visible.number("total") > limit);
  }
}
