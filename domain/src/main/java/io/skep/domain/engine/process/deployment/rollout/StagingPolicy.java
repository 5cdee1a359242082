package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Tenants;

/// Has every deployment that contains a process staged as a [Release], once that process has a
/// default version.
public record StagingPolicy(String tenantId, String bpmnProcessId) {

  /// The process ID, qualified with its tenant.
  public String name() {
    return Tenants.qualify(bpmnProcessId, tenantId);
  }
}
