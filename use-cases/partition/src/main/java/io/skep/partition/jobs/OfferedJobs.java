package io.skep.partition.jobs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;

/// A priority queue of the keys of jobs that wait for a stream's next request: the highest priority
/// first, and in order of arrival within a priority. Not thread-safe.
final class OfferedJobs {
  private final SequencedSet<Long> ordinary = new LinkedHashSet<>();

  /// The jobs whose priority is not 0, by priority.
  private final TreeMap<Integer, SequencedSet<Long>> others = new TreeMap<>();

  /// The priority of each key in [#others].
  private final Map<Long, Integer> priorities = new HashMap<>();

  /// Jobs that were taken out together.
  ///
  /// @param priorities by key, where that is not 0
  record Taken(List<Long> keys, Map<Long, Integer> priorities) {
    static final Taken NONE = new Taken(List.of(), Map.of());
  }

  int size() {
    return ordinary.size() + priorities.size();
  }

  boolean isEmpty() {
    return size() == 0;
  }

  /// Adds a job, or moves it to another priority.
  void add(long key, int priority) {
    if (priority != 0 || !priorities.isEmpty()) remove(key);
    level(key, priority).add(key);
  }

  /// Moves a job to another priority, if it is here.
  void reorder(long key, int priority) {
    if (remove(key)) level(key, priority).add(key);
  }

  private SequencedSet<Long> level(long key, int priority) {
    if (priority == 0) return ordinary;
    priorities.put(key, priority);
    return others.computeIfAbsent(priority, _ -> new LinkedHashSet<>());
  }

  private boolean remove(long key) {
    Integer priority = priorities.remove(key);
    if (priority == null) return ordinary.remove(key);
    others.computeIfPresent(
        priority, (_, keys) -> keys.remove(key) && keys.isEmpty() ? null : keys);
    return true;
  }

  /// Removes and returns up to `most` jobs from the front of the queue.
  Taken take(int most) {
    var keys = new ArrayList<Long>(most);
    if (priorities.isEmpty()) {
      move(ordinary, keys, most);
      return new Taken(keys, Map.of());
    }
    var taken = new HashMap<Long, Integer>();
    while (keys.size() < most && !isEmpty()) {
      var highest = others.lastEntry();
      if (highest == null || (highest.getKey() < 0 && !ordinary.isEmpty())) {
        move(ordinary, keys, most);
      } else {
        Long key = highest.getValue().getFirst();
        taken.put(key, highest.getKey());
        keys.add(key);
        remove(key);
      }
    }
    return new Taken(keys, taken);
  }

  private static void move(Collection<Long> from, List<Long> to, int most) {
    for (Iterator<Long> keys = from.iterator(); to.size() < most && keys.hasNext(); keys.remove())
      to.add(keys.next());
  }

  /// Returns jobs to the queue, ahead of the other jobs with the same priority.
  ///
  /// @param except the keys to omit, because their jobs were activated
  void putBack(Taken taken, Set<Long> except) {
    for (long key : taken.keys().reversed()) {
      if (except.contains(key)) continue;
      remove(key);
      level(key, taken.priorities().getOrDefault(key, 0)).addFirst(key);
    }
  }

  void clear() {
    ordinary.clear();
    others.clear();
    priorities.clear();
  }
}
