package io.skep.domain.engine.process.job.quota;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.kernel.store.SortedPairs;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.job.IndexedJob;
import io.skep.domain.engine.process.job.JobOrigin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// An index of this partition's jobs that one limit counts, by group: the number of activated jobs,
/// and for a limit with a key also the waiting jobs. It is derived from the jobs, and not stored.
final class TaggedJobs {
  private final TreeMap<Long, Integer> activeByGroup = new TreeMap<>();
  private int active;

  /// Groups and [JobOrigin#position]s.
  private final SortedPairs waiting = new SortedPairs();

  /// The same by priority, the highest first, and by who may take them.
  private final TreeMap<Integer, Map<Part, SortedPairs>> byPriority =
      new TreeMap<>(Comparator.reverseOrder());

  /// Groups and positions of jobs that were loaded, whose process is not known yet.
  private final Map<Loaded, LongStream.Builder> loaded = new LinkedHashMap<>();

  /// Jobs that the same workers may take.
  record Part(String processId, boolean isLeased) {}

  private record Loaded(long definitionKey, boolean isLeased, int priority) {}

  /// @param group [Pools#TYPE] for all
  int active(long group) {
    return group == Pools.TYPE ? active : activeByGroup.getOrDefault(group, 0);
  }

  /// Ascending.
  Set<Long> activeGroups() {
    return activeByGroup.keySet();
  }

  /// @param change 1 or -1
  void countActive(long group, int change) {
    active += change;
    if (group != Pools.TYPE)
      activeByGroup.merge(group, change, (a, b) -> a + b == 0 ? null : a + b);
  }

  /// How many jobs of a group wait, up to a number.
  int waiting(long group, int most) {
    int count = 0;
    for (var at = waiting.from(group, 0);
        count < most && !at.atEnd() && at.major() == group;
        at.advance()) count++;
    return count;
  }

  /// @param change 1 or -1
  void countWaiting(JobOrigin job, long group, int change) {
    var part = new Part(job.processId(), job.isLeased());
    if (change > 0) {
      add(job.priority(), part, group, job.position());
      return;
    }
    Map<Part, SortedPairs> parts = requireNonNull(byPriority.get(job.priority()));
    SortedPairs jobs = requireNonNull(parts.get(part));
    waiting.remove(group, job.position());
    jobs.remove(group, job.position());
    if (jobs.isEmpty()) parts.remove(part);
    if (parts.isEmpty()) byPriority.remove(job.priority());
  }

  private void add(int priority, Part part, long group, long position) {
    waiting.add(group, position);
    byPriority
        .computeIfAbsent(priority, _ -> new HashMap<>())
        .computeIfAbsent(part, _ -> new SortedPairs())
        .add(group, position);
  }

  /// Adds a waiting job while the state is restored. Call [#indexed] after the last one.
  void index(IndexedJob job, long group) {
    var alike = new Loaded(job.definitionKey(), job.isLeased(), job.priority());
    loaded.computeIfAbsent(alike, _ -> LongStream.builder()).add(group).add(job.position());
  }

  void indexed(LongFunction<DeployedProcess> definitions) {
    loaded.forEach(
        (alike, numbers) -> {
          var part =
              new Part(definitions.apply(alike.definitionKey).bpmnProcessId(), alike.isLeased);
          var each = numbers.build().iterator();
          while (each.hasNext()) add(alike.priority, part, each.nextLong(), each.nextLong());
        });
    loaded.clear();
  }

  /// Whether any waiting job has this priority.
  boolean hasPriority(int priority) {
    return byPriority.containsKey(priority);
  }

  /// The waiting jobs that a worker may take, by priority, the highest first.
  Iterable<Level> levels(Predicate<Part> mayTake) {
    return () ->
        new Iterator<>() {
          private final Iterator<Map.Entry<Integer, Map<Part, SortedPairs>>> all =
              byPriority.entrySet().iterator();

          @Override
          public boolean hasNext() {
            return all.hasNext();
          }

          @Override
          public Level next() {
            var parts = new ArrayList<SortedPairs>(1);
            var level = all.next();
            for (var each : level.getValue().entrySet())
              if (mayTake.test(each.getKey())) parts.add(each.getValue());
            return new Level(level.getKey(), parts);
          }
        };
  }

  /// Waiting jobs of one priority.
  ///
  /// @param parts in no order
  record Level(int priority, List<SortedPairs> parts) {
    /// The lowest group above the given one that has jobs, 0 if there is none.
    long groupAfter(long group) {
      long lowest = 0;
      for (SortedPairs part : parts) {
        var next = part.from(group + 1, 0);
        if (!next.atEnd() && (lowest == 0 || next.major() < lowest)) lowest = next.major();
      }
      return lowest;
    }

    /// The position of a group's first job.
    long oldest(long group) {
      long oldest = Long.MAX_VALUE;
      for (SortedPairs part : parts)
        oldest = Math.min(oldest, part.minorAbove(group, 0, Long.MAX_VALUE));
      return oldest;
    }
  }
}
