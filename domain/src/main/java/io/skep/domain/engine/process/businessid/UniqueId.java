package io.skep.domain.engine.process.businessid;

import io.skep.domain.engine.process.deployment.ProcessDefinition;

/// A business ID within its tenant and process. While uniqueness is on, only one running root
/// instance may hold it.
public record UniqueId(String tenantId, String bpmnProcessId, String businessId) {
  /// The ID for an instance of a definition. All versions of a process share their IDs.
  public static UniqueId of(ProcessDefinition definition, String businessId) {
    return new UniqueId(definition.tenantId(), definition.bpmnProcessId(), businessId);
  }
}
