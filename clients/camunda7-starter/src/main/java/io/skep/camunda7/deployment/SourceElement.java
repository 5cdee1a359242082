package io.skep.camunda7.deployment;

import io.skep.camunda7.model.Xml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;

/// An element of an original BPMN or DMN file. Unlike a DOM, it is immutable and thread-safe.
///
/// @param kind the local name
/// @param attributes by local name, so that Camunda's and Operaton's are found alike
/// @param text empty if the element has children
public record SourceElement(
    String kind, Map<String, String> attributes, String text, List<SourceElement> children) {

  static SourceElement of(Element element) {
    var attributes = new HashMap<String, String>();
    NamedNodeMap all = element.getAttributes();
    for (int i = 0; i < all.getLength(); i++) {
      Node each = all.item(i);
      String namespace = each.getNamespaceURI();
      if (namespace == null) attributes.put(each.getLocalName(), each.getNodeValue());
      else if (namespace.matches(".*//(camunda|operaton|activiti)\\.org/.*"))
        attributes.putIfAbsent(each.getLocalName(), each.getNodeValue());
    }
    List<SourceElement> children =
        Xml.children(element, "*").stream()
            .filter(each -> !Set.of("BPMNDiagram", "DMNDI").contains(each.getLocalName()))
            .map(SourceElement::of)
            .toList();
    String text = children.isEmpty() ? element.getTextContent().strip() : "";
    return new SourceElement(element.getLocalName(), attributes, text, children);
  }

  public @Nullable String attribute(String name) {
    return attributes.get(name);
  }

  /// Returns an attribute, or an empty text.
  public String text(String attribute) {
    return attributes.getOrDefault(attribute, "");
  }

  public String id() {
    return text("id");
  }

  /// Returns the elements at a path of local names.
  public List<SourceElement> find(String... path) {
    List<SourceElement> level = List.of(this);
    for (String name : path)
      level =
          level.stream()
              .flatMap(each -> each.children.stream())
              .filter(each -> each.kind.equals(name))
              .toList();
    return level;
  }

  /// Returns the kind of an event, such as `timer`, or an empty text.
  public String event() {
    for (SourceElement each : children)
      if (each.kind.endsWith("EventDefinition")) return each.kind.replace("EventDefinition", "");
    return "";
  }

  /// Returns the documentation as Camunda 7 joins it, or null if there is none.
  public @Nullable String documentation() {
    List<String> texts =
        find("documentation").stream()
            .map(SourceElement::text)
            .filter(each -> !each.isEmpty())
            .toList();
    return texts.isEmpty() ? null : String.join("\n\n", texts);
  }

  /// Returns the event at which a start by key or ID begins this process, or null if it has none.
  public @Nullable SourceElement initialEvent() {
    List<SourceElement> starts = find("startEvent");
    for (SourceElement each : starts)
      if (starts.size() == 1 || each.event().matches("|timer")) return each;
    return null;
  }
}
