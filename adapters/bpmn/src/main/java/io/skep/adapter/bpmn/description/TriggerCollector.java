package io.skep.adapter.bpmn.description;

import static io.skep.adapter.bpmn.description.XmlStreams.attribute;

import io.skep.domain.expression.ModelDescription.Trigger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/// Collects the [Trigger]s of a file for [DescriptionScan].
final class TriggerCollector {
  /// They hold the IDs of signals until [#result], because a signal can follow its process.
  private final List<Trigger> triggers = new ArrayList<>();

  private final Map<String, String> signalNames = new HashMap<>();
  private @Nullable Trigger current;

  void start(OpenTag tag, XMLStreamReader xml) {
    if (!tag.isBpmn) return;
    switch (tag.type) {
      case "signal" -> signalNames.put(tag.id, tag.label);
      case "boundaryEvent" ->
          open(tag, attribute(xml, "attachedToRef"), "", attribute(xml, "cancelActivity"));
      case "startEvent" -> {
        if (tag.parent.isEventSubProcess)
          open(tag, tag.parent.parent.id, tag.parent.id, attribute(xml, "isInterrupting"));
      }
      case "signalEventDefinition" -> {
        if (current != null) current.signalNames().add(attribute(xml, "signalRef"));
      }
      default -> {}
    }
  }

  private void open(OpenTag event, String attachedTo, String subProcessId, String interrupts) {
    current =
        new Trigger(
            event.id,
            event.processId,
            attachedTo,
            subProcessId,
            !interrupts.equals("false") && !interrupts.equals("0"),
            new ArrayList<>(),
            new ArrayList<>());
    triggers.add(current);
  }

  void end(OpenTag tag, String text) {
    if (current == null || !tag.isBpmn) return;
    switch (tag.type) {
      case "condition" -> current.conditions().add(text.strip());
      case "boundaryEvent", "startEvent" -> current = null;
      default -> {}
    }
  }

  /// Call once, at the end of the file.
  List<Trigger> result() {
    for (Trigger trigger : triggers)
      trigger.signalNames().replaceAll(id -> signalNames.getOrDefault(id, ""));
    return triggers;
  }
}
