package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.View;
import io.skep.api.model.WaitReason;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/// Lists what else can move an instance: the messages, timers, signals and conditions of boundary
/// events and event sub-processes.
final class OtherTriggers {
  private OtherTriggers() {}

  /// An event that can move the instance.
  ///
  /// @param json for `--json`; that of a message or a timer also has the fields of its search
  record Trigger(String elementId, String attachedTo, String description, JsonNode json)
      implements View {}

  /// Timers by due date, then messages, then the rest. The iterations of a multi-instance activity
  /// share one entry for a signal or condition.
  static List<Trigger> of(List<WaitReason> reasons) {
    return reasons.stream()
        .sorted(
            Comparator.comparing(OtherTriggers::dueDate)
                .thenComparing(reason -> !reason.hasMessageSubscription()))
        .map(OtherTriggers::trigger)
        .distinct()
        .toList();
  }

  private static Instant dueDate(WaitReason reason) {
    return reason.hasTime() ? Instant.parse(reason.time()) : Instant.MAX;
  }

  private static Trigger trigger(WaitReason reason) {
    String text = WaitDescriptions.text(reason);
    ObjectNode json = Json.object().put("elementId", reason.eventId());
    json.put("attachedTo", reason.elementId()).put("description", text);
    if (reason.hasTimer()) json.setAll((ObjectNode) reason.timer().json());
    if (reason.hasMessageSubscription())
      json.setAll((ObjectNode) reason.messageSubscription().json());
    return new Trigger(reason.eventId(), reason.elementId(), text, json);
  }
}
