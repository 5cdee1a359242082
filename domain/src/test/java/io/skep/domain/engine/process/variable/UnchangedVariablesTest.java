package io.skep.domain.engine.process.variable;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.FakeExpression;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/// A local variable that is returned unchanged stays local. Up to logic version 10, it is also
/// written to the outer scopes.
@ParameterizedClass
@ValueSource(ints = {10, 11})
class UnchangedVariablesTest {
  private static final String OUTER = "{\"amount\":500}";
  private static final String LOCAL = "{\"amount\":50}";
  private static final Expression INPUT = FakeExpression.of("input", _ -> json(LOCAL));

  private final EngineFixture partition = new EngineFixture();

  @Parameter int logic;

  @BeforeEach
  void followLogic() {
    partition.follow(logic);
  }

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  private long start(ModelBuilder model) {
    partition.deploy(model);
    return partition.create("order", OUTER);
  }

  private void assertStaysLocal(long instance) {
    assertEquals(logic < 11 ? LOCAL : OUTER, partition.variables(instance));
  }

  @Test
  void shouldKeepTheInputOfAJob() {
    long instance = start(order().task("charge").inputs(INPUT).task("ship"));

    partition.complete(partition.activate("charge"), LOCAL);

    assertStaysLocal(instance);
  }

  @Test
  void shouldKeepTheInputOfAUserTask() {
    long instance =
        start(
            order()
                .userTask("approve", new Assignment(null, null, null, null, null, null, null))
                .inputs(INPUT)
                .task("ship"));
    long task = partition.element("approve").part(PartKind.USER_TASK);

    partition.process(new CompleteUserTask(task, json(LOCAL), ""));

    assertStaysLocal(instance);
  }

  @Test
  void shouldKeepAVariableThatAClientSetsAgain() {
    long instance = start(order().task("charge").inputs(INPUT));

    partition.setVariables(partition.element("charge").key(), LOCAL);

    assertStaysLocal(instance);
  }

  @Test
  void shouldKeepTheInputOfACallActivity() {
    partition.deploy(ModelBuilder.process("payment").start("begin").task("charge"));
    long instance = start(order().call("pay", "payment").inputs(INPUT).task("ship"));

    partition.work("charge");

    assertStaysLocal(instance);
  }

  @Test
  void shouldKeepTheInputOfACatchEvent() {
    long instance =
        start(order().waitFor("paid", Events.signal("paid")).inputs(INPUT).task("ship"));

    partition.broadcast("paid", LOCAL);

    assertStaysLocal(instance);
  }

  @Test
  void shouldKeepAnOutputMappingInTheSubProcessThatHasTheVariable() {
    ModelBuilder inner = order().subProcess("sub").start("begin").task("charge").outputs(INPUT);
    long instance = start(inner.endSubProcess().inputs(INPUT).task("ship"));

    partition.work("charge");

    assertStaysLocal(instance);
  }

  @Test
  void shouldKeepTheVariablesOfALoop() {
    assertLoopVariablesStayLocal(order().each(amounts()).task("charge").task("ship"));
  }

  @Test
  void shouldKeepTheVariablesOfALoopInOutputMappings() {
    var same = FakeExpression.of("same", _ -> json("{\"amount\":0,\"loopCounter\":1}"));
    assertLoopVariablesStayLocal(order().each(amounts()).task("charge").outputs(same).task("ship"));
  }

  private static Each amounts() {
    return new Each(false, FakeExpression.list("amounts", 1), "amount", "", null, null);
  }

  private void assertLoopVariablesStayLocal(ModelBuilder model) {
    long instance = start(model);
    String local = "{\"amount\":0,\"loopCounter\":1}";

    partition.complete(partition.activate("charge"), local);

    assertEquals(logic < 11 ? local : OUTER, partition.variables(instance));
  }

  @Test
  void shouldPropagateAJobResultThatAnIterationMapsToItself() {
    long instance = start(order().each(Each.times(1)).task("charge").outputs(INPUT).task("ship"));

    partition.complete(partition.activate("charge"), LOCAL);

    assertEquals(LOCAL, partition.variables(instance));
  }

  @Test
  void shouldPropagateAnOutputCollection() {
    Each each = Each.times(1).collecting("fee", "amount");
    long instance = start(order().each(each).task("charge").task("ship"));

    partition.complete(partition.activate("charge"), "{\"fee\":2}");

    assertEquals("{\"amount\":[2]}", partition.variables(instance));
  }

  @Test
  void shouldPropagateThePayloadOfABoundaryEventOverTheInputOfItsTask() {
    ModelBuilder task = order().task("charge").inputs(INPUT);
    long instance = start(task.interruptedBy("paid", Events.signal("paid")).task("ship"));

    partition.broadcast("paid", LOCAL);

    assertEquals(LOCAL, partition.variables(instance));
  }

  @Test
  void shouldPropagateThePayloadOfAnEventAfterAGateway() {
    ModelBuilder model = order().firstOf("race");
    model.waitFor("late", Events.after("PT1H")).task("remind");
    long instance = start(model.at("race").waitFor("paid", Events.signal("paid")).task("ship"));

    partition.broadcast("paid", LOCAL);

    assertEquals(LOCAL, partition.variables(instance));
  }

  @Test
  void shouldKeepTheInputWhenAMessageComesFromAnotherPartition() {
    var cluster = new Partitions(3);
    for (int id = 1; id <= 3; id++) cluster.get(id).follow(logic);
    cluster.deploy(
        order().waitFor("paid", Events.message("paid", "id")).inputs(INPUT).task("ship"));
    String key = cluster.correlationKeyOf(3);
    String variables = "{\"amount\":%d,\"id\":\"%s\"}";
    long instance = cluster.get(2).create("order", variables.formatted(500, key));
    cluster.settle();

    cluster.publish("paid", key, LOCAL);
    cluster.settle();

    assertEquals(
        variables.formatted(logic < 11 ? 50 : 500, key), cluster.get(2).variables(instance));
    assertEquals(1, cluster.get(2).elements("ship").size());
  }
}
