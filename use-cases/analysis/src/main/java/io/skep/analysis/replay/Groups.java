package io.skep.analysis.replay;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.NotReplayable;
import io.skep.port.in.query.InstanceReplays;
import io.skep.port.in.query.InstanceReplays.Difference;
import io.skep.port.in.query.InstanceReplays.DistinctDifference;
import io.skep.port.in.query.InstanceReplays.Example;
import io.skep.port.in.query.InstanceReplays.Group;
import io.skep.port.in.query.InstanceReplays.Paths;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Collects the instances of a page by their first difference, and by each of their differences.
final class Groups {
  private static final Paths NO_PATHS = new Paths(0, List.of(), List.of());

  /// Further differences of a page come without paths, which would make up most of the response.
  private static final int MAX_WITH_PATHS = 100;

  /// An ID in the paths of a group, and its text in the response.
  private static final int PATH_ID_BYTES = 100;

  /// The same for a difference with its examples.
  private static final int DIFFERENCE_BYTES = 4_000;

  private static final Comparator<Group> ORDER =
      Comparator.comparing((Group group) -> group.difference().outcome())
          .thenComparing(Group::count, Comparator.reverseOrder());

  private final Share memory;
  private final Map<Difference, Group> byFirst = new LinkedHashMap<>();
  private final Map<String, Group> byId = new LinkedHashMap<>();

  Groups(Share memory) {
    this.memory = memory;
  }

  /// @param pathsIn takes a process ID, and is called only for the first instance of a group
  /// @throws NotReplayable if the memory is used up. Nothing is added then
  void add(long key, Comparison comparison, Function<String, Paths> pathsIn) {
    var paths = new HashMap<String, Paths>();
    var created = new LinkedHashMap<String, Group>();
    long bytes = 0;
    for (Finding finding : comparison.findings()) {
      if (byId.containsKey(finding.id())) continue;
      Paths own =
          byId.size() + created.size() < MAX_WITH_PATHS
              ? paths.computeIfAbsent(finding.difference().processId(), pathsIn)
              : NO_PATHS;
      created.put(finding.id(), empty(finding.difference(), own));
      bytes += DIFFERENCE_BYTES + bytesOf(own);
    }
    Difference first = comparison.difference();
    Group group = byFirst.get(first);
    if (group == null) {
      group = empty(first, paths.computeIfAbsent(first.processId(), pathsIn));
      bytes += bytesOf(group.paths());
    }
    if (bytes > 0 && !memory.tryTake(bytes)) throw NotReplayable.tooLarge();

    byFirst.put(first, plus(group, key, comparison.detail()));
    byId.putAll(created);
    for (Finding finding : comparison.findings())
      byId.computeIfPresent(finding.id(), (_, known) -> plus(known, key, finding.detail()));
  }

  /// Adds an instance that was not compared.
  void skip(long key, String processId, NotReplayable reason) {
    add(key, Comparison.of(processId, reason), _ -> NO_PATHS);
  }

  private static long bytesOf(Paths paths) {
    return (long) PATH_ID_BYTES * (paths.recorded().size() + paths.replayed().size());
  }

  private static Group empty(Difference difference, Paths paths) {
    return new Group(difference, 0, new ArrayList<>(), paths);
  }

  private static Group plus(Group group, long key, @Nullable String detail) {
    if (group.examples().size() < InstanceReplays.MAX_EXAMPLES)
      group.examples().add(new Example(key, detail));
    return new Group(group.difference(), group.count() + 1, group.examples(), group.paths());
  }

  /// By outcome, and then the largest first.
  List<Group> byFirstDifference() {
    return byFirst.values().stream().sorted(ORDER).toList();
  }

  /// In the same order.
  List<DistinctDifference> differences(Acceptances acceptances) {
    return byId.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(ORDER))
        .map(
            each ->
                new DistinctDifference(
                    each.getKey(), acceptances.accept(each.getKey()), each.getValue()))
        .toList();
  }
}
