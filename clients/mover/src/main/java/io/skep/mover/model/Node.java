package io.skep.mover.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/// A process, a flow node or a sequence flow of a BPMN file. It does not change once the file is
/// read, and any thread may use it.
public final class Node {

  private final Tag tag;
  private final @Nullable Node parent;
  final List<Node> children = new ArrayList<>();
  final List<Node> incoming = new ArrayList<>();
  final List<Node> outgoing = new ArrayList<>();
  final List<Node> boundaryEvents = new ArrayList<>();

  Node(Element element, @Nullable Node parent) {
    this.tag = Tag.of(element, inner -> !Outline.isNode(inner));
    this.parent = parent;
  }

  public String id() {
    return tag.attribute("id");
  }

  /// The name of its XML element: `process`, `serviceTask`, `sequenceFlow`.
  public String kind() {
    return tag.name();
  }

  /// As the APIs have it: `SERVICE_TASK`, `EVENT_SUB_PROCESS`, `AD_HOC_SUB_PROCESS`.
  public String type() {
    if (isEventSubProcess()) return "EVENT_SUB_PROCESS";
    return kind().replaceAll("[A-Z]", "_$0").toUpperCase(Locale.ROOT);
  }

  /// Its XML, without the nodes in it: attributes such as `sourceRef`, and extension elements.
  public Tag tag() {
    return tag;
  }

  /// The process or sub-process around it; `null` for a process.
  public @Nullable Node parent() {
    return parent;
  }

  /// The flow nodes and sequence flows right in it.
  public List<Node> children() {
    return List.copyOf(children);
  }

  /// The sequence flows that end at it.
  public List<Node> incoming() {
    return List.copyOf(incoming);
  }

  public List<Node> outgoing() {
    return List.copyOf(outgoing);
  }

  public List<Node> boundaryEvents() {
    return List.copyOf(boundaryEvents);
  }

  /// The start events of the event sub-processes right in it.
  public List<Node> eventSubProcessStarts() {
    return children.stream()
        .filter(Node::isEventSubProcess)
        .flatMap(inner -> inner.children.stream())
        .filter(inner -> inner.kind().equals("startEvent"))
        .toList();
  }

  public boolean isEventSubProcess() {
    return kind().equals("subProcess") && tag.attribute("triggeredByEvent").equals("true");
  }

  public boolean isMultiInstance() {
    return tag.child("multiInstanceLoopCharacteristics") != null;
  }

  public boolean isSequential() {
    Tag loop = tag.child("multiInstanceLoopCharacteristics");
    return loop != null && loop.attribute("isSequential").equals("true");
  }

  /// Of a boundary event, or the start event of an event sub-process.
  public boolean isInterrupting() {
    String name = kind().equals("boundaryEvent") ? "cancelActivity" : "isInterrupting";
    return !tag.attribute(name).equals("false");
  }

  /// Such as `timerEventDefinition`; `null` if it has none.
  public @Nullable Tag eventDefinition() {
    for (Tag inner : tag.children()) if (inner.name().endsWith("EventDefinition")) return inner;
    return null;
  }

  /// `timer`, `message`, `signal`, `conditional`, `compensate` and so on; empty if it has no event
  /// definition.
  public String eventKind() {
    Tag definition = eventDefinition();
    return definition == null ? "" : definition.name().replace("EventDefinition", "");
  }

  @Override
  public String toString() {
    return kind() + " '" + id() + "'";
  }
}
