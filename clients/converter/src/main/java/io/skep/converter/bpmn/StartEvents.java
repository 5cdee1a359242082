package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.List;

/// Camunda 7 can start or call a process that has no none start event: it begins at the timer start
/// event, or else at the only start event. Skep needs a none start event for that.
final class StartEvents {
  private final Model model;
  private final Flows flows;
  private final Report report;

  StartEvents(Model model, Flows flows, Report report) {
    this.model = model;
    this.flows = flows;
    this.report = report;
  }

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
}
