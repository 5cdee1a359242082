package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.Tenants;

/// Identifies a process with all its versions.
///
/// @param tenantId an empty ID becomes [Tenants#DEFAULT]
public record ProcessName(String tenantId, String bpmnProcessId) {
  public ProcessName {
    if (tenantId.isEmpty()) tenantId = Tenants.DEFAULT;
  }

  /// For messages: `process 'order'`, followed by its tenant unless that is the default one.
  public String describe() {
    return "process '%s'%s"
        .formatted(
            bpmnProcessId,
            tenantId.equals(Tenants.DEFAULT) ? "" : " of tenant '%s'".formatted(tenantId));
  }
}
