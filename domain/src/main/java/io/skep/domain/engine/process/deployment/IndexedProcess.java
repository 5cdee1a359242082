package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.process.deployment.ProcessSummary.Start;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The index entry of a process version, from which the indexes are restored without parsing its
/// file.
///
/// @param process without its file
/// @param fileHash the hash of the file's content; 0 unless the process has inbound connectors
/// @param summary has no start events if the file was only scanned
record IndexedProcess(
    DeployedProcess process, long deploymentKey, int fileHash, ProcessSummary summary) {

  private static final Resource NO_FILE = new Resource("", new byte[0]);

  static void write(
      DeployedProcess process, long deploymentKey, ProcessSummary summary, StateWriter out) {
    out.writeText(process.bpmnProcessId()).writeInt(process.version());
    out.writeText(process.tenantId()).writeLong(deploymentKey);
    out.writeInt(summary.inbound().isEmpty() ? 0 : Arrays.hashCode(process.resource().content()));
    out.writeText(summary.versionTag()).writeInt(summary.inbound().size());
    for (ConnectorElement element : summary.inbound())
      RecordForm.of(ConnectorElement.class).write(element, out);
    for (Start start : summary.starts())
      out.writeInt(start.element()).writeText(start.trigger().name()).writeText(start.name());
  }

  static IndexedProcess read(long key, StateReader in) {
    // Versions and partitions share the texts.
    var process =
        new DeployedProcess(
            in.readText().intern(), in.readInt(), key, NO_FILE, in.readText().intern(), false);
    return new IndexedProcess(process, in.readLong(), in.readInt(), readSummary(in));
  }

  private static ProcessSummary readSummary(StateReader in) {
    String tag = in.readText().intern();
    var inbound = new ArrayList<ConnectorElement>();
    for (int i = in.readCount(); i > 0; i--)
      inbound.add(RecordForm.of(ConnectorElement.class).read(in));
    var starts = new ArrayList<Start>();
    while (!in.atEnd())
      starts.add(new Start(in.readInt(), Trigger.valueOf(in.readText()), in.readText().intern()));
    return new ProcessSummary(tag, List.copyOf(inbound), List.copyOf(starts));
  }
}
