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

/// The keys of the jobs that wait for a stream's next request: those with the highest priority
/// first, and of one priority in the order in which they came. Not safe for use by several threads.
final class OfferedJobs {
  private final SequencedSet<Long> ordinary = new LinkedHashSet<>();

  /// By priority, where that is not 0.
  private final TreeMap<Integer, SequencedSet<Long>> others = new TreeMap<>();

  /// Of the keys in [#others].
  private final Map<Long, Integer> priorities = new HashMap<>();

  /// Jobs that were taken out together.
  ///
  /// @param priorities by key, where that is not 0
  record Taken(List<Long> keys, Map<Long, Integer> priorities) {}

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

  /// Takes out the first jobs, as many as there are up to a number.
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

  /// Puts jobs back in front of those of their priorities.
  ///
  /// @param except those of them that were handed out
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
