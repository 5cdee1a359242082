package io.skep.adapter.rest.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.OneCommandHandler;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.engine.Answer.ConditionsEvaluated;
import io.skep.domain.engine.Answer.DecisionEvaluated;
import io.skep.domain.engine.Answer.ExpressionEvaluated;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.evaluation.EvaluationCommand.EvaluateExpression;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.EvaluatedDecision.MatchedRule;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import io.skep.port.out.secret.SecretStore;
import jakarta.inject.Inject;

/// Evaluates decisions, expressions, and conditions that start processes.
public final class DecisionRoutes implements RouteTable.Source {
  /// Of a knowledge model, which is part of its file and has neither key nor version.
  private static final int NONE = -1;

  private final CommandGateway commands;

  @Inject
  public DecisionRoutes(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.EVALUATE_DECISION)
        .post(
            "/v2/decision-definitions/evaluation",
            CommandCall.of(
                commands,
                DecisionRoutes::evaluate,
                DecisionEvaluated.class,
                answer -> evaluated(answer.result())))
        .requiring(Operation.CREATE_INSTANCE)
        .post(
            "/v2/conditionals/evaluation",
            CommandCall.of(
                commands,
                DecisionRoutes::evaluateConditional,
                ConditionsEvaluated.class,
                DecisionRoutes::started))
        .requiring(Operation.EVALUATE_EXPRESSION)
        .post("/v2/expression/evaluation", (OneCommandHandler) this::evaluateExpression);
  }

  private void evaluateExpression(Request request, Client client) {
    String expression = request.body().neededText("expression");
    DeploymentLimits.checkExpression(expression, Runtime.getRuntime().maxMemory());
    JsonObject variables = request.body().object("variables");
    String tenantId = Tenants.of(request);
    long scopeKey = Math.max(0, request.body().key("scopeKey", 0));
    if (scopeKey != 0) {
      Tenants.requireUnmasked(request, "evaluate an expression with a scopeKey");
      request.tenants().reveals().read(scopeKey);
    }
    CommandCall.of(
            commands,
            _ -> new EvaluateExpression(expression, variables, tenantId, scopeKey),
            ExpressionEvaluated.class,
            answer -> evaluated(expression, answer))
        .handle(request, client);
  }

  private static Response evaluated(String expression, ExpressionEvaluated answer) {
    var body =
        new JsonWriter()
            .open()
            .text("expression", expression)
            .json("result", answer.result())
            .openArray("warnings");
    for (String warning : answer.warnings()) body.open().text("message", warning).close();
    body.closeArray().openArray("referencedSecrets");
    for (String name : answer.secretNames())
      body.open().text("storeId", SecretStore.ID).text("secretName", name).close();
    return Response.json(body.closeArray().close());
  }

  private static Command evaluate(Request request) {
    JsonBody body = request.body();
    String id = body.text("decisionDefinitionId", "");
    if (id.isEmpty() == !body.has("decisionDefinitionKey")) {
      throw Problem.invalid(
          "Expected either a decisionDefinitionId or a decisionDefinitionKey, but there is "
              + (id.isEmpty() ? "neither" : "both"));
    }
    return new EvaluateDecision(
        id, body.key("decisionDefinitionKey", 0), body.object("variables"), Tenants.of(request));
  }

  private static Response evaluated(DecisionResult result) {
    DeployedResource requirements = result.requirements();
    var body =
        new JsonWriter()
            .open()
            .text("decisionDefinitionId", result.decision().id())
            .key("decisionDefinitionKey", result.decision().key())
            .text("decisionDefinitionName", result.decision().name())
            .number("decisionDefinitionVersion", result.decision().version())
            .key("decisionEvaluationKey", result.key())
            .key("decisionInstanceKey", result.key())
            .text("decisionRequirementsId", requirements.id())
            .key("decisionRequirementsKey", requirements.key())
            .textOrNull("failedDecisionDefinitionId", result.failedDecisionId())
            .textOrNull("failureMessage", result.failureMessage())
            .text("output", json(result.output()))
            .text("tenantId", requirements.tenantId())
            .openArray("evaluatedDecisions");
    var keys = result.instanceKeys().iterator();
    for (EvaluatedDecision decision : result.evaluated())
      write(decision, requirements, keys.next(), body);
    return Response.json(body.closeArray().close());
  }

  private static void write(
      EvaluatedDecision decision, DeployedResource requirements, String key, JsonWriter body) {
    DeployedDecision deployed = requirements.decision(decision.id());
    body.open()
        .text("decisionDefinitionId", decision.id())
        .text("decisionDefinitionName", decision.name())
        .number("decisionDefinitionVersion", deployed == null ? NONE : deployed.version())
        .text("decisionDefinitionType", decision.type().name())
        .text("output", json(decision.output()))
        .text("tenantId", requirements.tenantId())
        .key("decisionDefinitionKey", deployed == null ? NONE : deployed.key())
        .text("decisionEvaluationInstanceKey", key)
        .openArray("matchedRules");
    for (MatchedRule rule : decision.matchedRules()) write(rule, body);
    body.closeArray().openArray("evaluatedInputs");
    for (EvaluatedDecision.Input input : decision.inputs()) {
      body.open()
          .text("inputId", input.id())
          .text("inputName", input.name())
          .text("inputValue", json(input.value()))
          .close();
    }
    body.closeArray().close();
  }

  private static void write(MatchedRule rule, JsonWriter body) {
    body.open()
        .text("ruleId", rule.id())
        .number("ruleIndex", rule.index())
        .openArray("evaluatedOutputs");
    for (EvaluatedDecision.Output output : rule.outputs()) {
      body.open()
          .text("outputId", output.id())
          .text("outputName", output.name())
          .text("outputValue", json(output.value()))
          .text("ruleId", rule.id())
          .number("ruleIndex", rule.index())
          .close();
    }
    body.closeArray().close();
  }

  /// Values of decisions are texts that hold JSON.
  private static String json(byte[] value) {
    return new String(value, UTF_8);
  }

  private static Command evaluateConditional(Request request) {
    JsonBody body = request.body();
    return new EvaluateConditional(
        body.object("variables"), body.key("processDefinitionKey", 0), Tenants.of(request));
  }

  private static Response started(ConditionsEvaluated answer) {
    var body =
        new JsonWriter()
            .open()
            .key("conditionalEvaluationKey", answer.key())
            .text("tenantId", answer.tenantId())
            .openArray("processInstances");
    for (InstanceCreated instance : answer.instances()) {
      body.open()
          .key("processDefinitionKey", instance.processDefinitionKey())
          .key("processInstanceKey", instance.processInstanceKey())
          .close();
    }
    return Response.json(body.closeArray().close());
  }
}
