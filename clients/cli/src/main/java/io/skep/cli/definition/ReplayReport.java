package io.skep.cli.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.ReplayChange;
import io.skep.api.model.ReplayExample;
import io.skep.api.model.ReplayGroup;
import io.skep.api.model.ReplayInput;
import io.skep.api.model.ReplayResult;
import io.skep.api.model.ReplayUnusedModel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Adds up the pages of a replay.
final class ReplayReport {
  private static final int MAX_EXAMPLES = 5;

  /// In the order in which they are printed.
  enum Outcome {
    NEW_INCIDENT("New incident"),
    MISSING_INPUT("Needs an input that was never recorded"),
    DIFFERENT_PATH("Different path"),
    DIFFERENT_RESULT("Different result"),
    /// Also for an outcome that a later server has added.
    NOT_REPLAYABLE("Cannot be replayed"),
    SAME("Same outcome");

    final String title;

    Outcome(String title) {
      this.title = title;
    }
  }

  /// A group or difference with its instances on all pages.
  static final class Sum {
    final ReplayGroup first;
    final List<ReplayExample> examples = new ArrayList<>();
    long count;

    Sum(ReplayGroup first) {
      this.first = first;
    }

    void add(ReplayGroup group) {
      count += group.count();
      group.examples().stream().limit(MAX_EXAMPLES - examples.size()).forEach(examples::add);
    }

    Outcome outcome() {
      for (Outcome each : Outcome.values()) if (each.name().equals(first.outcome())) return each;
      return Outcome.NOT_REPLAYABLE;
    }
  }

  /// A change with the instances that have reached it on all pages.
  record Reached(ReplayChange change, long count) {}

  /// An input that the history lacks, with the instances that have needed it on all pages.
  record Needed(ReplayInput input, long count) {}

  private final Map<String, Sum> byDescription = new LinkedHashMap<>();
  private final Map<String, Sum> byId = new LinkedHashMap<>();
  private final Map<List<String>, Reached> changes = new LinkedHashMap<>();
  private final Map<List<String>, Needed> unrecordedInputs = new LinkedHashMap<>();
  private final List<ReplayUnusedModel> unusedModels = new ArrayList<>();
  private final List<String> unusedAcceptances = new ArrayList<>();
  private final long namedCount;
  private String processId = "";
  private String endCursor = "";
  private boolean hasPages;

  /// @param namedCount how many instances the user has selected by key
  ReplayReport(long namedCount) {
    this.namedCount = namedCount;
  }

  void add(ReplayResult page) {
    processId = page.processDefinitionId();
    endCursor = page.endCursor();
    for (ReplayGroup group : page.groups())
      byDescription.computeIfAbsent(group.description(), _ -> new Sum(group)).add(group);
    for (ReplayGroup group : page.differences())
      byId.computeIfAbsent(group.id(), _ -> new Sum(group)).add(group);
    for (ReplayChange change : page.changes())
      changes.merge(
          List.of(change.kind(), change.type(), change.modelId(), change.id()),
          new Reached(change, change.count()),
          (known, more) -> new Reached(known.change, known.count + more.count));
    for (ReplayInput input : page.unrecordedInputs())
      unrecordedInputs.merge(
          List.of(input.processDefinitionId(), input.elementId(), input.kind(), input.source()),
          new Needed(input, input.count()),
          (known, more) -> new Needed(known.input, known.count + more.count));
    List<ReplayUnusedModel> unused = page.unusedModels();
    if (!hasPages) {
      unusedModels.addAll(unused);
      unusedAcceptances.addAll(page.unusedAcceptances());
    }
    unusedModels.retainAll(unused);
    unusedAcceptances.retainAll(page.unusedAcceptances());
    hasPages = true;
  }

  String processId() {
    return processId;
  }

  long total() {
    return byDescription.values().stream().mapToLong(sum -> sum.count).sum();
  }

  boolean hasMore() {
    return !endCursor.isEmpty();
  }

  /// How many of the named instances were not found.
  long unmatched() {
    return hasMore() ? 0 : Math.max(0, namedCount - total());
  }

  String describeUnmatched() {
    return "--instance names %s that no ended instance of '%s' matches"
        .formatted(unmatched() == 1 ? "1 key" : unmatched() + " keys", processId);
  }

  /// Each instance once, by its first difference.
  List<Sum> groups() {
    return sorted(byDescription.values());
  }

  List<Sum> differences() {
    return sorted(byId.values());
  }

  /// By outcome, and then the largest first.
  private static List<Sum> sorted(Collection<Sum> sums) {
    return sums.stream()
        .sorted(Comparator.comparing(Sum::outcome).thenComparingLong(sum -> -sum.count))
        .toList();
  }

  long countOf(Outcome outcome) {
    return byDescription.values().stream()
        .filter(sum -> sum.outcome() == outcome)
        .mapToLong(sum -> sum.count)
        .sum();
  }

  Collection<Reached> changes() {
    return changes.values();
  }

  Collection<Needed> unrecordedInputs() {
    return unrecordedInputs.values();
  }

  /// The models that replace nothing, and that no instance uses.
  List<ReplayUnusedModel> unusedModels() {
    return unusedModels;
  }

  /// The values of `--accept` that match nothing.
  List<String> unusedAcceptances() {
    return unusedAcceptances;
  }

  /// In the form of a single page.
  JsonNode json() {
    ObjectNode result = Json.object().put("processDefinitionId", processId);
    write(groups(), result.putArray("groups"));
    write(differences(), result.putArray("differences"));
    ArrayNode changed = result.putArray("changes");
    for (Reached each : changes()) {
      ObjectNode change = each.change.json().deepCopy();
      changed.add(change.put("count", each.count));
    }
    ArrayNode inputs = result.putArray("unrecordedInputs");
    for (Needed each : unrecordedInputs()) {
      ObjectNode input = each.input.json().deepCopy();
      inputs.add(input.put("count", each.count));
    }
    ArrayNode models = result.putArray("unusedModels");
    unusedModels.forEach(model -> models.add(model.json()));
    unusedAcceptances.forEach(result.putArray("unusedAcceptances")::add);
    return result.put("endCursor", hasMore() ? endCursor : null);
  }

  private static void write(List<Sum> sums, ArrayNode out) {
    for (Sum sum : sums) {
      ObjectNode group = sum.first.json().deepCopy();
      ArrayNode examples = group.put("count", sum.count).putArray("examples");
      sum.examples.forEach(example -> examples.add(example.json()));
      out.add(group);
    }
  }

  static String instances(long count) {
    return count == 1 ? "1 instance" : count + " instances";
  }
}
