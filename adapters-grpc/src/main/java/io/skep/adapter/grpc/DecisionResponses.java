package io.skep.adapter.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DecisionMetadata;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DecisionRequirementsMetadata;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.Deployment;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateDecisionResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluatedDecisionInput;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluatedDecisionOutput;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.FormMetadata;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.MatchedDecisionRule;
import io.skep.domain.engine.Answer.DecisionEvaluated;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.EvaluatedDecision;
import io.skep.domain.expression.EvaluatedDecision.MatchedRule;
import java.util.ArrayList;
import java.util.List;

/// Maps answers about decisions, forms and other resources to gRPC responses.
final class DecisionResponses {
  private DecisionResponses() {}

  /// What was deployed, all decisions first. The protocol has no word for other files.
  static List<Deployment> deployed(List<DeployedResource> resources) {
    var deployments = new ArrayList<Deployment>();
    for (DeployedResource resource : resources) {
      for (DeployedDecision decision : resource.decisions())
        deployments.add(Deployment.newBuilder().setDecision(decision(decision, resource)).build());
    }
    for (DeployedResource resource : resources) {
      if (resource.kind() == ResourceKind.DECISION_REQUIREMENTS)
        deployments.add(
            Deployment.newBuilder().setDecisionRequirements(requirements(resource)).build());
    }
    for (DeployedResource resource : resources) {
      if (resource.kind() == ResourceKind.FORM)
        deployments.add(Deployment.newBuilder().setForm(form(resource)).build());
    }
    return deployments;
  }

  private static DecisionMetadata decision(
      DeployedDecision decision, DeployedResource requirements) {
    return DecisionMetadata.newBuilder()
        .setDmnDecisionId(decision.id())
        .setDmnDecisionName(decision.name())
        .setVersion(decision.version())
        .setDecisionKey(decision.key())
        .setDmnDecisionRequirementsId(requirements.id())
        .setDecisionRequirementsKey(requirements.key())
        .setTenantId(requirements.tenantId())
        .build();
  }

  private static DecisionRequirementsMetadata requirements(DeployedResource requirements) {
    return DecisionRequirementsMetadata.newBuilder()
        .setDmnDecisionRequirementsId(requirements.id())
        .setDmnDecisionRequirementsName(requirements.name())
        .setVersion(requirements.version())
        .setDecisionRequirementsKey(requirements.key())
        .setResourceName(requirements.resource().name())
        .setTenantId(requirements.tenantId())
        .build();
  }

  private static FormMetadata form(DeployedResource form) {
    return FormMetadata.newBuilder()
        .setFormId(form.id())
        .setVersion(form.version())
        .setFormKey(form.key())
        .setResourceName(form.resource().name())
        .setTenantId(form.tenantId())
        .build();
  }

  static EvaluateDecisionResponse evaluated(DecisionEvaluated answer) {
    DecisionResult result = answer.result();
    DeployedResource requirements = result.requirements();
    var response =
        EvaluateDecisionResponse.newBuilder()
            .setDecisionKey(result.decision().key())
            .setDecisionId(result.decision().id())
            .setDecisionName(result.decision().name())
            .setDecisionVersion(result.decision().version())
            .setDecisionRequirementsId(requirements.id())
            .setDecisionRequirementsKey(requirements.key())
            .setTenantId(requirements.tenantId())
            .setDecisionInstanceKey(result.key())
            .setDecisionEvaluationKey(result.key());
    if (result.isFailure()) {
      response
          .setFailedDecisionId(result.failedDecisionId())
          .setFailureMessage(result.failureMessage());
    } else {
      response.setDecisionOutputBytes(json(result.output()));
    }
    var keys = result.instanceKeys().iterator();
    for (EvaluatedDecision decision : result.evaluated()) {
      response.addEvaluatedDecisions(
          evaluated(decision, requirements).setDecisionEvaluationInstanceKey(keys.next()));
    }
    return response.build();
  }

  private static GatewayOuterClass.EvaluatedDecision.Builder evaluated(
      EvaluatedDecision decision, DeployedResource requirements) {
    // A knowledge model is part of its file and has neither key nor version.
    DeployedDecision deployed = requirements.decision(decision.id());
    var evaluated =
        GatewayOuterClass.EvaluatedDecision.newBuilder()
            .setDecisionKey(deployed == null ? -1 : deployed.key())
            .setDecisionId(decision.id())
            .setDecisionName(decision.name())
            .setDecisionVersion(deployed == null ? -1 : deployed.version())
            .setDecisionType(decision.type().name())
            .setDecisionOutputBytes(json(decision.output()))
            .setTenantId(requirements.tenantId());
    for (EvaluatedDecision.Input input : decision.inputs()) {
      evaluated.addEvaluatedInputs(
          EvaluatedDecisionInput.newBuilder()
              .setInputId(input.id())
              .setInputName(input.name())
              .setInputValueBytes(json(input.value())));
    }
    decision.matchedRules().forEach(rule -> evaluated.addMatchedRules(rule(rule)));
    return evaluated;
  }

  private static MatchedDecisionRule.Builder rule(MatchedRule rule) {
    var matched = MatchedDecisionRule.newBuilder().setRuleId(rule.id()).setRuleIndex(rule.index());
    for (EvaluatedDecision.Output output : rule.outputs()) {
      matched.addEvaluatedOutputs(
          EvaluatedDecisionOutput.newBuilder()
              .setOutputId(output.id())
              .setOutputName(output.name())
              .setOutputValueBytes(json(output.value())));
    }
    return matched;
  }

  /// Wraps the array without copying, because it is never modified.
  private static ByteString json(byte[] text) {
    return UnsafeByteOperations.unsafeWrap(text);
  }
}
