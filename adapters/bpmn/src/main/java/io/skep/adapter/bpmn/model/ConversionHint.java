package io.skep.adapter.bpmn.model;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/// Names `skep convert` in the refusal of a file for Camunda 7 or Operaton.
public final class ConversionHint {
  /// Stands before the faults, whose end may be cut off.
  private static final String TEXT =
      "It is for Camunda 7 or Operaton: 'skep convert FILE' converts it, and says what is left to do.\n";

  private static final String FLOWABLE = "http://flowable.org/bpmn";

  private ConversionHint() {}

  /// Adds the hint to a refusal.
  ///
  /// @param definitions the root of a BPMN or DMN file
  /// @return the problems, behind the hint if the command would change the file
  public static String before(String problems, Element definitions) {
    return isConvertible(definitions) ? TEXT + problems : problems;
  }

  private static boolean isConvertible(Element definitions) {
    String platform = definitions.getAttributeNS(ForeignExtensions.MODELER, "executionPlatform");
    if (platform.equals("Camunda Cloud")) return false;
    boolean isForeign = !platform.isEmpty();
    boolean hasZeebeElements = false;
    boolean hasAssignments = false;
    NodeList all = definitions.getElementsByTagNameNS("*", "*");
    for (int i = 0, count = all.getLength(); i < count; i++) {
      var element = (Element) all.item(i);
      if (FLOWABLE.equals(element.getNamespaceURI())) return false;
      hasZeebeElements |= Extensions.NAMESPACE.equals(element.getNamespaceURI());
      isForeign |= isOfTheFamily(element.getNamespaceURI()) || hasJuel(element);
      var attributes = element.getAttributes();
      for (int j = 0; j < attributes.getLength(); j++) {
        var attribute = attributes.item(j);
        if (FLOWABLE.equals(attribute.getNamespaceURI())) return false;
        if (!isOfTheFamily(attribute.getNamespaceURI())) continue;
        isForeign = true;
        hasAssignments |=
            attribute.getLocalName().matches("assignee|candidate(Users|Groups)")
                && !attribute.getNodeValue().isBlank()
                && !has(element, "assignmentDefinition");
      }
    }
    return hasZeebeElements ? hasAssignments : isForeign;
  }

  private static boolean has(Element element, String extension) {
    return element.getElementsByTagNameNS(Extensions.NAMESPACE, extension).item(0) != null;
  }

  /// Camunda 7 reads Activiti's namespace too.
  private static boolean isOfTheFamily(String name) {
    return name != null
        && (name.startsWith("http://camunda.org/schema/1.0/")
            || name.startsWith("http://operaton.org/schema/1.0/")
            || name.equals("http://activiti.org/bpmn"));
  }

  private static boolean hasJuel(Element element) {
    if (element.getAttribute("expressionLanguage").equalsIgnoreCase("juel")) return true;
    if (!"conditionExpression".equals(element.getLocalName())) return false;
    String text = element.getTextContent().strip();
    return text.startsWith("${") || text.startsWith("#{");
  }
}
