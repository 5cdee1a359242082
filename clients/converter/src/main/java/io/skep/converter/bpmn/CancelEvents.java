package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.util.List;

/// The cancel events of transactions. A cancel end event becomes a compensation event that is
/// followed by an error end event, and the cancel boundary event catches that error.
final class CancelEvents {
  private static final String CANCEL = "cancelEventDefinition";

  private final Model model;
  private final Flows flows;
  private final Report report;

  CancelEvents(Model model, Flows flows, Report report) {
    this.model = model;
    this.flows = flows;
    this.report = report;
  }

  /// Converts those of the transactions in a scope, before its other events are converted. A cancel
  /// event without its counterpart stays, and becomes an error.
  void convert(Element scope) {
    for (Element boundary : scope.children("boundaryEvent")) {
      Element definition = boundary.child(CANCEL);
      Element transaction = model.find(boundary.get("attachedToRef"));
      if (definition == null || transaction == null || !transaction.is("transaction")) continue;
      Element error = model.addRootElement("error", boundary.id() + "_error");
      error.set("errorCode", "cancel-" + transaction.id());
      definition.rename("errorEventDefinition");
      definition.set("errorRef", error.id());
      boundary.take("cancelActivity");
      report.note(
          boundary,
          "The cancel event now catches the error '%s'.".formatted(error.get("errorCode")),
          "Nothing.");
      for (Element end : transaction.children("endEvent"))
        if (end.child(CANCEL) != null) convertEnd(end, error, transaction);
    }
  }

  private void convertEnd(Element end, Element error, Element transaction) {
    end.rename("intermediateThrowEvent");
    end.children(CANCEL).getFirst().rename("compensateEventDefinition");
    Element thrower = flows.addBehind(end, "endEvent", "_cancel", List.of());
    thrower.add("errorEventDefinition").set("errorRef", error.id());
    report.note(
        end,
        "The cancel event now compensates the transaction, and the end event '%s' then throws an error."
            .formatted(thrower.id()),
        "Tidy the diagram there.");
    if (hasParallelPaths(transaction))
      report.handwork(
          end,
          "Camunda 7 stopped the transaction's other paths and events before it compensated. Now they stay active during the compensation, and what completes meanwhile is not compensated.",
          "Make sure that nothing else in the transaction is active when it reaches this event, for example by joining its paths first.");
    if (transaction.children("subProcess").stream()
        .flatMap(handler -> handler.children("startEvent").stream())
        .flatMap(start -> start.children("errorEventDefinition").stream())
        .anyMatch(caught -> model.codeOf(caught, "error").isEmpty()))
      report.handwork(
          end,
          "An event sub-process of the transaction catches all errors, and so also the one that now cancels it.",
          "Give that event sub-process an error code.");
  }

  private static boolean hasParallelPaths(Element transaction) {
    var leaving = Flows.flowsBy(transaction, "sourceRef");
    if (Model.isParallelLoop(transaction)) return true;
    for (Element node : transaction.children()) {
      boolean isChoice = node.is("exclusiveGateway") || node.is("eventBasedGateway");
      if (!isChoice && leaving.getOrDefault(node.id(), List.of()).size() > 1) return true;
      if (Model.isTrue(node.get("triggeredByEvent"))) return true;
      if (node.is("boundaryEvent")
          && !Model.isEvent(node, "compensate")
          && !Model.interrupts(node, "cancelActivity")) return true;
    }
    return false;
  }
}
