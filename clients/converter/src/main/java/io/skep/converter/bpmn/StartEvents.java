package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.List;
import java.util.Set;

/// The start events of a process.
final class StartEvents {
  private final Model model;
  private final Flows flows;
  private final Expressions expressions;
  private final Mappings mappings;
  private final boolean isForStarter;
  private final Report report;

  StartEvents(
      Model model,
      Flows flows,
      Expressions expressions,
      Mappings mappings,
      boolean isForStarter,
      Report report) {
    this.model = model;
    this.flows = flows;
    this.expressions = expressions;
    this.mappings = mappings;
    this.isForStarter = isForStarter;
    this.report = report;
  }

  /// Camunda 7 can start or call a process that has no none start event: it begins at the timer
  /// start event, or else at the only start event. Skep needs a none start event for that.
  ///
  /// Runs before the flows and nodes of the process are converted.
  void convert(Element process) {
    List<Element> starts = process.children("startEvent");
    if (starts.stream().anyMatch(start -> Model.eventDefinition(start) == null)) return;
    List<Element> initial =
        starts.size() == 1
            ? starts
            : starts.stream().filter(start -> Model.isEvent(start, "timer")).toList();
    if (initial.size() != 1) return;
    Element original = initial.getFirst();
    Element added =
        model.identify(process.add("startEvent").moveBehind(original), original.id() + "_none");
    for (Element listener : Model.extensions(original, "executionListener"))
      Model.extensionElements(added).appendCopy(listener);
    flows.leadAlike(added, original);
    report.note(
        original,
        "Camunda 7 also began here when the process was called or started by its key, so the none start event '%s' is added."
            .formatted(added.id()),
        "Tidy the diagram there, or remove the event if the process is never started that way.");
  }

  /// Camunda 7 sets the `initiator` variable in every instance, whichever start event names it.
  /// After a timer it is null. All other starts have a caller, who has to pass it now. The Spring
  /// Boot starter does that for the application.
  ///
  /// Runs after the nodes of the process are converted.
  void convertInitiator(Element process) {
    List<Element> starts = process.children("startEvent");
    for (Element start : starts) {
      String variable = Model.take(start, "initiator");
      if (variable.isEmpty()) continue;
      for (Element each : starts) {
        boolean isTimer = Model.isEvent(each, "timer");
        if (!isTimer && !isForStarter) continue;
        String value = isTimer ? "null" : expressions.variable(start, variable).text();
        // First, because the mappings that listeners have become may read it.
        mappings.add(each, "output", start, value, variable).moveBehind(Set.of());
      }
      if (isForStarter) {
        report.review(
            start,
            "The starter sets the variable %s to the authenticated user when the application starts an instance. It is null if a call activity or another client starts one without it."
                .formatted(Report.quote(variable)),
            "If a call activity starts this process, pass the variable with camunda:in.");
        continue;
      }
      report.handwork(
          start,
          "Camunda 7 set the variable %s to the user who started the instance. Skep does not, so an expression that reads it raises an incident, unless a timer started the instance."
              .formatted(Report.quote(variable)),
          "Pass the user's name, or null, in that variable wherever the process is started: in the request, the start form, the message or the signal, and with camunda:in on a call activity.");
    }
  }
}
