package io.skep.mover.operaton;

import static io.skep.mover.operaton.EngineApi.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.mover.model.Node;
import io.skep.mover.model.Tag;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Timers and subscriptions, each in the activity that waits for it.
final class Waits {
  private Waits() {}

  /// Both are there from the beginning of their activity, or were made later.
  static void dateActivities(Member member, List<Job> timers, List<JsonNode> subscriptions) {
    for (Job timer : timers) {
      Activity waiting = waiting(member, timer.executionId(), timer.activityId());
      if (waiting != null) waiting.existedAt(Times.of(timer.told(), "createTime"));
    }
    for (JsonNode told : subscriptions) {
      Activity waiting = waiting(member, text(told, "executionId"), text(told, "activityId"));
      if (waiting != null) waiting.existedAt(Times.of(told, "createdDate"));
    }
  }

  /// Needs the variables and the start times of the activities.
  static void read(Member member, List<Job> timers, List<JsonNode> subscriptions) {
    // An empty list says that the timers which do not interrupt have run out.
    for (Activity activity : member.activities())
      if (eventsOf(activity).stream().anyMatch(event -> event.eventKind().equals("timer")))
        activity.members.putArray("timers");
    for (Job timer : timers) timer(timer, member);
    for (JsonNode subscription : subscriptions) subscription(subscription, member);
  }

  private static void timer(Job job, Member member) {
    Activity waiting = waiting(member, job.executionId(), job.activityId());
    Instant dueAt = Times.of(job.told(), "dueDate");
    if (job.type().equals("timer-task-listener") || waiting == null) {
      member
          .notes()
          .lost(
              job.activityId(), "The timer for %s: the model has no event for it".formatted(dueAt));
      return;
    }
    Node event = member.definition().node(job.activityId());
    ObjectNode timer = waiting.members.withArray("timers").addObject().put("eventId", event.id());
    // A job without a date is due.
    timer.put("dueAt", (dueAt == null ? Instant.EPOCH : dueAt).toString());
    Tag written = event.tag().child("timerEventDefinition", "timeCycle");
    if (written == null || event.isInterrupting()) return;
    String text = written.text();
    Cycle cycle = Cycle.of(text.startsWith("=") ? member.evaluate(text, waiting).asText() : text);
    if (cycle == null) return;
    Instant createdAt = Times.of(job.told(), "createTime");
    if (waiting.startedAt == null || createdAt == null) return;
    int left = cycle.left(waiting.startedAt, createdAt);
    timer.put("repetitions", left);
    member
        .notes()
        .workedOut(
            event.id(),
            "%d of %d repetitions are left, counted from %s"
                .formatted(left, cycle.repetitions(), waiting.startedAt));
  }

  private static void subscription(JsonNode told, Member member) {
    String kind = text(told, "eventType");
    String eventId = text(told, "activityId");
    Activity waiting = waiting(member, text(told, "executionId"), eventId);
    if (waiting == null) {
      member
          .notes()
          .lost(eventId, "The %s subscription: the model has no event for it".formatted(kind));
      return;
    }
    ObjectNode subscription =
        waiting
            .members
            .withArray(kind.equals("conditional") ? "conditions" : kind + "s")
            .addObject()
            .put("eventId", eventId);
    // A static name comes from the model, which the user may have edited.
    Tag named = member.definition().model().referredBy(member.definition().node(eventId));
    if (named != null && named.attribute("name").startsWith("=") && told.hasNonNull("eventName"))
      subscription.put("name", text(told, "eventName"));
  }

  /// `null` if the model has no such event where the execution is.
  private static @Nullable Activity waiting(Member member, String executionId, String eventId) {
    Node event = member.definition().find(eventId);
    for (Activity activity : member.tree().servedBy(executionId))
      if (eventsOf(activity).contains(event)) return activity;
    return null;
  }

  private static List<Node> eventsOf(Activity activity) {
    if (activity.state != Activity.State.ACTIVE) return List.of();
    Node node = activity.node;
    var events = new ArrayList<Node>();
    if (!activity.isInBody()) events.addAll(node.boundaryEvents());
    if (activity.isBody) return Collections.unmodifiableList(events);
    events.addAll(node.eventSubProcessStarts());
    switch (node.kind()) {
      case "intermediateCatchEvent", "receiveTask" -> events.add(node);
      case "eventBasedGateway" -> {
        Node scope = node.parent();
        if (scope != null)
          for (Node next : scope.children())
            if (next.incoming().stream().anyMatch(node.outgoing()::contains)) events.add(next);
      }
      default -> {}
    }
    return Collections.unmodifiableList(events);
  }
}
