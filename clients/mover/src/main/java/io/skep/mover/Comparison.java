package io.skep.mover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.OffsetTimes;
import io.skep.mover.source.InstanceTree;
import io.skep.mover.source.InstanceTree.Part;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds what an instance was sent with and lacks here. It may have more here, since the cluster
/// works out what was left out.
final class Comparison {
  /// Elements in these states are steps to come, and may not be elements here.
  private static final List<String> PASSING = List.of("BEFORE", "DONE", "AFTER");

  /// @param what for people, without the values of variables
  private record Fact(String what, Object value) {}

  private Comparison() {}

  /// A few words for each difference.
  static List<String> missing(ObjectNode sent, ObjectNode here) {
    var found = new HashMap<Fact, Integer>();
    for (Fact fact : facts(here)) found.merge(fact, 1, Integer::sum);
    var missing = new ArrayList<String>();
    for (Fact fact : facts(sent))
      if (found.merge(fact, -1, Integer::sum) < 0) missing.add(fact.what);
    return missing;
  }

  /// Whether two readings of a source say the same.
  static boolean isSame(ObjectNode one, ObjectNode other) {
    return timeless(one).equals(timeless(other));
  }

  private static ObjectNode timeless(ObjectNode instance) {
    ObjectNode copy = instance.objectNode().setAll(instance);
    copy.remove("readAt");
    return copy;
  }

  private static List<Fact> facts(ObjectNode instance) {
    var facts = new ArrayList<Fact>();
    for (Part part : InstanceTree.of(instance).parts()) {
      ObjectNode node = part.node();
      if (PASSING.contains(node.path("state").asText())) continue;
      String of =
          part.isMember()
              ? "process '%s'".formatted(part.processId())
              : "element '%s'".formatted(node.path("elementId").asText());
      facts.add(new Fact(of, ""));
      for (var each : node.path("variables").properties())
        facts.add(
            new Fact("variable '%s' of %s".formatted(each.getKey(), of), plain(each.getValue())));
      for (JsonNode timer : node.path("timers"))
        if (timer.hasNonNull("dueAt"))
          facts.add(
              new Fact(
                  "the date of timer '%s'".formatted(timer.path("eventId").asText()),
                  instant(timer.get("dueAt"))));
      for (JsonNode message : node.path("messages"))
        add(facts, "the correlation key of " + of, message.path("correlationKey"));
      for (JsonNode note : node.path("userNotes")) add(facts, "a note of " + of, note.path("text"));
      add(facts, "the retries of the job of " + of, node.path("job").path("retries"));
      add(facts, "the assignee of " + of, node.path("userTask").path("assignee"));
    }
    return facts;
  }

  private static void add(List<Fact> facts, String what, JsonNode value) {
    if (!value.asText("").isEmpty()) facts.add(new Fact(what, value.asText()));
  }

  /// Equal whatever the order of members and the spelling of numbers.
  private static Object plain(JsonNode value) {
    if (value.isNumber()) return value.decimalValue().stripTrailingZeros();
    if (value.isArray()) return value.valueStream().map(Comparison::plain).toList();
    if (!value.isObject()) return value;
    Map<String, Object> members = new TreeMap<>();
    value.properties().forEach(each -> members.put(each.getKey(), plain(each.getValue())));
    return members;
  }

  private static Object instant(JsonNode time) {
    try {
      return time.isNumber()
          ? time.asLong()
          : OffsetTimes.parse(time.asText()).toInstant().toEpochMilli();
    } catch (DateTimeParseException _) {
      return time.asText();
    }
  }
}
