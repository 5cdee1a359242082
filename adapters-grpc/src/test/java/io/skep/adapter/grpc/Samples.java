package io.skep.adapter.grpc;

import io.skep.domain.engine.Answer.DecisionEvaluated;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// What partitions answer in the tests.
final class Samples {
  static final InstanceCreated CREATED =
      new InstanceCreated(11, "order", 3, 12, "<default>", List.of("vip"), "o-1");
  static final JsonObject VARIABLES = json("{\"a\":1}");

  static final DecisionEvaluated EVALUATED = evaluated();

  private Samples() {}

  private static DecisionEvaluated evaluated() {
    var decision = new DeployedDecision("pick", "Pick", 3, 21, "v1");
    var rules =
        new DeployedResource(
            ResourceKind.DECISION_REQUIREMENTS,
            "rules",
            2,
            20,
            "Rules",
            "ns",
            "",
            new Resource("rules.dmn", new byte[0]),
            "<default>",
            7,
            List.of(decision),
            false,
            null);
    byte[] value = {'5'};
    var table =
        new EvaluatedDecision(
            "pick",
            "Pick",
            EvaluatedDecision.Type.DECISION_TABLE,
            value,
            List.of(new EvaluatedDecision.Input("in", "Input", value)),
            List.of(
                new EvaluatedDecision.MatchedRule(
                    "r", 4, List.of(new EvaluatedDecision.Output("out", "Output", value)))));
    return new DecisionEvaluated(
        new DecisionResult(30, decision, rules, value, List.of(table), "", ""));
  }

  static ResourcesDeployed deployed(Resource file) {
    return new ResourcesDeployed(
        7,
        List.of(new DeployedProcess("order", 3, 8, file, "<default>", false)),
        "<default>",
        List.of());
  }

  static ActivatedJob job(long key, String variables) {
    return new ActivatedJob(
        key,
        "work",
        21,
        "order",
        22,
        23,
        "task",
        24,
        json("{\"h\":\"x\"}"),
        "w",
        3,
        25,
        json(variables),
        "<default>",
        io.skep.domain.engine.process.job.JobKind.BPMN_ELEMENT,
        List.of("vip"),
        null);
  }

  static JsonObject json(String text) {
    return JsonObject.parse(text.getBytes(StandardCharsets.UTF_8));
  }
}
