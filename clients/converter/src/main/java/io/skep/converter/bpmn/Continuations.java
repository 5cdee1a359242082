package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;

/// Records for the Spring Boot starter where Camunda 7 began a new transaction. The starter derives
/// from these properties which jobs belong together, and how often each is retried.
final class Continuations {
  private static final String PREFIX = "skep.camunda7.";

  private Continuations() {}

  /// Runs before the nodes of a process or sub-process are converted.
  static void record(Element scope, Report report) {
    if (scope.is("process")) Model.addProperty(scope, PREFIX + "continuations", "true");
    for (Element node : scope.children()) {
      if (!BpmnConversion.isNode(node)) continue;
      record(node, original(node), PREFIX, report);
      Element loop = node.child("multiInstanceLoopCharacteristics");
      if (loop != null) record(node, loop, PREFIX + "loop.", report);
    }
  }

  /// A none start event that [StartEvents] has added continues as its original does.
  private static Element original(Element node) {
    if (!node.is("startEvent")) return node;
    return Model.parentOf(node).children("startEvent").stream()
        .filter(each -> node.id().equals(each.id() + "_none"))
        .findFirst()
        .orElse(node);
  }

  private static void record(Element node, Element settings, String prefix, Report report) {
    boolean isBefore = is(settings, "asyncBefore", "true") || is(settings, "async", "true");
    boolean isAfter = is(settings, "asyncAfter", "true");
    if (!isBefore && !isAfter && !Model.isEvent(node, "timer")) return;
    if (isBefore) Model.addProperty(node, prefix + "asyncBefore", "true");
    if (isAfter) Model.addProperty(node, prefix + "asyncAfter", "true");
    for (Element cycle : Model.extensions(settings, "failedJobRetryTimeCycle"))
      if (!cycle.text().isEmpty()) Model.addProperty(node, prefix + "retryCycle", cycle.text());
    if (!is(settings, "exclusive", "false")) return;
    Model.addProperty(node, prefix + "exclusive", "false");
    report.review(
        node,
        "With exclusive=\"false\", the code from here on runs at the same time as other jobs of the instance. If two jobs change the same variable, the last value stays. Camunda 7 repeated one of the jobs.",
        "If they change the same variable, such as a counter or a list, remove exclusive=\"false\".");
  }

  private static boolean is(Element element, String attribute, String value) {
    return Model.SOURCES.stream()
        .anyMatch(namespace -> element.get(namespace, attribute).strip().equalsIgnoreCase(value));
  }
}
