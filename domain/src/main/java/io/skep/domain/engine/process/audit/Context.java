package io.skep.domain.engine.process.audit;

import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.element.Place;

/// What the state knows of the thing that an [Act] is about.
public sealed interface Context {
  Context NONE = new None();

  /// It belongs to nothing, or is not there.
  record None() implements Context {}

  /// It is a process instance, or in one.
  ///
  /// @param jobKey of the job that it is or is about; 0 if there is none
  record InInstance(Place place, long rootKey, long jobKey) implements Context {}

  /// It is a version of a process.
  record OfProcess(DeployedProcess process, long deploymentKey) implements Context {}

  /// It is a setting of a tenant.
  ///
  /// @param bpmnProcessId empty if it is not about one process
  record OfSetting(String tenantId, String bpmnProcessId) implements Context {}

  /// It is another deployed file.
  record OfResource(DeployedResource resource) implements Context {}

  /// It is a version of a decision.
  ///
  /// @param evaluationKey 0 if the decision was not evaluated
  record OfDecision(DeployedDecision decision, DeployedResource requirements, long evaluationKey)
      implements Context {}
}
