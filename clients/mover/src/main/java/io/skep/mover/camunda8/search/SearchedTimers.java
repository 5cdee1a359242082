package io.skep.mover.camunda8.search;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.mover.camunda8.draft.Draft;
import io.skep.mover.camunda8.draft.Model;
import io.skep.mover.camunda8.draft.Visit;
import io.skep.mover.camunda8.draft.Visit.Wait;
import io.skep.mover.model.Node;
import io.skep.mover.model.Tag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/// Adds what the source reports about timers. The target derives the rest from the model.
final class SearchedTimers {
  private static final Pattern CYCLE = Pattern.compile("R(\\d{0,9})/.*");

  private SearchedTimers() {}

  /// @param state a wait state of 8.10
  static void addTold(Draft draft, JsonNode state) {
    JsonNode details = state.path("details");
    Visit visit = draft.find(state.path("elementInstanceKey").asLong());
    Node event = draft.model.find(state.path("elementId").asText());
    if (visit == null || event == null || !details.path("dueDate").isIntegralNumber()) return;
    // Those of other events are worked out together, by #addCounted.
    if (!event.eventKind().equals("timer") || !event.isInterrupting()) return;
    ObjectNode timer = Json.object().put("eventId", event.id());
    add(visit, timer.put("dueAt", details.path("dueDate").asLong()));
  }

  /// Lists the timers that do not interrupt by how often their events were entered, so that one
  /// which is overdue at the source is not taken to have run out.
  static void addCounted(Visit visit, Model model, Trail trail) {
    var timers = new ArrayList<ObjectNode>();
    for (Node event : eventsOf(visit, model)) {
      Tag definition = event.eventDefinition();
      if (definition == null || !event.eventKind().equals("timer") || event.isInterrupting())
        continue;
      long entered = timesEntered(event, visit, trail);
      Tag cycle = definition.child("timeCycle");
      var written = CYCLE.matcher(cycle == null ? "R1/" : cycle.text());
      // Only the target knows the repetitions of an expression. It derives them from the time.
      if (entered < 0 || (!written.matches() && entered > 0)) return;
      ObjectNode timer = Json.object().put("eventId", event.id());
      if (written.matches() && !written.group(1).isEmpty()) {
        long left = Long.parseLong(written.group(1)) - entered;
        if (left <= 0) continue;
        if (cycle != null) timer.put("repetitions", left);
      }
      timers.add(timer);
    }
    timers.forEach(timer -> add(visit, timer));
    visit.knowsTimers = true;
  }

  /// The timer events of an active element whose due dates the source does not tell.
  static List<Node> untold(Visit visit, Model model) {
    Node node = model.node(visit.elementId);
    var events = new ArrayList<>(eventsOf(visit, model));
    events.add(node);
    if (node.kind().equals("eventBasedGateway"))
      for (Node flow : node.outgoing()) events.add(model.node(flow.tag().attribute("targetRef")));
    events.removeIf(event -> !event.eventKind().equals("timer"));
    for (Wait wait : visit.waits.values())
      if (wait.json().has("dueAt"))
        events.removeIf(event -> event.id().equals(wait.json().path("eventId").asText()));
    return events;
  }

  /// The boundary events and the starts of event sub-processes that an element waits for.
  private static List<Node> eventsOf(Visit visit, Model model) {
    Node node = model.node(visit.elementId);
    if (visit.isBody()) return node.boundaryEvents();
    if (visit.type.equals(Visit.AD_HOC_ACTIVATION)) return List.of();
    var events = new ArrayList<Node>();
    if (!node.isMultiInstance()) events.addAll(node.boundaryEvents());
    if (visit.children().stream().noneMatch(child -> Model.takesOver(model.node(child.elementId))))
      events.addAll(node.eventSubProcessStarts());
    return Collections.unmodifiableList(events);
  }

  /// -1 if the element was active twice at once, so that it is not known whose event it was.
  private static long timesEntered(Node event, Visit visit, Trail trail) {
    Node around = event.parent();
    if (event.kind().equals("startEvent") && around != null)
      return trail.in(visit).stream().filter(step -> step.elementId().equals(around.id())).count();
    if (visit.scope == null) return 0;
    long times = 0;
    boolean hasTwin = false;
    for (Trail.Step step : trail.in(visit.scope)) {
      if (step.key() > visit.key && step.elementId().equals(event.id())) times++;
      hasTwin |=
          step.key() != visit.key
              && step.elementId().equals(visit.elementId)
              && (step.isActive() || step.endMs() > visit.startedAtMs);
    }
    return hasTwin && times > 0 ? -1 : times;
  }

  /// Timers have no keys here, and no subscription has a negative one.
  private static void add(Visit visit, ObjectNode timer) {
    visit.waits.put(-1L - visit.waits.size(), new Wait("timers", timer));
  }
}
