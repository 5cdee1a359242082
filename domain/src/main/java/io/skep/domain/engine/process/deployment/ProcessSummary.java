package io.skep.domain.engine.process.deployment;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent;
import io.skep.domain.engine.process.element.event.SubscribedStartEvent.Trigger;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.engine.process.element.model.ProcessModel;
import io.skep.domain.expression.ProcessReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What the indexes of a partition need from a process model. It does not refer to the model, so
/// the model can be evicted.
///
/// @param versionTag empty if the process has none
/// @param inbound the elements with inbound connectors, in document order
/// @param starts the start events that wait for a message, a signal or a condition
public record ProcessSummary(
    String versionTag, List<ConnectorElement> inbound, List<Start> starts) {

  /// A start event that has a subscription while its version is the newest.
  ///
  /// @param element its index in the model
  /// @param name of the message or signal; empty for a condition
  public record Start(int element, Trigger trigger, String name) {}

  /// Summarizes a model.
  public static ProcessSummary of(ProcessModel model) {
    return new ProcessSummary(
        // The same copy as in the index of versions.
        model.versionTag().intern(),
        model.connectors().stream().filter(ConnectorElement::isInbound).toList(),
        model.triggeredStarts().stream()
            .map(index -> (SubscribedStartEvent) model.element(index))
            .map(event -> new Start(event.index(), event.trigger(), event.name()))
            .toList());
  }

  /// Summarizes the processes of a file.
  ///
  /// @return by process ID; empty if the file has no processes or cannot be read
  public static Map<String, ProcessSummary> allOf(ProcessReader.Reading reading) {
    var summaries = new HashMap<String, ProcessSummary>();
    if (reading instanceof ProcessReader.Readable readable) {
      for (ProcessModel model : readable.processes())
        summaries.putIfAbsent(model.bpmnProcessId(), of(model));
    }
    return summaries;
  }

  void write(StateWriter out) {
    out.writeText(versionTag).writeInt(inbound.size());
    for (ConnectorElement element : inbound)
      RecordForm.of(ConnectorElement.class).write(element, out);
    out.writeInt(starts.size());
    for (Start start : starts)
      out.writeInt(start.element()).writeText(start.trigger().name()).writeText(start.name());
  }

  static ProcessSummary read(StateReader in) {
    // Versions and partitions share the texts.
    String tag = in.readText().intern();
    var inbound = new ArrayList<ConnectorElement>();
    for (int i = in.readCount(); i > 0; i--)
      inbound.add(RecordForm.of(ConnectorElement.class).read(in));
    var starts = new ArrayList<Start>();
    for (int i = in.readCount(); i > 0; i--)
      starts.add(new Start(in.readInt(), Trigger.valueOf(in.readText()), in.readText().intern()));
    return new ProcessSummary(tag, List.copyOf(inbound), List.copyOf(starts));
  }
}
