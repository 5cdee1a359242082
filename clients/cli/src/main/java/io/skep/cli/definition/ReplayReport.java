package io.skep.cli.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.ReplayExample;
import io.skep.api.model.ReplayGroup;
import io.skep.api.model.ReplayResult;
import io.skep.api.model.ReplayUnusedModel;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Adds up the pages of a replay, and prints the result.
final class ReplayReport {
  private static final int MAX_EXAMPLES = 5;
  private static final int PRINTED_EXAMPLES = 3;

  /// The obstacles of instances that did not follow one model, so that no change can be judged by
  /// them.
  private static final Set<String> OUTSIDE_MODEL =
      Set.of("MODIFIED", "MIGRATED", "IMPORTED", "NO_START_EVENT");

  /// In the order in which they are printed.
  private enum Outcome {
    NEW_INCIDENT("New incident"),
    MISSING_INPUT("Needs an input that was never recorded"),
    DIFFERENT_PATH("Different path"),
    DIFFERENT_RESULT("Different result"),
    /// Also for an outcome that a later server has added.
    NOT_REPLAYABLE("Cannot be replayed"),
    SAME("Same outcome");

    private final String title;

    Outcome(String title) {
      this.title = title;
    }

    static Outcome of(ReplayGroup group) {
      for (Outcome each : values()) if (each.name().equals(group.outcome())) return each;
      return NOT_REPLAYABLE;
    }
  }

  /// A group with its instances on all pages.
  private static final class Sum {
    final ReplayGroup first;
    final List<ReplayExample> examples = new ArrayList<>();
    long count;

    Sum(ReplayGroup first) {
      this.first = first;
    }

    /// Whether the instances have reached the change, and have the same outcome.
    boolean hasPassed() {
      return Outcome.of(first) == Outcome.SAME && first.obstacle().isEmpty();
    }
  }

  private final Map<String, Sum> byDescription = new LinkedHashMap<>();
  private final long namedCount;
  private String processId = "";
  private String endCursor = "";

  /// @param namedCount how many instances the user has selected by key
  ReplayReport(long namedCount) {
    this.namedCount = namedCount;
  }

  void add(ReplayResult page) {
    processId = page.processDefinitionId();
    endCursor = page.endCursor();
    for (ReplayGroup group : page.groups()) {
      Sum sum = byDescription.computeIfAbsent(group.description(), _ -> new Sum(group));
      sum.count += group.count();
      group.examples().stream()
          .limit(MAX_EXAMPLES - sum.examples.size())
          .forEach(sum.examples::add);
    }
  }

  long total() {
    return byDescription.values().stream().mapToLong(sum -> sum.count).sum();
  }

  boolean hasMore() {
    return !endCursor.isEmpty();
  }

  /// How many of the named instances were not found.
  private long unmatched() {
    return hasMore() ? 0 : Math.max(0, namedCount - total());
  }

  private String describeUnmatched() {
    return "--instance names %s that no ended instance of '%s' matches"
        .formatted(unmatched() == 1 ? "1 key" : unmatched() + " keys", processId);
  }

  /// The largest first.
  private List<Sum> groupsOf(Outcome outcome) {
    return byDescription.values().stream()
        .filter(sum -> Outcome.of(sum.first) == outcome)
        .sorted(Comparator.comparingLong(sum -> -sum.count))
        .toList();
  }

  private long countOf(Outcome outcome) {
    return groupsOf(outcome).stream().mapToLong(sum -> sum.count).sum();
  }

  /// In the form of a single page.
  JsonNode json() {
    ObjectNode result = Json.object().put("processDefinitionId", processId);
    ArrayNode groups = result.putArray("groups");
    for (Outcome outcome : Outcome.values()) {
      for (Sum sum : groupsOf(outcome)) {
        ObjectNode group = sum.first.json().deepCopy();
        ArrayNode examples = group.put("count", sum.count).putArray("examples");
        sum.examples.forEach(example -> examples.add(example.json()));
        groups.add(group);
      }
    }
    return result.put("endCursor", hasMore() ? endCursor : null);
  }

  void print(Output output) {
    if (total() == 0) {
      output.say("No ended instance of '%s' matches", processId);
      return;
    }
    output.say(
        "%s of '%s'%s",
        instances(total()),
        processId,
        hasMore() ? ", the latest ones; raise --limit for more" : "");
    if (unmatched() > 0) output.say("%s", describeUnmatched());
    output.say("");
    var table = new Table("OUTCOME", "INSTANCES");
    for (Outcome outcome : Outcome.values())
      if (countOf(outcome) > 0) table.row(outcome.title, countOf(outcome));
    output.table(table);
    for (Outcome outcome : Outcome.values())
      for (Sum sum : groupsOf(outcome)) if (!sum.hasPassed()) print(outcome, sum, output);
  }

  private static void print(Outcome outcome, Sum sum, Output output) {
    output.say("");
    output.say("%s: %s", outcome.title, instances(sum.count));
    output.say("  %s", Table.whole(sum.first.description()));
    List<ReplayExample> examples = sum.examples.stream().limit(PRINTED_EXAMPLES).toList();
    if (examples.stream().noneMatch(ReplayExample::hasDetail)) {
      output.say(
          "  %s",
          examples.stream()
              .map(ReplayExample::processInstanceKey)
              .collect(Collectors.joining(" ")));
      return;
    }
    for (ReplayExample example : examples)
      output.say("  %s  %s", example.processInstanceKey(), Table.whole(example.detail()));
  }

  /// @throws Problem if an instance has another outcome, or should have been compared and was not
  void requireNoDifference() {
    long same = countOf(Outcome.SAME);
    long different = total() - same - countOf(Outcome.NOT_REPLAYABLE);
    if (different > 0) throw new Problem("Found a difference in " + instances(different));
    if (same == 0) throw new Problem("No instance could be replayed, so nothing was compared");
    if (!hasPassedGroup() && groupsWithUnusedModels().isEmpty())
      throw new Problem(
          "The change was not tested: no instance uses a process or decision of the files");
    if (unmatched() > 0)
      throw new Problem("Not all instances were compared: " + describeUnmatched());
    long unknown =
        groupsOf(Outcome.NOT_REPLAYABLE).stream()
            .filter(sum -> !OUTSIDE_MODEL.contains(sum.first.obstacle()))
            .mapToLong(sum -> sum.count)
            .sum();
    if (unknown > 0)
      throw new Problem(
          "%s could not be replayed. Select others with --since, --version or --instance"
              .formatted(instances(unknown)));
  }

  private boolean hasPassedGroup() {
    return byDescription.values().stream().anyMatch(Sum::hasPassed);
  }

  private List<Sum> groupsWithUnusedModels() {
    return groupsOf(Outcome.SAME).stream()
        .filter(sum -> sum.first.obstacle().equals("UNUSED_FILE"))
        .toList();
  }

  /// The models that replace nothing, and that every instance which has reached the change leaves
  /// unused.
  List<ReplayUnusedModel> unusedModels() {
    List<Sum> groups = groupsWithUnusedModels();
    if (groups.isEmpty() || hasPassedGroup()) return List.of();
    var unused = new ArrayList<>(groups.getFirst().first.unusedModels());
    for (Sum sum : groups) unused.retainAll(sum.first.unusedModels());
    return unused;
  }

  private static String instances(long count) {
    return count == 1 ? "1 instance" : count + " instances";
  }
}
