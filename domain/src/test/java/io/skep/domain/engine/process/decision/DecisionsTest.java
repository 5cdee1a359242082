package io.skep.domain.engine.process.decision;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.FakeDecisions.decisions;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.expression.FakeExpression;
import org.junit.jupiter.api.Test;

class DecisionsTest {
  private final EngineFixture partition = new EngineFixture();

  private DeployedResource deploy(String... ids) {
    Answer answer = partition.deploy(partition.file("rules.dmn", decisions("rules", ids)));
    return assertInstanceOf(Answer.ResourcesDeployed.class, answer).resources().getFirst();
  }

  private Answer evaluate(String id, long key, String variables) {
    return partition.process(new EvaluateDecision(id, key, json(variables), TENANT)).answer();
  }

  private static DecisionResult result(Answer answer) {
    return assertInstanceOf(Answer.DecisionEvaluated.class, answer).result();
  }

  private static String output(DecisionResult result) {
    return new String(result.output(), UTF_8);
  }

  @Test
  void shouldEvaluateTheNewestVersionById() {
    // given
    deploy("pick");
    DeployedResource second = deploy("pick");

    // when
    DecisionResult result = result(evaluate("pick", 0, "{\"x\":5}"));

    // then
    assertEquals("[5]", output(result));
    assertEquals(second.decisions().getFirst(), result.decision());
    assertEquals(second.key(), result.requirements().key());
  }

  @Test
  void shouldEvaluateAnyVersionByKey() {
    // given
    DeployedResource first = deploy("pick");
    deploy("pick");
    partition.restart();

    // when
    DecisionResult result = result(evaluate("", first.decisions().getFirst().key(), "{\"x\":5}"));

    // then
    assertEquals("[5]", output(result));
    assertEquals(1, result.decision().version());
  }

  @Test
  void shouldAnswerAFailedEvaluation() {
    // given
    deploy("pick");

    // when
    DecisionResult result = result(evaluate("pick", 0, "{}"));

    // then
    assertTrue(result.isFailure());
    assertEquals("pick", result.failedDecisionId());
    assertEquals(
        "Expected to evaluate decision 'pick', but there is no x", result.failureMessage());
    assertEquals("null", output(result));
  }

  @Test
  void shouldRejectWhatIsNotDeployed() {
    assertRejected(Reason.INVALID_ARGUMENT, evaluate("nope", 0, "{}"));
    assertRejected(Reason.INVALID_ARGUMENT, evaluate("", 17, "{}"));
    assertRejected(Reason.INVALID_ARGUMENT, evaluate("", 0, "{}"));
  }

  private void deployProcess(Binding binding) {
    partition.deploy(
        ModelBuilder.process("p")
            .start("start")
            .decision("rule", "pick", binding, "picked")
            .task("after")
            .end("end"));
  }

  @Test
  void shouldPutTheResultOfATaskIntoItsVariable() {
    // given
    deploy("pick");
    deployProcess(Binding.LATEST);

    // when
    long instance = partition.create("p", "{\"x\":5}");

    // then
    assertEquals("{\"x\":5,\"picked\":[5]}", partition.variables(instance));
    partition.work("after");
    partition.assertNothingLeft();
  }

  @Test
  void shouldStopATaskWhoseDecisionIsMissingUntilItIsDeployed() {
    // given
    deployProcess(Binding.LATEST);
    long instance = partition.create("p", "{\"x\":5}");
    assertEquals(IncidentType.CALLED_DECISION_ERROR, partition.incident().type());

    // when
    deploy("pick");
    partition.resolve(partition.incident().key());

    // then
    assertEquals("{\"x\":5,\"picked\":[5]}", partition.variables(instance));
  }

  @Test
  void shouldStopATaskWhoseDecisionFailsUntilItsVariablesAreRepaired() {
    // given
    deploy("pick");
    deployProcess(Binding.LATEST);
    long instance = partition.create("p", "{}");
    assertEquals(IncidentType.DECISION_EVALUATION_ERROR, partition.incident().type());
    assertEquals(
        "Expected to evaluate decision 'pick', but there is no x", partition.incident().message());

    // when
    partition.setVariables(instance, "{\"x\":5}");
    partition.resolve(partition.incident().key());

    // then
    assertEquals("{\"x\":5,\"picked\":[5]}", partition.variables(instance));
  }

  @Test
  void shouldFindOutWhichVersionATaskWants() {
    // given
    deploy("pick");
    partition.deploy(
        ModelBuilder.process("p")
            .start("start")
            .decision("rule", "pick", FakeExpression.variable("tag"), "picked"));

    // when
    partition.create("p", "{\"tag\":\"v7\"}");

    // then
    String message = partition.incident().message();
    assertTrue(message.endsWith("with version tag 'v7'"), message);
  }

  @Test
  void shouldSayWhichVersionATaskMisses() {
    // given
    deploy("pick");
    deployProcess(Binding.taggedWith("v9"));

    // when
    partition.create("p", "{\"x\":5}");

    // then
    String message = partition.incident().message();
    assertTrue(message.endsWith("no decision found for id 'pick' with version tag 'v9'"), message);
  }
}
