package io.skep.adapter.export;

import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.DeploymentEvent;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.engine.process.deployment.StartSubscription;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;

/// Maps deployment events to records.
final class DeploymentRecordMapper {
  private DeploymentRecordMapper() {}

  /// Maps an event to its value type, intent and value.
  ///
  /// @return `null` for internal events, which are not exported
  static Vocabulary of(DeploymentEvent event) {
    return switch (event) {
      case DeploymentEvent.ProcessDeployed(var definition) ->
          new Vocabulary("PROCESS", "CREATED", to -> process(definition, to));
      case DeploymentEvent.ProcessDeleted(var definition, _) ->
          new Vocabulary("PROCESS", "DELETED", to -> process(definition, to));
      case DeploymentEvent.VersionDeployed(var resource) -> resource("CREATED", resource);
      case DeploymentEvent.VersionDeleted(var resource) -> resource("DELETED", resource);
      case DeploymentEvent.DecisionDeployed(var decision, var requirements) ->
          new Vocabulary("DECISION", "CREATED", to -> decision(decision, requirements, to));
      case DeploymentEvent.DecisionDeleted(var decision, var requirements) ->
          new Vocabulary("DECISION", "DELETED", to -> decision(decision, requirements, to));
      case DeploymentEvent.ResourcesDeployed deployed ->
          new Vocabulary("DEPLOYMENT", "CREATED", to -> deployment(deployed, to));
      case DeploymentEvent.ResourceDeleted(_, long resourceKey, String tenantId) ->
          new Vocabulary(
              "RESOURCE_DELETION",
              "DELETED",
              to -> to.number("resourceKey", resourceKey).text("tenantId", tenantId));
      case DeploymentEvent.StartSubscriptionOpened(var subscription) ->
          start("CREATED", subscription);
      case DeploymentEvent.StartSubscriptionClosed(var subscription) ->
          start("DELETED", subscription);
      case DeploymentEvent.FilesWithheld _,
          DeploymentEvent.DistributionStarted _,
          DeploymentEvent.DistributionAcknowledged _,
          DeploymentEvent.DistributionEnded _ ->
          null;
    };
  }

  /// Writes only the names of a command's files. The records of the deployed resources contain
  /// their content.
  static void files(List<Resource> files, JsonLine to) {
    to.json(
        "resources",
        JsonLine.list(
            files, (file, line) -> line.text("resourceName", file.name()).text("resource", "")));
  }

  private static Vocabulary start(String intent, StartSubscription subscription) {
    return switch (subscription.trigger()) {
      case MESSAGE -> MessageVocabulary.start(intent, subscription, _ -> {});
      case SIGNAL -> SignalVocabulary.start(intent, subscription);
      case CONDITION -> ConditionRecordMapper.start(intent, subscription);
    };
  }

  private static void deployment(DeploymentEvent.ResourcesDeployed deployed, JsonLine to) {
    to.json(
        "processesMetadata", JsonLine.list(deployed.processes(), DeploymentRecordMapper::process));
    var requirements = of(ResourceKind.DECISION_REQUIREMENTS, deployed);
    to.json("decisionsMetadata", decisions(requirements));
    to.json(
        "decisionRequirementsMetadata",
        JsonLine.list(requirements, DeploymentRecordMapper::resource));
    to.json(
        "formMetadata",
        JsonLine.list(of(ResourceKind.FORM, deployed), DeploymentRecordMapper::resource));
    to.json(
        "resourceMetadata",
        JsonLine.list(of(ResourceKind.FILE, deployed), DeploymentRecordMapper::resource));
    to.number("deploymentKey", deployed.key()).text("tenantId", deployed.tenantId());
  }

  private static List<DeployedResource> of(
      ResourceKind kind, DeploymentEvent.ResourcesDeployed deployed) {
    return deployed.resources().stream().filter(resource -> resource.kind() == kind).toList();
  }

  private static String decisions(List<DeployedResource> requirements) {
    record Deployed(DeployedDecision decision, DeployedResource requirements) {}
    var decisions =
        requirements.stream()
            .flatMap(each -> each.decisions().stream().map(one -> new Deployed(one, each)))
            .toList();
    return JsonLine.list(decisions, (each, to) -> decision(each.decision, each.requirements, to));
  }

  private static void process(DeployedProcess process, JsonLine to) {
    to.text("bpmnProcessId", process.bpmnProcessId())
        .number("version", process.version())
        .number("processDefinitionKey", process.key())
        .text("resourceName", process.resource().name())
        .flag("duplicate", process.duplicate())
        .text("tenantId", process.tenantId());
  }

  private static void process(ProcessDefinition definition, JsonLine to) {
    process(definition.deployed(), to);
    to.text("versionTag", definition.model().versionTag());
    to.number("deploymentKey", definition.deploymentKey() == 0 ? -1 : definition.deploymentKey());
    content(definition.deployed().resource(), to);
  }

  /// Includes the file's content, because tools that display an instance also display its model.
  private static void content(Resource resource, JsonLine to) {
    to.text("resource", Base64.getEncoder().encodeToString(resource.content()));
    to.text("checksum", Base64.getEncoder().encodeToString(md5(resource.content())));
  }

  private static byte[] md5(byte[] content) {
    try {
      return MessageDigest.getInstance("MD5").digest(content);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected the JDK to have MD5, as all do", e);
    }
  }

  private static Vocabulary resource(String intent, DeployedResource resource) {
    String valueType =
        switch (resource.kind()) {
          case DECISION_REQUIREMENTS -> "DECISION_REQUIREMENTS";
          case FORM -> "FORM";
          case FILE -> "RESOURCE";
        };
    return new Vocabulary(
        valueType,
        intent,
        to -> {
          resource(resource, to);
          if (resource.kind() != ResourceKind.FILE) content(resource.resource(), to);
        });
  }

  private static void resource(DeployedResource resource, JsonLine to) {
    switch (resource.kind()) {
      case DECISION_REQUIREMENTS ->
          to.text("decisionRequirementsId", resource.id())
              .text("decisionRequirementsName", resource.name())
              .number("decisionRequirementsVersion", resource.version())
              .number("decisionRequirementsKey", resource.key())
              .text("namespace", resource.namespace());
      case FORM ->
          to.text("formId", resource.id())
              .number("version", resource.version())
              .number("formKey", resource.key());
      case FILE ->
          to.text("resourceId", resource.id())
              .number("version", resource.version())
              .number("resourceKey", resource.key());
    }
    to.text("resourceName", resource.resource().name())
        .text("versionTag", resource.versionTag())
        .flag("duplicate", resource.duplicate())
        .number("deploymentKey", resource.deploymentKey())
        .text("tenantId", resource.tenantId());
  }

  private static void decision(
      DeployedDecision decision, DeployedResource requirements, JsonLine to) {
    to.text("decisionId", decision.id())
        .text("decisionName", decision.name())
        .number("version", decision.version())
        .number("decisionKey", decision.key())
        .text("decisionRequirementsId", requirements.id())
        .number("decisionRequirementsKey", requirements.key())
        .text("versionTag", decision.versionTag())
        .number("deploymentKey", requirements.deploymentKey())
        .text("tenantId", requirements.tenantId());
  }
}
