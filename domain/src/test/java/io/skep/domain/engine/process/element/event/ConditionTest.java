package io.skep.domain.engine.process.element.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.element.event.definition.ConditionDefinition;
import io.skep.domain.expression.FakeExpression;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConditionTest {
  private final EngineFixture partition = new EngineFixture();

  private static ConditionDefinition expensive() {
    return Events.condition("amount", visible -> visible.number("amount") > 1_000);
  }

  private static ModelBuilder task() {
    return ModelBuilder.process("order").start("start").task("work").end("end").at("work");
  }

  @Test
  void shouldBeWaitedFor() {
    // given
    partition.deploy(
        ModelBuilder.process("order").start("start").waitFor("wait", expensive()).task("check"));
    long instance = partition.create("order");

    // when
    partition.setVariables(instance, "{\"amount\":10}");

    // then
    assertEquals(1, partition.elements("wait").size());

    // when
    partition.setVariables(instance, "{\"amount\":2000}");

    // then
    partition.work("check");
    partition.assertNothingLeft();
  }

  @Test
  void shouldOccurAtOnceIfItIsTrueWhenTheActivityBegins() {
    // given
    partition.deploy(task().interruptedBy("late", expensive()).task("check"));

    // when
    partition.create("order", "{\"amount\":2000}");

    // then
    assertTrue(partition.trace().contains("JOB work CANCELED"));
    partition.work("check");
    partition.assertNothingLeft();
  }

  @Test
  void shouldOccurWithEachChangeWhileItIsTrue() {
    // given
    partition.deploy(task().accompaniedBy("late", expensive()).task("check"));
    long instance = partition.create("order", "{\"amount\":1}");

    // when
    partition.setVariables(instance, "{\"amount\":2000}");
    partition.setVariables(instance, "{\"other\":1}");
    partition.setVariables(instance, "{\"amount\":2000}");
    partition.setVariables(instance, "{\"amount\":3000}");
    partition.setVariables(instance, "{\"amount\":2}");

    // then: a value that is there already is no change
    assertEquals(2, partition.elements("check").size());
  }

  @Test
  void shouldNotOccurByTheResultOfItsOwnActivity() {
    // given
    partition.deploy(task().interruptedBy("late", expensive()).task("check"));
    partition.create("order");

    // when
    partition.complete(partition.activate("work"), "{\"amount\":2000}");

    // then
    partition.assertNothingLeft();
  }

  @Test
  void shouldCountOnlyTheChangesItAsksFor() {
    // given
    var onUpdate =
        new ConditionDefinition(
            FakeExpression.of("x", visible -> visible.has("x")), List.of("x"), false, true);
    partition.deploy(task().interruptedBy("late", onUpdate).task("check"));
    long instance = partition.create("order");

    // when
    partition.setVariables(instance, "{\"x\":1}");

    // then
    assertEquals(1, partition.elements("work").size());

    // when
    partition.setVariables(instance, "{\"x\":2}");

    // then
    assertEquals(1, partition.elements("check").size());
  }

  @Test
  void shouldNotSeeWhatALocalVariableHides() {
    // given
    partition.deploy(
        task()
            .inputs(FakeExpression.mapping("amount", _ -> 1))
            .interruptedBy("late", expensive())
            .task("check"));
    long instance = partition.create("order");

    // when
    partition.setVariables(instance, "{\"amount\":2000}");

    // then
    assertEquals(1, partition.elements("work").size());

    // when
    partition.setLocalVariables(partition.element("work").key(), "{\"amount\":3000}");

    // then
    assertEquals(1, partition.elements("check").size());
  }

  @Test
  void shouldLetTheOuterOneEndTheInnerOnes() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .handler("handler", expensive(), true)
            .task("handle")
            .endHandler()
            .start("start")
            .task("work")
            .end("end")
            .at("work")
            .interruptedBy("late", expensive())
            .task("check"));
    long instance = partition.create("order");

    // when
    partition.setVariables(instance, "{\"amount\":2000}");

    // then
    assertEquals(0, partition.elements("check").size());
    partition.work("handle");
    partition.assertNothingLeft();
  }

  @Test
  void shouldLeaveTheEventBasedGateway() {
    // given
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .firstOf("first")
            .waitFor("expensive", expensive())
            .task("check")
            .at("first")
            .waitFor("stopped", Events.signal("stop"))
            .task("stop"));
    long instance = partition.create("order");
    partition.restart();

    // when
    partition.setVariables(instance, "{\"amount\":2000}");

    // then
    partition.work("check");
    partition.assertNothingLeft();
  }

  @Test
  void shouldStartProcessesWhenAskedFor() {
    // given
    partition.deploy(
        ModelBuilder.process("audit").startOnCondition("expensive", expensive()).task("check"));
    partition.deploy(
        ModelBuilder.process("other")
            .startOnCondition("cheap", Events.condition("amount", _ -> false))
            .task("never"));
    partition.restart();

    // when
    var answer = evaluate("{\"amount\":2000}", 0);

    // then
    assertEquals(1, answer.instances().size());
    assertEquals("audit", answer.instances().getFirst().bpmnProcessId());
    assertEquals("{\"amount\":2000}", partition.activate("check").variables().toString());
    assertEquals(0, evaluate("{\"amount\":1}", 0).instances().size());
  }

  @Test
  void shouldEvaluateOneDefinitionOnly() {
    // given
    long first =
        partition
            .deploy(
                ModelBuilder.process("audit")
                    .startOnCondition("expensive", expensive())
                    .task("old"))
            .key();
    partition.deploy(
        ModelBuilder.process("audit").startOnCondition("expensive", expensive()).task("new"));

    // when
    evaluate("{\"amount\":2000}", first);

    // then
    assertEquals(1, partition.elements("old").size());
    assertEquals(0, partition.elements("new").size());
    EngineFixture.assertRejected(
        Reason.NOT_FOUND,
        partition
            .process(new EvaluateConditional(EngineFixture.json("{}"), 7, EngineFixture.TENANT))
            .answer());
  }

  private Answer.ConditionsEvaluated evaluate(String variables, long definitionKey) {
    var command =
        new EvaluateConditional(EngineFixture.json(variables), definitionKey, EngineFixture.TENANT);
    return assertInstanceOf(Answer.ConditionsEvaluated.class, partition.process(command).answer());
  }
}
