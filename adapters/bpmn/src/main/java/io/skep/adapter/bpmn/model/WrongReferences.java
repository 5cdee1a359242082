package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.adapter.bpmn.model.xml.BpmnXml;
import io.skep.adapter.bpmn.model.xml.LongTexts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.w3c.dom.Element;
import org.xml.sax.helpers.DefaultHandler;

/// Finds the references that the schema does not check, after the library has failed to resolve
/// one. The library names neither the element nor its line.
final class WrongReferences {
  /// The kinds of elements that an attribute such as `messageRef` refers to.
  private static final List<String> KINDS = List.of("message", "signal", "error", "escalation");

  private final List<Element> elements = new ArrayList<>();
  private final Map<String, String> kindsById = new HashMap<>();
  private final Problems problems = new Problems();

  private WrongReferences() {}

  /// Returns the problems of a file, or the library's own message if it finds none.
  static String explain(RuntimeException failure, byte[] content) {
    var references = new WrongReferences();
    BpmnModelInstance model = BpmnXml.parseDespite(content, new DefaultHandler());
    if (model != null) references.collect(BpmnXml.root(model));
    references.elements.forEach(references::check);
    return references.problems.isEmpty()
        ? LongTexts.shorten(
            "Expected references to lead to elements of the right kind: " + failure.getMessage())
        : references.problems.text(content);
  }

  private void collect(Element element) {
    if (!BpmnXml.NAMESPACE.equals(element.getNamespaceURI())) return;
    elements.add(element);
    if (element.hasAttribute("id"))
      kindsById.put(element.getAttribute("id"), element.getLocalName());
    BpmnXml.children(element).forEach(this::collect);
  }

  private void check(Element element) {
    String name = element.getLocalName();
    if (name.equals("incoming") || name.equals("outgoing"))
      check(element, name, element.getTextContent(), "sequenceFlow");
    for (String kind : KINDS) {
      String attribute = kind + "Ref";
      if (element.hasAttribute(attribute))
        check(element, attribute, element.getAttribute(attribute), kind);
    }
  }

  private void check(Element element, String reference, String value, String kind) {
    // The value may have a namespace prefix.
    if (kind.equals(kindsById.get(value.substring(value.indexOf(':') + 1).strip()))) return;
    problems.add(
        element,
        "Expected '%s' to name an element of the right kind, but no %s has the id '%s'"
            .formatted(reference, kind, value));
  }
}
