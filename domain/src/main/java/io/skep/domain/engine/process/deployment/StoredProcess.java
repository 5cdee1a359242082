package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader;
import java.util.List;

/// A version of a process as it is stored and distributed. Its file is not parsed.
///
/// @param deploymentKey of the deployment that made this version, 0 if it is not known
/// @param fileKey of its file in [FileTable]; 0 if the version's own record has the file
record StoredProcess(DeployedProcess deployed, long deploymentKey, long fileKey) {
  /// The layout of a record that has the file's key instead of its content.
  static final int SHARED_LAYOUT = 2;

  /// @param layout 0 if the record does not have the key of its deployment, else 1 or
  ///   [#SHARED_LAYOUT]
  static StoredProcess read(int layout, StateReader in) {
    DeployedProcess deployed = DeployedProcess.read(in);
    long deploymentKey = layout == 0 ? 0 : in.readLong();
    return new StoredProcess(deployed, deploymentKey, layout == SHARED_LAYOUT ? in.readLong() : 0);
  }

  int layout() {
    return fileKey == 0 ? 1 : SHARED_LAYOUT;
  }

  void write(StateWriter out) {
    (fileKey == 0 ? deployed : deployed.withoutContent()).write(out);
    out.writeLong(deploymentKey);
    if (fileKey != 0) out.writeLong(fileKey);
  }

  StoredProcess with(Resource file) {
    return new StoredProcess(deployed.with(file), deploymentKey, fileKey);
  }

  /// @throws CorruptStateException if the file does not have the process
  ProcessDefinition parse(ProcessReader reader) {
    Resource file = reader.share(deployed.resource());
    ProcessModel model = modelOf(deployed, modelsOf(file, reader));
    return new ProcessDefinition(deployed.with(file), model, deploymentKey, fileKey != 0);
  }

  /// The processes of a file; empty if it cannot be read.
  static List<ProcessModel> modelsOf(Resource file, ProcessReader reader) {
    return reader.read(file.name(), file.content()) instanceof ProcessReader.Readable readable
        ? readable.processes()
        : List.of();
  }

  /// @throws CorruptStateException if none of the models is that of the process
  static ProcessModel modelOf(DeployedProcess process, List<ProcessModel> models) {
    for (ProcessModel model : models)
      if (model.bpmnProcessId().equals(process.bpmnProcessId())) return model;
    throw notInFile(process);
  }

  /// @throws CorruptStateException if the file does not have the process
  ProcessSummary summarize(ProcessReader reader) {
    ProcessSummary summary = reader.summarize(deployed.resource()).get(deployed.bpmnProcessId());
    if (summary == null) throw notInFile(deployed);
    return summary;
  }

  private static CorruptStateException notInFile(DeployedProcess process) {
    return new CorruptStateException(
        "Expected resource '%s' to hold process '%s', which was deployed from it as version %d, but it does not"
            .formatted(process.resource().name(), process.bpmnProcessId(), process.version()));
  }
}
