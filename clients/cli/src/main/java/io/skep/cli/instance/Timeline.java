package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.cli.argument.Moments;
import io.skep.cli.output.Output;
import io.skep.cli.output.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Puts what the history has of an instance into the order in which it happened.
///
/// All that one command causes has the same time; within it keys tell the order. The first value of
/// a variable has a key and no time.
final class Timeline {
  /// @param time as the API gives it, empty if it is not known
  /// @param rank among those of the same time
  /// @param key all variables with a lower key were there before
  /// @param item as the API gives it
  record Entry(
      String time, long rank, long key, String kind, String name, String details, JsonNode item) {}

  private final JsonNode instance;
  private final List<Entry> timed = new ArrayList<>();
  private final TreeMap<Long, Entry> firstValues = new TreeMap<>();

  /// By the id of an element and a time: the key of its last instance that began then.
  private final Map<String, TreeMap<String, Long>> begun = new HashMap<>();

  Timeline(JsonNode instance) {
    this.instance = instance;
  }

  void addElements(JsonNode elements) {
    for (JsonNode element : elements) {
      if (Output.text(element, "type").equals("PROCESS")) continue;
      long key = element.path("elementInstanceKey").asLong();
      String id = Output.text(element, "elementId");
      String start = time(element, "startDate");
      begun.computeIfAbsent(id, _ -> new TreeMap<>()).merge(start, key, Math::max);
      String details = Output.words(element, "type") + ", " + outcome(element);
      timed.add(new Entry(start, key, key, "element", id, details, element));
    }
  }

  void addIncidents(JsonNode incidents) {
    for (JsonNode incident : incidents) {
      long key = incident.path("incidentKey").asLong();
      String details =
          Output.words(incident, "state") + ": " + Output.text(incident, "errorMessage");
      String id = Output.text(incident, "elementId");
      timed.add(
          new Entry(time(incident, "creationTime"), key, key, "incident", id, details, incident));
    }
  }

  /// To be called after [#addElements].
  ///
  /// @param formerValues each with the time at which the next one replaced it
  void addVariables(JsonNode variables, JsonNode formerValues) {
    Map<Long, List<JsonNode>> former =
        formerValues
            .valueStream()
            .sorted(Comparator.comparingLong(each -> each.path("variableValueKey").asLong()))
            .collect(Collectors.groupingBy(each -> each.path("variableKey").asLong()));
    for (JsonNode variable : variables) {
      long key = variable.path("variableKey").asLong();
      String name = Output.text(variable, "name");
      var values = new ArrayList<>(former.getOrDefault(key, List.of()));
      values.add(variable);
      JsonNode first = values.getFirst();
      firstValues.put(key, new Entry("", key, key, "variable", name, value(first), first));
      for (int i = 1; i < values.size(); i++)
        timed.add(change(key, name, values.get(i - 1), values.get(i)));
    }
  }

  private Entry change(long key, String name, JsonNode before, JsonNode after) {
    String time = time(before, "replacedDate");
    String by = Output.text(before, "elementId");
    Map.Entry<String, Long> cause = begun.getOrDefault(by, new TreeMap<>()).floorEntry(time);
    String details =
        "%s -> %s, by %s".formatted(value(before), value(after), by.isEmpty() ? "an API call" : by);
    ObjectNode item = before.deepCopy();
    item.set("newValue", after.path("value"));
    return new Entry(
        time, cause == null ? 0 : cause.getValue(), key + 1, "variable", name, details, item);
  }

  /// Items of batch operations, as far as they were carried out. Each stands before what it causes.
  void addOperations(JsonNode items) {
    for (JsonNode item : items) {
      String time = time(item, "processedDate");
      if (time.isEmpty()) continue;
      String error = Output.text(item, "errorMessage");
      String details =
          "%s, %s%s"
              .formatted(
                  Output.words(item, "operationType"),
                  Output.words(item, "state"),
                  error.isEmpty() ? "" : ": " + error);
      String name = Output.text(item, "batchOperationKey");
      timed.add(new Entry(time, -1, 0, "operation", name, details, item));
    }
  }

  List<Entry> inOrder() {
    timed.sort(Comparator.comparing(Entry::time).thenComparingLong(Entry::rank));
    var entries = new ArrayList<Entry>();
    String version = Output.text(instance, "processDefinitionVersion");
    entries.add(ofInstance("startDate", "started; it has version " + version));
    var pending = new TreeMap<>(firstValues);
    for (Entry entry : timed) {
      Map<Long, Entry> before = pending.headMap(entry.key());
      entries.addAll(before.values());
      before.clear();
      entries.add(entry);
    }
    entries.addAll(pending.values());
    if (instance.hasNonNull("endDate")) entries.add(ofInstance("endDate", outcome(instance)));
    return entries;
  }

  private Entry ofInstance(String date, String details) {
    String id = Output.text(instance, "processDefinitionId");
    return new Entry(time(instance, date), 0, 0, "instance", id, details, instance);
  }

  private static String outcome(JsonNode item) {
    String state = Output.words(item, "state");
    String start = time(item, "startDate");
    String end = time(item, "endDate");
    if (start.isEmpty() || end.isEmpty() || start.equals(end)) return state;
    return state
        + " after "
        + Moments.span(Duration.between(Instant.parse(start), Instant.parse(end)));
  }

  private static String value(JsonNode variable) {
    return Table.printable(Output.text(variable, "value"));
  }

  /// The API gives all times in UTC and with milliseconds, so that they sort as texts.
  private static String time(JsonNode item, String field) {
    return item.path(field).asText("");
  }
}
