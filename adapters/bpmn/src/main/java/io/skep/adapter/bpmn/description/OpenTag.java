package io.skep.adapter.bpmn.description;

import static io.skep.adapter.bpmn.description.XmlStreams.attribute;
import static io.skep.adapter.bpmn.description.XmlStreams.inAnyNamespace;
import static java.util.Objects.requireNonNullElse;

import io.skep.adapter.bpmn.model.xml.BpmnXml;
import io.skep.domain.expression.ModelDescription.Element;
import java.util.Set;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/// An XML element whose end the scan has not reached, with what it inherits from its ancestors.
final class OpenTag {
  private static final Set<String> WITH_TEXT =
      Set.of("documentation", "userTaskForm", "condition", "text");

  /// The document is its own parent.
  final OpenTag parent;

  final String type;
  final boolean isBpmn;
  final String id;
  final String processId;

  /// The ID of the nearest element that has one, possibly this element.
  final String nearestId;

  /// The ID of the element whose jobs get the inputs that are declared here.
  final String inputOwnerId;

  final boolean isEventSubProcess;

  /// Whether this is the outermost element that collects into [#text].
  final boolean ownsText;

  /// Shared with the descendants, because documentation can contain markup. `null` if the text is
  /// not needed.
  final @Nullable StringBuilder text;

  String label;
  String eventType = "";
  boolean hasEventDefinition;

  /// Creates the document.
  OpenTag() {
    parent = this;
    type = "";
    isBpmn = false;
    id = "";
    processId = "";
    nearestId = "";
    inputOwnerId = "";
    isEventSubProcess = false;
    ownsText = false;
    text = null;
    label = "";
  }

  OpenTag(OpenTag parent, XMLStreamReader xml) {
    this.parent = parent;
    type = xml.getLocalName();
    isBpmn = BpmnXml.NAMESPACE.equals(xml.getNamespaceURI());
    id = attribute(xml, "id");
    processId = isBpmn && type.equals("process") ? id : parent.processId;
    nearestId = requireNonNullElse(inAnyNamespace(xml, "id"), parent.nearestId);
    inputOwnerId = isBpmn && canHaveJobs(type) ? id : parent.inputOwnerId;
    isEventSubProcess = attribute(xml, "triggeredByEvent").equals("true");
    ownsText = parent.text == null && WITH_TEXT.contains(type);
    text = ownsText ? new StringBuilder() : parent.text;
    label = attribute(xml, "name");
  }

  /// Loops and event definitions can have IDs and extensions, but no jobs of their own.
  private static boolean canHaveJobs(String type) {
    return !type.equals("extensionElements")
        && !type.endsWith("LoopCharacteristics")
        && !type.endsWith("EventDefinition");
  }

  boolean isElement() {
    return isBpmn && !id.isEmpty();
  }

  Element toElement() {
    return new Element(id, type, label, processId, parent.id, eventType, hasEventDefinition);
  }
}
