package io.skep.mover.camunda8.draft;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.camunda8.draft.Visit.Incident;
import io.skep.mover.camunda8.draft.Visit.State;
import io.skep.mover.camunda8.draft.Visit.Token;
import io.skep.mover.camunda8.draft.Visit.Trigger;
import io.skep.mover.camunda8.draft.Visit.Wait;
import io.skep.mover.model.Node;
import io.skep.mover.source.Evaluator;
import io.skep.mover.source.Notes;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongFunction;

/// Writes a [Draft], with those that it has called, in the instance format. What it leaves out is
/// worked out by the cluster.
public final class InstanceWriter {
  /// The same for both sources, so that an instance does not come once by each.
  private static final String SOURCE = "camunda8";

  private static final int MAX_DEPTH = 400;

  private final LongFunction<Draft> called;
  private final Notes notes;
  private final WorkWriter work;
  private final LoopWriter loops;
  private int depth;

  /// @param called reads a process instance by its key
  public InstanceWriter(
      Library library, Evaluator evaluator, LongFunction<Draft> called, Notes notes) {
    this.called = called;
    this.notes = notes;
    work = new WorkWriter(library, evaluator, notes);
    loops = new LoopWriter(evaluator, notes);
  }

  /// Writes an instance that no other has called.
  ///
  /// @throws ClientException if it cannot be moved as it is
  public ObjectNode write(Draft draft) {
    ObjectNode json = Json.object().put("formatVersion", 1).put("source", SOURCE);
    json.put("tenantId", draft.model.tenantId);
    if (!draft.startCorrelationKey.isEmpty())
      json.put("startCorrelationKey", draft.startCorrelationKey);
    return process(draft, json, false);
  }

  private ObjectNode process(Draft draft, ObjectNode json, boolean isEnded) {
    json.putObject("process").put("id", draft.model.processId).put("version", draft.model.version);
    if (!draft.businessId.isEmpty()) json.put("businessId", draft.businessId);
    for (String tag : draft.tags) json.withArray("tags").add(tag);
    for (String id : draft.terminateAfter) json.withArray("terminateAfter").add(id);
    if (draft.isSuspended) json.put("suspended", true);
    return element(draft.root, draft.model, json, isEnded || depth == 0);
  }

  /// @param mayEnd whether it is known what follows if the element is being terminated
  private ObjectNode element(Visit visit, Model model, ObjectNode json, boolean mayEnd) {
    if (++depth > MAX_DEPTH)
      throw new ClientException(
          "Expected at most %d levels of nested elements and child instances, but there are more"
              .formatted(MAX_DEPTH));
    Node node = model.node(visit.elementId);
    json.put("id", Long.toString(visit.key)).put("startedAt", visit.startedAtMs);
    if (visit.scope != null) json.put("elementId", visit.elementId);
    State state = stateOf(visit, node);
    if (state != State.ACTIVE) json.put("state", state.name());
    if (!visit.variables.isEmpty()) json.set("variables", Values.object(visit.variables));
    boolean isInterrupted = triggers(visit, node, model, json, mayEnd);
    work.write(visit, node, model, json);
    loops.write(visit, node, model, json);
    incidents(visit, json);
    boolean isTakenOver =
        isInterrupted
            || visit.children().stream()
                .anyMatch(child -> Model.takesOver(model.node(child.elementId)));
    if (state == State.ACTIVE) waits(visit, model, json);
    if (state == State.ACTIVE && !isTakenOver) tokens(visit, model, json);
    if (state == State.ACTIVE || state == State.COMPLETING)
      for (String id : visit.compensable)
        if (model.handlerOf(id) != null)
          json.withArray("compensable").addObject().put("activityId", id);
    boolean endsAll = isInterrupted || state == State.TERMINATING;
    for (Visit child : visit.children())
      element(child, model, json.withArray("children").addObject(), endsAll);
    if (visit.calledKey != 0)
      process(called.apply(visit.calledKey), json.putObject("called"), endsAll);
    depth--;
    return json;
  }

  /// Whatever state a gateway has whose conditions have failed: here it is entered again.
  private static State stateOf(Visit visit, Node node) {
    boolean decides =
        node.kind().equals("exclusiveGateway") || node.kind().equals("inclusiveGateway");
    return decides && visit.state != State.TERMINATING ? State.ACTIVATING : visit.state;
  }

  /// Writes the events that have occurred and wait for listeners or incidents.
  ///
  /// @return whether one has interrupted all in the scope
  private static boolean triggers(
      Visit visit, Node node, Model model, ObjectNode json, boolean mayEnd) {
    if (visit.state == State.ACTIVATING) beginning(visit, node, json);
    Trigger ending = visit.ending;
    Node event = ending == null ? null : model.find(ending.elementId());
    if (ending == null || event == null) {
      if (visit.state == State.TERMINATING && !mayEnd)
        throw Draft.unsettled(
            visit.elementId, "is being terminated, and the source does not report what follows");
      return false;
    }
    Node around = event.parent();
    if (!event.kind().equals("startEvent") || around == null) {
      if (visit.state == State.ACTIVE)
        throw Draft.unsettled(event.id(), "has occurred and was not entered");
      json.set("endedBy", json(event.id(), ending));
      return false;
    }
    json.set("interruptedBy", json(around.id(), ending));
    return true;
  }

  private static void beginning(Visit visit, Node node, ObjectNode json) {
    Trigger trigger = visit.beginning;
    boolean isScope = node.isEventSubProcess() || visit.scope == null;
    if (trigger != null) {
      if (isScope) json.set("interruptedBy", json(trigger.elementId(), trigger));
      else json.set("occurredWith", Values.unmasked(trigger.variables()));
    } else if (node.isEventSubProcess() || isBehindGateway(node) || (isScope && hasEvents(node))) {
      throw Draft.unsettled(
          node.id(), "is being entered by an event that the source does not report");
    }
  }

  private static boolean isBehindGateway(Node node) {
    Node parent = node.parent();
    return parent != null
        && parent.children().stream()
            .filter(each -> each.kind().equals("eventBasedGateway"))
            .anyMatch(each -> each.outgoing().stream().anyMatch(node.incoming()::contains));
  }

  private static boolean hasEvents(Node process) {
    return process.children().stream()
        .anyMatch(each -> each.kind().equals("startEvent") && !each.eventKind().isEmpty());
  }

  private static ObjectNode json(String elementId, Trigger trigger) {
    ObjectNode json = Json.object().put("elementId", elementId);
    return json.set("variables", Values.unmasked(trigger.variables()));
  }

  private static void incidents(Visit visit, ObjectNode json) {
    for (Incident incident : visit.incidents.values()) {
      ObjectNode written =
          Json.object().put("id", Long.toString(incident.key())).put("message", incident.message());
      if (!incident.type().isEmpty() && !incident.type().equals("UNSPECIFIED"))
        written.put("type", incident.type());
      if (visit.job != null && visit.job.key() == incident.jobKey()) {
        ObjectNode job = json.withObjectProperty("job").set("incident", written);
        if (incident.type().equals("UNHANDLED_ERROR_EVENT")) job.put("state", "ERROR_THROWN");
      } else if (incident.jobKey() <= 0) {
        json.withArray("incidents").add(written);
      }
    }
  }

  private void waits(Visit visit, Model model, ObjectNode json) {
    if (visit.knowsTimers) json.putArray("timers");
    Set<String> seen = new HashSet<>();
    // A reopened subscription may be reported before the end of its predecessor.
    for (Wait wait : visit.waits.values().stream().toList().reversed()) {
      String eventId = wait.json().path("eventId").asText();
      if (!seen.add(eventId)) continue;
      if (model.find(eventId) != null) json.withArray(wait.list()).insert(0, wait.json());
      else
        notes.lost(
            eventId,
            "The subscription dates from before a migration, and the model no longer has its event");
    }
  }

  private static void tokens(Visit visit, Model model, ObjectNode json) {
    for (Token token : visit.tokens) {
      ObjectNode written = json.withArray("tokens").addObject().put("gatewayId", token.gatewayId());
      // A migration may have left the flow behind.
      Node flow = model.find(token.flowId());
      if (flow != null && flow.tag().attribute("targetRef").equals(token.gatewayId()))
        written.put("flowId", token.flowId());
    }
  }
}
