package io.skep.cli.instance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.BatchOperationItem;
import io.skep.api.model.ElementInstance;
import io.skep.api.model.Incident;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Variable;
import io.skep.api.model.VariableValue;
import io.skep.cli.argument.TimeArguments;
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

/// Sorts the history of an instance chronologically.
///
/// All effects of one command have the same time, so their keys determine the order. The first
/// value of a variable has a key but no time.
final class Timeline {
  /// @param time in UTC with milliseconds, so that it sorts as a text; empty if it is not known
  /// @param rank among those of the same time
  /// @param key all variables with a lower key were there before
  /// @param item as the API gives it
  record Entry(
      String time, long rank, long key, String kind, String name, String details, JsonNode item) {}

  private final ProcessInstance instance;
  private final List<Entry> timed = new ArrayList<>();
  private final TreeMap<Long, Entry> firstValues = new TreeMap<>();

  /// By the id of an element and a time: the key of its last instance that began then.
  private final Map<String, TreeMap<String, Long>> begun = new HashMap<>();

  Timeline(ProcessInstance instance) {
    this.instance = instance;
  }

  void addElements(List<ElementInstance> elements) {
    for (var element : elements) {
      if (element.type().equals("PROCESS")) continue;
      long key = Long.parseLong(element.elementInstanceKey());
      String id = element.elementId();
      String start = element.startDate();
      begun.computeIfAbsent(id, _ -> new TreeMap<>()).merge(start, key, Math::max);
      String details =
          Output.words(element.type()) + ", " + outcome(element.state(), start, element.endDate());
      timed.add(new Entry(start, key, key, "element", id, details, element.json()));
    }
  }

  void addIncidents(List<Incident> incidents) {
    for (var incident : incidents) {
      long key = Long.parseLong(incident.incidentKey());
      String details = Output.words(incident.state()) + ": " + incident.errorMessage();
      String id = incident.elementId();
      timed.add(
          new Entry(incident.creationTime(), key, key, "incident", id, details, incident.json()));
    }
  }

  /// To be called after [#addElements].
  ///
  /// @param formerValues each with the time at which the next one replaced it
  void addVariables(List<Variable> variables, List<VariableValue> formerValues) {
    Map<String, List<VariableValue>> former =
        formerValues.stream()
            .sorted(Comparator.comparingLong(each -> Long.parseLong(each.variableValueKey())))
            .collect(Collectors.groupingBy(VariableValue::variableKey));
    for (var variable : variables) {
      long key = Long.parseLong(variable.variableKey());
      String name = variable.name();
      var earlier = former.getOrDefault(variable.variableKey(), List.of());
      var values = new ArrayList<>(earlier.stream().map(VariableValue::value).toList());
      values.add(variable.value());
      JsonNode first = earlier.isEmpty() ? variable.json() : earlier.getFirst().json();
      String details = Table.printable(values.getFirst());
      firstValues.put(key, new Entry("", key, key, "variable", name, details, first));
      for (int i = 0; i < earlier.size(); i++)
        timed.add(change(key, name, earlier.get(i), values.get(i + 1)));
    }
  }

  private Entry change(long key, String name, VariableValue before, String after) {
    String time = before.replacedDate();
    String by = before.elementId();
    Map.Entry<String, Long> cause = begun.getOrDefault(by, new TreeMap<>()).floorEntry(time);
    String details =
        "%s -> %s, by %s"
            .formatted(
                Table.printable(before.value()),
                Table.printable(after),
                by.isEmpty() ? "an API call" : by);
    ObjectNode item = before.json().deepCopy();
    item.put("newValue", after);
    return new Entry(
        time, cause == null ? 0 : cause.getValue(), key + 1, "variable", name, details, item);
  }

  /// Items of batch operations, as far as they were carried out. Each stands before what it causes.
  void addOperations(List<BatchOperationItem> items) {
    for (var item : items) {
      String time = item.processedDate();
      if (time.isEmpty()) continue;
      String error = item.errorMessage();
      String details =
          "%s, %s%s"
              .formatted(
                  Output.words(item.operationType()),
                  Output.words(item.state()),
                  error.isEmpty() ? "" : ": " + error);
      String name = item.batchOperationKey();
      timed.add(new Entry(time, -1, 0, "operation", name, details, item.json()));
    }
  }

  List<Entry> inOrder() {
    timed.sort(Comparator.comparing(Entry::time).thenComparingLong(Entry::rank));
    var entries = new ArrayList<Entry>();
    long version = instance.processDefinitionVersion();
    entries.add(ofInstance(instance.startDate(), "started with version " + version));
    var pending = new TreeMap<>(firstValues);
    for (Entry entry : timed) {
      Map<Long, Entry> before = pending.headMap(entry.key());
      entries.addAll(before.values());
      before.clear();
      entries.add(entry);
    }
    entries.addAll(pending.values());
    String end = instance.endDate();
    if (!end.isEmpty())
      entries.add(ofInstance(end, outcome(instance.state(), instance.startDate(), end)));
    return entries;
  }

  private Entry ofInstance(String time, String details) {
    return new Entry(
        time, 0, 0, "instance", instance.processDefinitionId(), details, instance.json());
  }

  private static String outcome(String state, String start, String end) {
    if (start.isEmpty() || end.isEmpty() || start.equals(end)) return Output.words(state);
    var took = Duration.between(Instant.parse(start), Instant.parse(end));
    return Output.words(state) + " after " + TimeArguments.span(took);
  }
}
