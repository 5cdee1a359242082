package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientException;
import io.skep.api.Json;
import io.skep.mover.camunda8.draft.Draft;
import io.skep.mover.camunda8.draft.Library;
import io.skep.mover.camunda8.draft.Model;
import io.skep.mover.camunda8.draft.Visit;
import io.skep.mover.camunda8.draft.Visit.State;
import io.skep.mover.camunda8.draft.Visit.Token;
import io.skep.mover.camunda8.draft.Visit.Trigger;
import io.skep.mover.model.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Applies the events of one process instance in their order. It keeps only what has not ended, so
/// an instance may have any number of them.
final class Replay {
  private final Library library;
  private final Draft draft;
  private final PartReplay parts;

  /// The elements that flows were taken to and that have not been entered, by the keys of scopes.
  private final Map<Long, List<String>> underWay = new HashMap<>();

  /// Events that have occurred and have not been entered, by the ids of the elements that take
  /// them.
  private final Map<String, Trigger> occurred = new HashMap<>();

  /// The command of the last migration; -1 if there was none.
  private long migratedBy = -1;

  /// @param first the event by which the instance has begun
  /// @throws ClientException if its model is not known
  Replay(Event first, long lastDefinitionKey, Library library) {
    this.library = library;
    // Where the model from before a migration is gone, the one after it is the best there is.
    Model model = library.model(first.number("processDefinitionKey"));
    if (model == null) model = library.model(lastDefinitionKey);
    if (model == null) throw noModel(first);
    draft = new Draft(first.key(), model, first.timeMs());
    draft.root.state = State.ACTIVATING;
    draft.tags = first.value().path("tags").valueStream().map(JsonNode::asText).toList();
    draft.businessId = first.text("businessId");
    parts = new PartReplay(draft);
  }

  private static ClientException noModel(Event event) {
    return new ClientException(
        "Expected version %d of process '%s' among the records, but it is missing. Use --model to provide its BPMN file"
            .formatted(event.number("version"), event.text("bpmnProcessId")));
  }

  void apply(Event event) {
    switch (event.type()) {
      case "PROCESS_INSTANCE" -> {
        if (event.number("processInstanceKey") == draft.root.key) step(event);
        else call(event);
      }
      case "PROCESS_EVENT" -> trigger(event);
      case "PROCESS_INSTANCE_MIGRATION" -> migrate(event);
      case "PROCESS_INSTANCE_BUSINESS_ID" -> draft.businessId = event.text("businessId");
      case "MESSAGE_START_EVENT_SUBSCRIPTION" -> {
        draft.startCorrelationKey = event.text("correlationKey");
        draft.root.beginning = new Trigger(event.text("startEventId"), variablesOf(event));
      }
      case "PROCESS_INSTANCE_CREATION" -> {
        for (JsonNode each : event.value().path("runtimeInstructions"))
          draft.terminateAfter.add(each.path("afterElementId").asText());
      }
      default -> parts.apply(event);
    }
  }

  private void step(Event event) {
    switch (event.intent()) {
      case "ELEMENT_ACTIVATING" -> {
        // Zeebe says it again when an incident is resolved.
        if (draft.find(event.key()) == null) begin(event);
      }
      case "ELEMENT_ACTIVATED" -> activated(known(event.key(), event), event);
      case "ELEMENT_COMPLETING" -> known(event.key(), event).state = State.COMPLETING;
      case "ELEMENT_TERMINATING" -> known(event.key(), event).state = State.TERMINATING;
      case "ELEMENT_COMPLETED" -> end(known(event.key(), event), true);
      case "ELEMENT_TERMINATED" -> end(known(event.key(), event), false);
      case "ELEMENT_MIGRATED" -> migrated(known(event.key(), event), event);
      case "SEQUENCE_FLOW_TAKEN" -> take(known(event.number("flowScopeKey"), event), event);
      case "SUSPENDED" -> draft.isSuspended = true;
      case "RESUMED" -> draft.isSuspended = false;
      default -> {}
    }
  }

  private Visit known(long key, Event event) {
    Visit visit = draft.find(key);
    if (visit != null) return visit;
    throw new ClientException(
        "Expected the beginning of element instance %d before position %d of partition %d, but that record is missing"
            .formatted(key, event.position(), event.partition()));
  }

  private void begin(Event event) {
    Visit scope = known(event.number("flowScopeKey"), event);
    String id = event.text("elementId");
    Visit visit =
        draft.begin(event.key(), id, event.text("bpmnElementType"), event.timeMs(), scope);
    visit.state = State.ACTIVATING;
    visit.beginning = occurred.remove(id);
    parts.begin(visit);
    List<String> expected = underWay.get(scope.key);
    if (expected != null) expected.remove(id);
    Node node = draft.model.find(id);
    if (node == null) return;
    if (Model.isJoin(node)) for (Node flow : node.incoming()) spend(scope, id, flow.id());
    if (!Model.takesOver(node)) return;
    scope.ending = null;
    scope.tokens.clear();
    underWay.remove(scope.key);
  }

  private static void spend(Visit scope, String gatewayId, String flowId) {
    var token = new Token(gatewayId, flowId);
    if (scope.tokens.remove(token)) return;
    // Activities of an ad-hoc sub-process that were begun one by one may meet at a join.
    if (scope.type.equals(Visit.AD_HOC_ACTIVATION) && scope.scope != null)
      for (Visit other : scope.scope.children()) if (other.tokens.remove(token)) return;
  }

  private void activated(Visit visit, Event event) {
    visit.state = State.ACTIVE;
    Node node = visit.isBody() ? draft.model.find(visit.elementId) : null;
    if (node == null || !node.isSequential()) return;
    visit.loop.readsAgain = event.value().path(Intake.READS_AGAIN).asBoolean();
    visit.loop.itemsFrom = visit.seenBy(Model.ofLoop(node, "inputCollection"));
  }

  private void end(Visit visit, boolean isCompleted) {
    Visit scope = visit.scope;
    Node node = draft.model.find(visit.elementId);
    if (isCompleted && node != null && scope != null && scope.isBody()) {
      // Skep has no record of the output collection until the loop ends.
      String result = Model.ofLoop(node, "outputElement");
      if (!result.isEmpty() && visit.loopCounter() > 0 && !parts.hasToldResult(scope))
        scope.loop.resultsFrom.put(visit.loopCounter() - 1, visit.seenBy(result));
    }
    draft.end(visit, isCompleted);
    underWay.remove(visit.key);
    parts.forget(visit);
  }

  private void take(Visit scope, Event event) {
    Node flow = draft.model.find(event.text("elementId"));
    Node target = flow == null ? null : draft.model.find(flow.tag().attribute("targetRef"));
    if (flow == null || target == null) return;
    // A migration takes the flows of waiting tokens again, which #migrate has in hand.
    boolean isAgain = migratedBy > 0 && event.sourcePosition() == migratedBy;
    if (!Model.isJoin(target))
      underWay.computeIfAbsent(scope.key, _ -> new ArrayList<>()).add(target.id());
    else if (!isAgain) scope.tokens.add(new Token(target.id(), flow.id()));
  }

  /// An event of an instance that this one has called.
  private void call(Event event) {
    Visit caller = draft.find(event.number("parentElementInstanceKey"));
    if (caller == null) return;
    caller.calledKey = event.endsElement() ? 0 : event.key();
    if (event.endsElement()) parts.expectProgress(caller);
  }

  private void trigger(Event event) {
    Node target = draft.model.find(event.text("targetElementId"));
    if (target == null) return;
    var trigger = new Trigger(target.id(), variablesOf(event));
    Node around = target.parent();
    Visit waiting = draft.find(event.number("scopeKey"));
    boolean isStart = target.kind().equals("startEvent");
    if (isStart && around != null && !around.isEventSubProcess()) draft.root.beginning = trigger;
    else if (waiting != null && !waiting.elementId.equals(target.id())) {
      occurred.put(isStart && around != null ? around.id() : target.id(), trigger);
      if (target.isInterrupting() && !target.eventKind().equals("compensate"))
        waiting.ending = trigger;
    } else if (waiting != null && waiting.state == State.ACTIVE && isCatching(target)) {
      parts.expectProgress(waiting);
    }
  }

  /// Other elements get an event of their own also with the answer of a job or a listener.
  private static boolean isCatching(Node node) {
    return node.kind().equals("intermediateCatchEvent") || node.kind().equals("receiveTask");
  }

  private static JsonNode variablesOf(Event event) {
    JsonNode variables = event.value().path("variables");
    return variables.isObject() ? variables : Json.object();
  }

  private void migrated(Visit visit, Event event) {
    visit.elementId = event.text("elementId");
    migratedBy = event.sourcePosition();
    if (!event.isOfProcess()) return;
    Model model = library.model(event.number("processDefinitionKey"));
    if (model == null) throw noModel(event);
    draft.model = model;
  }

  /// Gives its new id to all that has no record of its own migration.
  private void migrate(Event event) {
    migratedBy = event.sourcePosition();
    var ids = new HashMap<String, String>();
    for (JsonNode each : event.value().path("mappingInstructions"))
      ids.put(each.path("sourceElementId").asText(), each.path("targetElementId").asText());
    draft.terminateAfter.replaceAll(id -> ids.getOrDefault(id, id));
    for (Visit visit : draft.visits()) {
      visit.compensable.replaceAll(id -> ids.getOrDefault(id, id));
      visit.tokens.replaceAll(
          token ->
              new Token(
                  ids.getOrDefault(token.gatewayId(), token.gatewayId()),
                  ids.getOrDefault(token.flowId(), token.flowId())));
    }
    parts.migrate(ids, event.sourcePosition());
  }

  /// The state so far, which may be in the middle of a step.
  Draft draft() {
    return draft;
  }

  /// @throws ClientException if the records end in the middle of a step
  Draft finish() {
    for (Visit visit : draft.visits()) {
      boolean isHeld = visit.job != null || !visit.incidents.isEmpty();
      if (visit.state != State.ACTIVE) {
        if (!isHeld && visit.children().isEmpty() && visit.calledKey == 0)
          throw cut(visit.elementId, "is " + visit.state + " and waits for nothing");
        continue;
      }
      if (parts.expectsProgress(visit) && !isHeld)
        throw cut(visit.elementId, "has been triggered but has not completed");
      String next = nextOf(visit);
      if (next != null && visit.ending == null) throw cut(next, "is about to be entered");
    }
    return draft;
  }

  private @Nullable String nextOf(Visit scope) {
    List<String> next = underWay.getOrDefault(scope.key, List.of());
    return next.isEmpty() ? null : next.getFirst();
  }

  private static ClientException cut(String elementId, String what) {
    return Draft.unsettled(elementId, what + " where the records end");
  }
}
