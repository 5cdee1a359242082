package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Execution listeners and task listeners.
final class Listeners {
  private static final Map<String, String> TASK_EVENTS =
      Map.of(
          "create", "creating",
          "assignment", "assigning",
          "update", "updating",
          "complete", "completing",
          "delete", "canceling");

  private final Report report;

  Listeners(Report report) {
    this.report = report;
  }

  /// Whether an element can have execution listeners for `start` or `end`.
  static boolean supports(Element node, String event) {
    if (node.is("boundaryEvent") && Model.isEvent(node, "compensate")) return false;
    if (event.equals("start")) return !node.is("startEvent") && !node.is("boundaryEvent");
    boolean throwsError = node.is("endEvent") && Model.isEvent(node, "error");
    return event.equals("end") && !node.name().endsWith("Gateway") && !throwsError;
  }

  void convertExecutionListeners(Element node) {
    for (Element listener : Model.extensions(node, "executionListener")) {
      String event = listener.get("event");
      Implementation code = implementation(listener, node.id() + "-" + event);
      if (code == null) continue;
      if (!supports(node, event)) {
        String other = Map.of("start", "end", "end", "start").getOrDefault(event, "");
        if (!supports(node, other)) continue;
        report.review(
            listener,
            "This element has no '%s' listeners, so the listener runs at its %s."
                .formatted(event, other),
            "Check that the order does not matter.");
        event = other;
      }
      listener.remove();
      Element converted = Model.zeebe(node, "executionListeners").add("executionListener");
      converted.set("eventType", event).set("type", code.jobType());
      // Headers of listeners are new in Camunda 8.10: none where the type says it all.
      boolean isBare = code.headers().size() == 1 && !code.headers().containsKey("expression");
      if (!isBare) code.writeHeaders(converted.add("taskHeaders"), "");
      code.report(report, listener);
      if (event.equals("end") && !node.name().endsWith("Event")) {
        report.noteOnce(
            listener,
            "End listeners run when their element completes, and not when it is terminated.",
            "For cleaning up, give the process a 'cancel' listener.");
      }
    }
  }

  void convertTaskListeners(Element task) {
    for (Element listener : Model.extensions(task, "taskListener")) {
      String event = TASK_EVENTS.get(listener.get("event"));
      Implementation code = implementation(listener, task.id() + "-" + listener.get("event"));
      if (event == null || code == null) continue;
      listener.remove();
      Element converted = Model.zeebe(task, "taskListeners").add("taskListener");
      converted.set("eventType", event).set("type", code.jobType());
      // Their jobs have the headers of the task, so keys say whose they are.
      long position =
          Model.parentOf(converted).children().stream()
              .filter(each -> each.get("eventType").equals(event))
              .count();
      code.writeHeaders(
          Model.zeebe(task, "taskHeaders"), event + (position > 1 ? position : "") + ".");
      code.report(report, listener);
    }
  }

  private static @Nullable Implementation implementation(Element listener, String fallback) {
    Implementation code = Implementation.of(listener::get, fallback);
    for (Element script : Model.parts(listener, "script"))
      code =
          Implementation.script(script.get("scriptFormat"), script.text(), script.get("resource"));
    if (code == null) return null;
    for (Element field : Model.parts(listener, "field"))
      code.headers().putIfAbsent(field.get("name"), Implementation.valueOf(field));
    return code;
  }
}
