package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader;

/// A version of a process as it is stored and distributed: with its file, which is not parsed.
///
/// @param deploymentKey of the deployment that made this version, 0 if it is not known
record StoredProcess(DeployedProcess deployed, long deploymentKey) {

  /// @param layout 0 if the record does not have the key of its deployment, else 1
  static StoredProcess read(int layout, StateReader in) {
    DeployedProcess deployed = DeployedProcess.read(in);
    return new StoredProcess(deployed, layout == 0 ? 0 : in.readLong());
  }

  /// @throws CorruptStateException if the file does not have the process
  ProcessDefinition parse(ProcessReader reader) {
    Resource file = reader.share(deployed.resource());
    if (reader.read(file.name(), file.content()) instanceof ProcessReader.Readable readable) {
      for (ProcessModel model : readable.processes()) {
        if (model.bpmnProcessId().equals(deployed.bpmnProcessId()))
          return new ProcessDefinition(deployed.with(file), model, deploymentKey);
      }
    }
    throw notInFile();
  }

  /// @throws CorruptStateException if the file does not have the process
  ProcessSummary summarize(ProcessReader reader) {
    ProcessSummary summary = reader.summarize(deployed.resource()).get(deployed.bpmnProcessId());
    if (summary == null) throw notInFile();
    return summary;
  }

  private CorruptStateException notInFile() {
    return new CorruptStateException(
        "Expected resource '%s' to hold process '%s', which was deployed from it as version %d, but it does not"
            .formatted(deployed.resource().name(), deployed.bpmnProcessId(), deployed.version()));
  }
}
