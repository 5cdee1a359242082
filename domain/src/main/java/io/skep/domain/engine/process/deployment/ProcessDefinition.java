package io.skep.domain.engine.process.deployment;

import io.skep.domain.engine.process.element.model.ProcessModel;

/// A version of a process, ready to run.
///
/// @param deploymentKey of the deployment that made this version, 0 if it is not known
/// @param sharesFile whether its file has several processes, and is stored once for all of them
public record ProcessDefinition(
    DeployedProcess deployed, ProcessModel model, long deploymentKey, boolean sharesFile) {
  /// A version that is stored with its own copy of the file.
  public ProcessDefinition(DeployedProcess deployed, ProcessModel model, long deploymentKey) {
    this(deployed, model, deploymentKey, false);
  }

  public long key() {
    return deployed.key();
  }

  public String bpmnProcessId() {
    return deployed.bpmnProcessId();
  }

  public int version() {
    return deployed.version();
  }

  public String tenantId() {
    return deployed.tenantId();
  }
}
