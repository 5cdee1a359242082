package io.skep.domain.engine.job;

import io.skep.domain.engine.store.Journal;
import io.skep.domain.engine.store.SortedKeys;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The jobs that can be handed out, by [JobOrigin#queue]: those with the highest priority first,
/// and of the same priority in the order of their keys.
final class ActivatableJobs {
  private final Map<String, Queue> byQueue = new LinkedHashMap<>();
  private final Journal.Undoable adding = (_, job) -> removeKey((Job) job);
  private final Journal.Undoable removing = (_, job) -> keys((Job) job).add(((Job) job).key());
  private final Journal journal;

  ActivatableJobs(Journal journal) {
    this.journal = journal;
  }

  void add(Job job) {
    journal.note(adding, job.key(), job);
    keys(job).add(job.key());
  }

  void remove(Job job) {
    journal.note(removing, job.key(), job);
    removeKey(job);
  }

  /// Adds one that was there before this process began, in no order. To be followed by [#indexed].
  void index(Job job) {
    keys(job).index(job.key());
  }

  void indexed() {
    byQueue.values().forEach(Queue::indexed);
  }

  Set<String> queues() {
    return Collections.unmodifiableSet(byQueue.keySet());
  }

  boolean isEmpty(String queue) {
    return !byQueue.containsKey(queue);
  }

  /// The key of the next job of these queues.
  ///
  /// @param priority of the job before it, [Integer#MAX_VALUE] to begin with
  /// @param key of the job before it, 0 to begin with
  /// @return 0 if there is none
  long after(List<String> queues, int priority, long key) {
    int level = priority;
    long above = key;
    while (true) {
      long first = 0;
      // The next lower priority that has any.
      long lower = Long.MIN_VALUE;
      for (int i = 0; i < queues.size(); i++) {
        Queue queue = byQueue.get(queues.get(i));
        if (queue == null) continue;
        long next = queue.after(level, above);
        if (next != 0 && (first == 0 || next < first)) first = next;
        lower = Math.max(lower, queue.below(level));
      }
      if (first != 0 || lower == Long.MIN_VALUE) return first;
      level = (int) lower;
      above = 0;
    }
  }

  private Keys keys(Job job) {
    return byQueue.computeIfAbsent(job.queue(), _ -> new Queue()).keys(job.priority());
  }

  private void removeKey(Job job) {
    Queue queue = byQueue.get(job.queue());
    queue.remove(job);
    if (queue.isEmpty()) byQueue.remove(job.queue());
  }

  /// The jobs of one queue.
  private static final class Queue {
    private final Keys ordinary = new Keys();

    /// By priority, where that is not 0; `null` for nearly all queues.
    private TreeMap<Integer, Keys> others;

    boolean isEmpty() {
      return ordinary.isEmpty() && others == null;
    }

    Keys keys(int priority) {
      if (priority == 0) return ordinary;
      if (others == null) others = new TreeMap<>();
      return others.computeIfAbsent(priority, _ -> new Keys());
    }

    void remove(Job job) {
      Keys keys = keys(job.priority());
      keys.remove(job.key());
      if (keys == ordinary || !keys.isEmpty()) return;
      others.remove(job.priority());
      if (others.isEmpty()) others = null;
    }

    long after(int priority, long key) {
      if (priority == 0) return ordinary.after(key);
      Keys keys = others == null ? null : others.get(priority);
      return keys == null ? 0 : keys.after(key);
    }

    /// The highest priority below the given one that has any jobs, [Long#MIN_VALUE] if there is
    /// none.
    long below(int priority) {
      long lower = priority > 0 && !ordinary.isEmpty() ? 0 : Long.MIN_VALUE;
      Integer other = others == null ? null : others.lowerKey(priority);
      return other == null ? lower : Math.max(lower, other);
    }

    void indexed() {
      ordinary.indexed();
      if (others != null) others.values().forEach(Keys::indexed);
    }
  }

  /// The keys of one priority.
  private static final class Keys {
    private final SortedKeys keys = new SortedKeys();

    /// Those that are to be indexed, `null` if there are none.
    private long[] unsorted;

    private int unsortedCount;

    boolean isEmpty() {
      return keys.isEmpty();
    }

    void add(long key) {
      if (!keys.add(key))
        throw new IllegalStateException(
            "Expected job %d not to be activatable yet, but it is".formatted(key));
    }

    void remove(long key) {
      if (!keys.remove(key))
        throw new IllegalStateException(
            "Expected job %d to be activatable, but it is not".formatted(key));
    }

    long after(long key) {
      return keys.above(key, 0);
    }

    void index(long key) {
      if (unsorted == null) unsorted = new long[64];
      if (unsortedCount == unsorted.length) unsorted = Arrays.copyOf(unsorted, 2 * unsortedCount);
      unsorted[unsortedCount++] = key;
    }

    void indexed() {
      if (unsorted == null) return;
      keys.addAll(unsorted, unsortedCount);
      unsorted = null;
    }
  }
}
