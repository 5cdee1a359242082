package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.BaseElement;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/// Checks attributes of extension elements that take one of a few values. The checks of the library
/// fail at any other.
final class EnumAttributes {
  private static final String EVENT = "eventType";
  private static final Map<String, Map<String, List<String>>> CHOICES =
      Map.of(
          "executionListener",
          Map.of(EVENT, List.of("start", "end", "beforeAll", "cancel")),
          "taskListener",
          Map.of(
              EVENT,
              List.of(
                  "creating",
                  "assigning",
                  "updating",
                  "completing",
                  "canceling",
                  // As they were called at first.
                  "create",
                  "assignment",
                  "update",
                  "complete",
                  "cancel")),
          "agentDefinition",
          Map.of("agentType", List.of("aiAgentTask", "aiAgentSubProcess", "external")));

  /// On elements that refer to something deployed.
  private static final List<String> BINDINGS = List.of("latest", "deployment", "versionTag");

  private EnumAttributes() {}

  static void check(ProcessOutline outline, Problems problems) {
    check(outline.process(), problems);
    for (var placed : outline.nodes()) check(placed.node(), problems);
  }

  /// Finds extension elements whose prefix was forgotten. They would be passed over.
  static void checkNamespaces(ProcessOutline outline, Problems problems) {
    checkNamespaces(outline.process(), problems);
    for (var placed : outline.nodes()) checkNamespaces(placed.node(), problems);
  }

  private static void checkNamespaces(BaseElement element, Problems problems) {
    ModelElementInstance extensions = element.getExtensionElements();
    if (extensions != null) checkNamespaces(element, extensions.getDomElement(), problems);
  }

  private static void checkNamespaces(BaseElement element, DomElement around, Problems problems) {
    for (var extension : around.getChildElements()) {
      if (extension.getNamespaceURI() != null) checkNamespaces(element, extension, problems);
      else
        problems.add(
            element,
            "Expected the extension element '%s' in '%s' to have a namespace, but it has none. Give it a prefix, such as zeebe:%1$s"
                .formatted(extension.getLocalName(), around.getLocalName()));
    }
  }

  private static void check(BaseElement element, Problems problems) {
    ModelElementInstance extensions = element.getExtensionElements();
    if (extensions != null) check(element, extensions.getDomElement(), problems);
  }

  private static void check(BaseElement element, DomElement around, Problems problems) {
    for (var extension : around.getChildElements()) {
      // The library cannot read its attributes; see checkNamespaces.
      if (extension.getNamespaceURI() == null) continue;
      boolean isZeebes = Extensions.NAMESPACE.equals(extension.getNamespaceURI());
      Problems found = isZeebes ? problems : problems.sinceLogic2();
      CHOICES
          .getOrDefault(extension.getLocalName(), Map.of())
          .forEach((name, known) -> check(element, extension, name, known, found));
      check(element, extension, "bindingType", BINDINGS, found);
      check(element, extension, problems);
    }
  }

  private static void check(
      BaseElement element,
      DomElement extension,
      String attribute,
      List<String> known,
      Problems problems) {
    String value = extension.getAttribute(attribute);
    if (value == null || known.contains(value)) return;
    problems.add(
        element,
        "Expected %s of '%s' to be one of %s, but it is '%s'"
            .formatted(attribute, extension.getLocalName(), String.join(", ", known), value));
  }
}
