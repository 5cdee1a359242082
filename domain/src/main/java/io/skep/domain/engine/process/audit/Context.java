package io.skep.domain.engine.process.audit;

import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.element.Place;

/// The owner or subject of an audited [Act], as found in the state. An audit entry takes its
/// process, instance and tenant from here.
public sealed interface Context {
  Context NONE = new None();

  /// The subject has no owner, or does not exist.
  record None() implements Context {}

  /// The subject is a process instance, or belongs to one.
  ///
  /// @param jobKey the key of the job that is the subject or that it refers to; 0 if there is none
  record InInstance(Place place, long rootKey, long jobKey) implements Context {}

  /// The subject is a process version.
  record OfProcess(DeployedProcess process, long deploymentKey) implements Context {}

  /// The subject is a setting of a tenant.
  ///
  /// @param bpmnProcessId empty if the setting is not specific to one process
  record OfSetting(String tenantId, String bpmnProcessId) implements Context {}

  /// The subject is a deployed file other than a process.
  record OfResource(DeployedResource resource) implements Context {}

  /// The subject is a decision version.
  ///
  /// @param evaluationKey 0 if the decision was not evaluated
  record OfDecision(DeployedDecision decision, DeployedResource requirements, long evaluationKey)
      implements Context {}
}
