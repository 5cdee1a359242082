package io.skep.adapter.bpmn.model;

import io.skep.adapter.bpmn.model.xml.BpmnXml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/// Finds what a model says to another engine, and what would be lost here without a word: who gets
/// a task, what does the work, which variables go where.
///
/// Models that were converted have such leftovers, and run on Zeebe. So nothing counts that has its
/// counterpart on the same element, and nothing in a file that says that it is for Camunda 8. In
/// one that only has extension elements of Zeebe's, assignments alone count.
final class ForeignExtensions {
  static final String MODELER = "http://camunda.org/schema/modeler/1.0";
  private static final Map<String, String> ENGINES =
      Map.of(
          "http://camunda.org/schema/1.0/bpmn", "Camunda 7",
          "http://operaton.org/schema/1.0/bpmn", "Operaton",
          "http://flowable.org/bpmn", "Flowable",
          "http://activiti.org/bpmn", "Activiti");
  private static final Set<String> SCOPES =
      Set.of("process", "subProcess", "adHocSubProcess", "transaction");
  private static final Set<String> OF_THE_SCOPE =
      Set.of("extensionElements", "multiInstanceLoopCharacteristics");

  /// @param counterparts extension elements of Zeebe's, any of which takes its place
  private record Change(String advice, Set<String> counterparts) {}

  private static final Map<String, Change> CHANGES = new HashMap<>();

  static {
    change(
        "assignee candidateUsers candidateGroups",
        "say who gets the task in a 'zeebe:assignmentDefinition'",
        "assignmentDefinition");
    change("dueDate followUpDate", "give the date in a 'zeebe:taskSchedule'", "taskSchedule");
    change("priority", "give it in a 'zeebe:priorityDefinition'", "priorityDefinition");
    change(
        "formKey formRef formData formProperty",
        "name a form in a 'zeebe:formDefinition'",
        "formDefinition");
    change(
        "class delegateExpression expression type topic connector field resource",
        "name a job type in a 'zeebe:taskDefinition', and have a worker do the work",
        "taskDefinition script calledDecision");
    change(
        "decisionRef",
        "name the decision in a 'zeebe:calledDecision'",
        "calledDecision taskDefinition");
    change(
        "collection elementVariable",
        "give inputCollection and inputElement in a 'zeebe:loopCharacteristics'",
        "loopCharacteristics");
    change("inputOutput", "map the variables in a 'zeebe:ioMapping'", "ioMapping");
    change("in out", "map the variables in a 'zeebe:ioMapping'", "ioMapping calledElement");
    change(
        "errorCodeVariable errorMessageVariable escalationCodeVariable",
        "throw the event with variables, and map them in a 'zeebe:ioMapping'",
        "ioMapping");
    change(
        "executionListener eventListener",
        "name a job type in 'zeebe:executionListeners', and have a worker listen",
        "executionListeners");
    change(
        "taskListener",
        "name a job type in 'zeebe:taskListeners', and have a worker listen",
        "taskListeners");
    change("initiator", "remove it, and give the variable when the instance is created", "");
    change("skipExpression", "remove it, and go round the element by an exclusive gateway", "");
  }

  private record Finding(Node said, Change change) {}

  private final boolean hasZeebeElements;
  private final Problems objections;

  private ForeignExtensions(boolean hasZeebeElements, Problems objections) {
    this.hasZeebeElements = hasZeebeElements;
    this.objections = objections;
  }

  private static void change(String names, String advice, String counterparts) {
    var change = new Change(advice, Set.of(counterparts.split(" ")));
    for (String name : names.split(" ", 0)) CHANGES.put(name, change);
  }

  /// Looks at the executable processes of a file.
  static void check(Element definitions, Problems objections) {
    if (definitions.getAttributeNS(MODELER, "executionPlatform").equals("Camunda Cloud")) return;
    boolean hasZeebeElements =
        definitions.getElementsByTagNameNS(Extensions.NAMESPACE, "*").item(0) != null;
    var engines = new ForeignExtensions(hasZeebeElements, objections);
    for (Element child : BpmnXml.children(definitions)) {
      boolean isExecutable = Boolean.parseBoolean(child.getAttribute("isExecutable"));
      if (child.getLocalName().equals("process") && isExecutable) engines.check(child);
    }
  }

  /// @param element a process, or what lies in one
  private void check(Element element) {
    var findings = new ArrayList<Finding>();
    var ofZeebe = new HashSet<String>();
    var within = new ArrayList<Element>();
    collect(element, findings, ofZeebe, within);
    for (Finding finding : findings) {
      Set<String> counterparts = finding.change().counterparts();
      if (counterparts.stream().anyMatch(ofZeebe::contains)) continue;
      if (hasZeebeElements && !counterparts.contains("assignmentDefinition")) continue;
      objections.add(
          element,
          "Expected a model for Zeebe (Camunda 8), but '%s' is for %s and would have no effect: %s"
              .formatted(
                  finding.said().getNodeName(),
                  ENGINES.get(finding.said().getNamespaceURI()),
                  finding.change().advice()));
    }
    within.forEach(this::check);
  }

  private static void collect(
      Element at, List<Finding> findings, Set<String> ofZeebe, List<Element> within) {
    var attributes = at.getAttributes();
    for (int i = 0; i < attributes.getLength(); i++) {
      Node attribute = attributes.item(i);
      if (!attribute.getNodeValue().isBlank()) note(attribute, findings);
    }
    for (Element child : BpmnXml.children(at)) {
      if (Extensions.NAMESPACE.equals(child.getNamespaceURI())) {
        ofZeebe.add(child.getLocalName());
      } else if (!BpmnXml.NAMESPACE.equals(child.getNamespaceURI())) {
        if (child.hasAttributes() || !BpmnXml.children(child).isEmpty()) note(child, findings);
      } else if (SCOPES.contains(at.getLocalName())
          && !OF_THE_SCOPE.contains(child.getLocalName())) {
        within.add(child);
      } else {
        collect(child, findings, ofZeebe, within);
      }
    }
  }

  private static void note(Node said, List<Finding> findings) {
    if (said.getNamespaceURI() == null || !ENGINES.containsKey(said.getNamespaceURI())) return;
    Change change = CHANGES.get(said.getLocalName());
    if (change != null) findings.add(new Finding(said, change));
  }
}
