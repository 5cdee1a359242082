package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Mappings;
import io.skep.domain.engine.process.camunda7.Camunda7Rules;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.deployment.ReleaseBindings;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.deployment.rollout.Rollouts;
import io.skep.domain.engine.process.deployment.rollout.VersionChoice;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.task.CallActivity;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.variable.PassedVariables;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// Starts the process instances of call activities, and passes variables to and from them.
public final class Calls {
  /// The maximum nesting depth of calls. A process that calls itself endlessly would fill the
  /// state.
  static final int MAX_DEPTH = 1_000;

  private Calls() {}

  /// Creates an instance of the called process on this partition, or raises an incident.
  public static void begin(ElementInstance self, CallActivity activity, Turn turn) {
    String processId = Extraction.text(self, activity.processId(), turn);
    if (processId == null) return;
    ProcessDefinition called = ReleaseBindings.process(processId, activity.binding(), self, turn);
    String problem = problemOf(self, activity, processId, called, turn);
    if (problem != null) {
      Incidents.raiseQuoting(
          self, IncidentType.CALLED_ELEMENT_ERROR, problem, List.of(activity.processId()), turn);
      return;
    }
    InstanceDetails details = details(self, activity, turn);
    if (details == null) return;
    JsonObject variables = variablesFor(self, activity, turn);
    if (variables == null || !Subscriptions.open(self, turn)) return;
    Elements.activated(self, turn);
    if (!Camunda7Rules.applyTo(self, turn)) PassedVariables.count(self.key(), variables, turn);
    Elements.call(
        self, rolledOut(activity, called, details, variables, turn), variables, details, turn);
  }

  private static ProcessDefinition rolledOut(
      CallActivity activity,
      ProcessDefinition called,
      InstanceDetails details,
      JsonObject variables,
      Turn turn) {
    if (activity.binding().kind() != Binding.Kind.LATEST) return called;
    // In a release, the root instance has chosen.
    Rollout rollout = Rollouts.of(turn.state()).runningFor(called.key());
    if (rollout == null || rollout.deploymentKey() != 0) return called;
    ProcessDefinition candidate =
        VersionChoice.candidate(called, details.businessId(), variables, turn);
    return candidate == null || candidate.model().root().startEvent() < 0 ? called : candidate;
  }

  /// The variables of the called instance, `null` if there is an incident.
  private static JsonObject variablesFor(ElementInstance self, CallActivity activity, Turn turn) {
    if (Camunda7Rules.applyTo(self, turn)) return Camunda7Mappings.in(self, turn);
    JsonObject variables =
        activity.givesAll()
            ? Variables.visible(self.key(), List.of(), turn)
            : Variables.local(self.key(), List.of(), turn);
    return variables;
  }

  /// The details of the called instance, `null` if there is an incident.
  private static InstanceDetails details(ElementInstance self, CallActivity activity, Turn turn) {
    InstanceDetails inherited =
        turn.state().elements().detailed().of(self.processInstanceKey()).inherited();
    if (activity.businessId() == null) return inherited;
    String businessId = Extraction.text(self, activity.businessId(), turn);
    if (businessId == null || businessId.length() <= InstanceDetails.MAX_BUSINESS_ID)
      return businessId == null ? null : inherited.with(businessId);
    Extraction.raise(
        self,
        "Expected a business id of at most %d characters, but '%s' gives one of %d"
            .formatted(
                InstanceDetails.MAX_BUSINESS_ID, activity.businessId().text(), businessId.length()),
        turn);
    return null;
  }

  /// @return why the process cannot be called, or `null` if it can
  private static String problemOf(
      ElementInstance self,
      CallActivity activity,
      String processId,
      ProcessDefinition called,
      Turn turn) {
    if (called == null) {
      return "Expected process with BPMN process id '%s' to be deployed, but not found%s."
          .formatted(processId, activity.binding().describe());
    }
    if (called.model().root().startEvent() < 0) {
      return "Expected process with BPMN process id '%s' to have a none start event, but not found."
          .formatted(processId);
    }
    if (turn.state().elements().get(self.processInstanceKey()).callDepth() >= MAX_DEPTH) {
      return "Expected at most %d calls in each other, but process '%s' would be one more: does it call itself without an end?"
          .formatted(MAX_DEPTH, processId);
    }
    return null;
  }

  /// The variables that a completing instance returns to its call activity; `null` if a mapping has
  /// raised an incident in that instance.
  public static JsonObject result(ElementInstance child, Turn turn) {
    ElementInstance caller = turn.state().elements().get(child.callerKey());
    if (Camunda7Rules.applyTo(caller, turn))
      return Camunda7Mappings.out(caller, child, caller.isTerminating(), turn);
    var activity = (CallActivity) caller.element();
    boolean isWanted = activity.takesAll() || activity.node().outputs() != null;
    return isWanted ? Variables.local(child.key(), List.of(), turn) : Turn.nothing();
  }
}
