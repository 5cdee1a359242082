package io.skep.cli.definition;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.DecisionEvaluation;
import io.skep.api.model.ExpressionEvaluation;
import io.skep.cli.argument.Tenant;
import io.skep.cli.argument.Values;
import io.skep.cli.batch.Change;
import io.skep.cli.connection.ChangingServer;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "evaluate", description = "Evaluates a decision or a FEEL expression.")
public final class Evaluate implements Runnable {
  @Parameters(
      paramLabel = "DECISION|=EXPRESSION",
      description = "ID or key of a deployed decision, or an expression such as '=amount * 2'")
  private String what;

  @Mixin private Values variables;
  @Mixin private Tenant tenant;
  @Mixin private ChangingServer server;
  @Mixin private Output output;

  @Override
  public void run() {
    ObjectNode body = Json.object().put("tenantId", tenant.id());
    body.set("variables", variables.read());
    if (what.startsWith("=")) expression(body);
    else decision(body);
  }

  private void expression(ObjectNode body) {
    var answer =
        new ExpressionEvaluation(
            server.post("/expression/evaluation", body.put("expression", what)));
    if (output.tookJson(answer)) return;
    output.say("%s", answer.result().toPrettyString());
    for (var warning : answer.warnings()) output.warn("Warning: " + warning.message());
  }

  private void decision(ObjectNode body) {
    body.put(Change.isKey(what) ? "decisionDefinitionKey" : "decisionDefinitionId", what);
    DecisionEvaluation answer;
    try {
      answer = new DecisionEvaluation(server.post("/decision-definitions/evaluation", body));
    } catch (Problem.Refusal e) {
      if (what.matches("[\\p{L}\\w.-]+")) throw e;
      throw new Problem(e.getMessage() + ". An expression starts with =", e);
    }
    String failed = answer.failedDecisionDefinitionId();
    String failure = answer.failureMessage();
    if (!output.tookJson(answer))
      for (var decision : answer.evaluatedDecisions())
        if (!decision.decisionDefinitionId().equals(failed))
          DecisionReport.of(decision, decision.output(), "", output);
    if (!failure.isEmpty()) throw new Problem(failure);
  }
}
