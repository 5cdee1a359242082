package io.skep.domain.engine.process.businessid;

import io.skep.domain.engine.process.deployment.ProcessDefinition;

/// What only one running root instance may have while uniqueness is on.
public record UniqueId(String tenantId, String bpmnProcessId, String businessId) {
  /// The id of an instance of a definition, whatever its version is.
  public static UniqueId of(ProcessDefinition definition, String businessId) {
    return new UniqueId(definition.tenantId(), definition.bpmnProcessId(), businessId);
  }
}
