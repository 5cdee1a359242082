package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.camunda.zeebe.model.bpmn.instance.EventBasedGateway;
import io.camunda.zeebe.model.bpmn.instance.Process;
import io.camunda.zeebe.model.bpmn.traversal.ModelWalker;
import io.camunda.zeebe.model.bpmn.validation.ValidationVisitor;
import io.skep.adapter.bpmn.model.xml.BpmnXml;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.camunda.bpm.model.xml.instance.DomElement;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.camunda.bpm.model.xml.validation.ValidationResult;
import org.camunda.bpm.model.xml.validation.ValidationResultType;
import org.camunda.bpm.model.xml.validation.ValidationResults;

/// Whether a model makes sense: the checks that come with the model library, and before them
/// whether its elements are among those that the engine has.
final class DesignChecks {
  private final Problems problems;

  /// Elements that were refused as a whole: what else is wrong with them is of no interest.
  private final Set<DomElement> refused = new HashSet<>();

  private DesignChecks(Problems problems) {
    this.problems = problems;
  }

  static void check(BpmnModelInstance model, List<ProcessOutline> outlines, Problems problems) {
    var checks = new DesignChecks(problems);
    outlines.forEach(checks::refuseUnsupported);
    var visitor = new ValidationVisitor(LibraryCheck.all(outlines, problems));
    new ModelWalker(model).walk(visitor);
    checks.addAll(model.getDefinitions(), visitor.getValidationResult());
  }

  /// Lists the flows of event-based gateways in their `outgoing`, which BPMN leaves open and the
  /// checks of the library count. Only where these would refuse the gateway for it: a model that
  /// they have taken has to be read as it was.
  ///
  /// @return whether there was such a gateway
  static boolean listFlows(List<ProcessOutline> outlines, Problems problems) {
    boolean wasUnlisted = false;
    for (var outline : outlines) {
      for (var placed : outline.nodes()) {
        if (!(placed.node() instanceof EventBasedGateway gateway)) continue;
        DomElement written = gateway.getDomElement();
        var listed = written.getChildElementsByNameNs(BpmnXml.NAMESPACE, "outgoing");
        if (listed.size() >= 2) continue;
        wasUnlisted = true;
        listed.forEach(written::removeChild);
        for (var flow : outline.flowsFrom(placed))
          problems.check(() -> gateway.getOutgoing().add(flow.flow()));
      }
    }
    return wasUnlisted;
  }

  private void refuseUnsupported(ProcessOutline outline) {
    for (var placed : outline.nodes()) {
      var problem = Support.problemOf(placed.node());
      if (problem != null && !isWithinRefused(placed.node().getDomElement())) {
        problems.add(placed.node(), problem);
        refused.add(placed.node().getDomElement());
      }
    }
  }

  /// In document order, for the results come in none.
  private void addAll(ModelElementInstance element, ValidationResults results) {
    if (element instanceof Process process && !process.isExecutable()) return;
    if (refused.contains(element.getDomElement())) return;
    for (var result : results.getResults().getOrDefault(element, List.of())) add(result);
    for (var child : element.getDomElement().getChildElements()) {
      var instance = child.getModelElementInstance();
      if (instance != null) addAll(instance, results);
    }
  }

  private void add(ValidationResult result) {
    // Who may see a form is not the engine's concern, and processes that have such forms run.
    if (result.getMessage().contains("'publicAccess'")) return;
    if (result.getType() == ValidationResultType.ERROR)
      problems.add(result.getElement(), withoutNulls(result.getMessage()));
  }

  /// The library prints a missing or empty attribute as `null`.
  private static String withoutNulls(String message) {
    return message.replaceAll("'null'|(?<=outputElement:|outputCollection:)null\\b", "''");
  }

  private boolean isWithinRefused(DomElement element) {
    for (var at = element; at != null; at = at.getParentElement())
      if (refused.contains(at)) return true;
    return false;
  }
}
