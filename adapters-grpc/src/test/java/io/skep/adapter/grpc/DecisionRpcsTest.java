package io.skep.adapter.grpc;

import static io.skep.adapter.grpc.ServerFixture.failure;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc.GatewayBlockingStub;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.Deployment;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateDecisionRequest;
import io.grpc.Status;
import io.skep.domain.engine.Answer.DecisionEvaluated;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.EvaluatedDecision.Input;
import io.skep.domain.expression.EvaluatedDecision.MatchedRule;
import io.skep.domain.expression.EvaluatedDecision.Output;
import io.skep.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Calls about decisions, and what is deployed beside processes.
class DecisionRpcsTest {
  private static final DeployedDecision PICK = new DeployedDecision("pick", "Pick", 3, 21, "v1");
  private static final DeployedResource RULES =
      resource(ResourceKind.DECISION_REQUIREMENTS, "rules", 20, List.of(PICK));

  @AutoClose private final ServerFixture fixture = new ServerFixture();
  private final FakeGateway gateway = fixture.gateway;
  private final GatewayBlockingStub stub = fixture.stub;

  private static DeployedResource resource(
      ResourceKind kind, String id, long key, List<DeployedDecision> decisions) {
    var file = new Resource(id + ".x", new byte[0]);
    return new DeployedResource(
        kind, id, 2, key, "Name", "ns", "", file, "<default>", 7, decisions, false, null);
  }

  private static byte[] json(String text) {
    return text.getBytes(UTF_8);
  }

  @Test
  void shouldListDeployedDecisionsAndForms() {
    // given
    var form = resource(ResourceKind.FORM, "f", 22, List.of());
    var file = resource(ResourceKind.FILE, "notes", 23, List.of());
    gateway.answerWith(
        new ResourcesDeployed(7, List.of(), "<default>", List.of(form, file, RULES)));

    // when
    var response = stub.deployResource(DeployResourceRequest.getDefaultInstance());

    // then
    assertEquals(
        List.of(
            Deployment.MetadataCase.DECISION,
            Deployment.MetadataCase.DECISIONREQUIREMENTS,
            Deployment.MetadataCase.FORM),
        response.getDeploymentsList().stream().map(Deployment::getMetadataCase).toList());
    var decision = response.getDeployments(0).getDecision();
    assertEquals("pick Pick", decision.getDmnDecisionId() + " " + decision.getDmnDecisionName());
    assertEquals(3, decision.getVersion());
    assertEquals(21, decision.getDecisionKey());
    assertEquals("rules", decision.getDmnDecisionRequirementsId());
    assertEquals(20, decision.getDecisionRequirementsKey());
    var requirements = response.getDeployments(1).getDecisionRequirements();
    assertEquals("Name", requirements.getDmnDecisionRequirementsName());
    assertEquals("rules.x", requirements.getResourceName());
    assertEquals(22, response.getDeployments(2).getForm().getFormKey());
    assertEquals("f", response.getDeployments(2).getForm().getFormId());
  }

  @Test
  void shouldEvaluateADecision() {
    // given
    var rule = new MatchedRule("r", 4, List.of(new Output("out", "Output", json("\"a\""))));
    var table =
        new EvaluatedDecision(
            "pick",
            "Pick",
            EvaluatedDecision.Type.DECISION_TABLE,
            json("\"a\""),
            List.of(new Input("in", "Input", json("5"))),
            List.of(rule));
    var knowledge =
        new EvaluatedDecision(
            "sum",
            "Sum",
            EvaluatedDecision.Type.LITERAL_EXPRESSION,
            json("1"),
            List.of(),
            List.of());
    gateway.answerWith(
        new DecisionEvaluated(
            new DecisionResult(30, PICK, RULES, json("\"a\""), List.of(knowledge, table), "", "")));

    // when
    var response =
        stub.evaluateDecision(
            EvaluateDecisionRequest.newBuilder()
                .setDecisionId("pick")
                .setVariables("{\"x\":5}")
                .build());

    // then
    assertEquals(
        new EvaluateDecision("pick", 0, JsonObject.parse(json("{\"x\":5}")), "<default>"),
        gateway.nextCommand());
    assertEquals("\"a\"", response.getDecisionOutput());
    assertEquals(21, response.getDecisionKey());
    assertEquals(30, response.getDecisionInstanceKey());
    assertEquals(30, response.getDecisionEvaluationKey());
    assertEquals("", response.getFailedDecisionId());
    assertEquals(-1, response.getEvaluatedDecisions(0).getDecisionKey());
    assertEquals("", response.getEvaluatedDecisions(0).getDecisionEvaluationInstanceKey());
    var evaluated = response.getEvaluatedDecisions(1);
    assertEquals(21, evaluated.getDecisionKey());
    assertEquals("DECISION_TABLE", evaluated.getDecisionType());
    assertEquals("30-1", evaluated.getDecisionEvaluationInstanceKey());
    assertEquals("5", evaluated.getEvaluatedInputs(0).getInputValue());
    assertEquals(4, evaluated.getMatchedRules(0).getRuleIndex());
    assertEquals("Output", evaluated.getMatchedRules(0).getEvaluatedOutputs(0).getOutputName());
  }

  @Test
  void shouldSayThatAnOutputIsTooLargeForItsClient() {
    // given
    byte[] output = json("\"" + "x".repeat(ServerFixture.MAX_MESSAGE_BYTES) + "\"");
    gateway.answerWith(
        new DecisionEvaluated(new DecisionResult(30, PICK, RULES, output, List.of(), "", "")));

    // when
    var failure =
        failure(() -> stub.evaluateDecision(EvaluateDecisionRequest.getDefaultInstance()));

    // then
    assertEquals(Status.Code.OUT_OF_RANGE, failure.getStatus().getCode());
  }

  @Test
  void shouldAnswerAFailedEvaluationWithItsReason() {
    // given
    gateway.answerWith(
        new DecisionEvaluated(
            new DecisionResult(
                30, PICK, RULES, json("null"), List.of(), "inner", "x is too small")));

    // when
    var response =
        stub.evaluateDecision(EvaluateDecisionRequest.newBuilder().setDecisionKey(21).build());

    // then
    assertEquals("inner", response.getFailedDecisionId());
    assertEquals("x is too small", response.getFailureMessage());
    assertEquals("", response.getDecisionOutput());
  }

  @Test
  void shouldRefuseADecisionThatIsNotDeployed() {
    // given
    gateway.answerWith(new Rejection(Rejection.Reason.INVALID_ARGUMENT, "no such decision"));

    // when
    var failure =
        failure(() -> stub.evaluateDecision(EvaluateDecisionRequest.getDefaultInstance()));

    // then
    assertEquals(Status.Code.INVALID_ARGUMENT, failure.getStatus().getCode());
    assertEquals(
        "Command 'EVALUATE' rejected with code 'INVALID_ARGUMENT': no such decision",
        failure.getStatus().getDescription());
  }
}
