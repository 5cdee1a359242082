package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.ProcessSummary.Start;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The index entry of a process version, from which the indexes are restored without parsing its
/// file.
///
/// @param process without its file, and with its rules only if it has inbound connectors
/// @param fileHash the hash of the file's content; 0 unless the process has inbound connectors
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
    out.writeText(summary.versionTag()).writeInt(summary.inbound().size());
    for (ConnectorElement element : summary.inbound())
      RecordForm.of(ConnectorElement.class).write(element, out);
    if (!summary.inbound().isEmpty())
      out.writeByte(process.rules() == null ? NO_RULES : process.rules().number());
    for (Start start : summary.starts())
      out.writeInt(start.element()).writeText(start.trigger().name()).writeText(start.name());
  }

  static IndexedProcess read(long key, StateReader in) {
    // Versions and partitions share the texts.
    String id = in.readText().intern();
    int version = in.readInt();
    String tenantId = in.readText().intern();
    long deploymentKey = in.readLong();
    int fileHash = in.readInt();
    String tag = in.readText().intern();
    var inbound = new ArrayList<ConnectorElement>();
    for (int i = in.readCount(); i > 0; i--)
      inbound.add(RecordForm.of(ConnectorElement.class).read(in));
    int number = inbound.isEmpty() ? NO_RULES : in.readByte();
    ModelRules rules = number == NO_RULES ? null : Numbered.of(number, ModelRules.values());
    var starts = new ArrayList<Start>();
    while (!in.atEnd())
      starts.add(new Start(in.readInt(), Trigger.valueOf(in.readText()), in.readText().intern()));
    return new IndexedProcess(
        new DeployedProcess(id, version, key, NO_FILE, tenantId, false, false, rules),
        deploymentKey,
        fileHash,
        new ProcessSummary(tag, List.copyOf(inbound), List.copyOf(starts)));
  }
}
