package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.ModelRules;
import java.util.Arrays;

/// The index entry of a process version, from which the indexes are restored without parsing its
/// file. For a version that shares its file, [FileTable] builds it.
///
/// @param process without its file. It may lack its rules unless it has inbound connectors
/// @param fileHash the hash of the file's content; may be 0 unless the process has inbound
///   connectors
/// @param summary has no start events if the file was only scanned
record IndexedProcess(
    DeployedProcess process, long deploymentKey, int fileHash, ProcessSummary summary) {

  private static final Resource NO_FILE = new Resource("", new byte[0]);
  private static final int NO_RULES = 0;

  static void write(
      DeployedProcess process, long deploymentKey, ProcessSummary summary, StateWriter out) {
    out.writeText(process.bpmnProcessId()).writeInt(process.version());
    out.writeText(process.tenantId()).writeLong(deploymentKey);
    out.writeInt(summary.inbound().isEmpty() ? 0 : Arrays.hashCode(process.resource().content()));
    summary.write(out);
    if (!summary.inbound().isEmpty())
      out.writeByte(process.rules() == null ? NO_RULES : process.rules().number());
  }

  static IndexedProcess read(long key, StateReader in) {
    // Versions and partitions share the texts.
    String id = in.readText().intern();
    int version = in.readInt();
    String tenantId = in.readText().intern();
    long deploymentKey = in.readLong();
    int fileHash = in.readInt();
    ProcessSummary summary = ProcessSummary.read(in);
    int number = summary.inbound().isEmpty() ? NO_RULES : in.readByte();
    ModelRules rules = number == NO_RULES ? null : Numbered.of(number, ModelRules.values());
    return new IndexedProcess(
        new DeployedProcess(id, version, key, NO_FILE, tenantId, false, false, rules),
        deploymentKey,
        fileHash,
        summary);
  }
}
