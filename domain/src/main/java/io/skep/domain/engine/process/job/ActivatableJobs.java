package io.skep.domain.engine.process.job;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.SortedKeys;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.agrona.collections.Long2LongHashMap;

/// The jobs that can be handed out, by [JobOrigin#queue]: those with the highest priority first,
/// and of the same priority in the order of their [JobOrigin#position]s.
///
/// A queue with jobs of several processes has them a second time, by process. So a worker who may
/// take only some finds them at once, however many others there are.
final class ActivatableJobs {
  private static final Alike NO_JOBS = new Alike(0, "", 0, false);
  private final Map<String, Shared> byQueue = new LinkedHashMap<>();
  private final Journal.Undoable adding = (_, job) -> removeKey((JobOrigin) job);
  private final Journal.Undoable removing = (_, job) -> addKey((JobOrigin) job);
  private final Journal journal;

  /// Job keys by position, where the two differ.
  private final Long2LongHashMap requeued = new Long2LongHashMap(0);

  /// Positions that wait for [#indexed].
  private final Map<Alike, LongStream.Builder> loaded = new LinkedHashMap<>();

  /// The entry of [#loaded] that was used last: jobs that follow each other are mostly alike.
  private Alike last = NO_JOBS;

  private LongStream.Builder lastPositions;

  private record Alike(long definitionKey, String type, int priority, boolean isLeased) {
    boolean includes(IndexedJob job) {
      return definitionKey == job.definitionKey()
          && type.equals(job.type())
          && priority == job.priority()
          && isLeased == job.isLeased();
    }
  }

  ActivatableJobs(Journal journal) {
    this.journal = journal;
  }

  void add(JobOrigin job) {
    journal.note(adding, job.key(), job);
    addKey(job);
  }

  void remove(JobOrigin job) {
    journal.note(removing, job.key(), job);
    removeKey(job);
  }

  /// Adds one that was there before this process began, in no order. To be followed by [#indexed].
  void index(IndexedJob job) {
    if (!last.includes(job)) {
      last = new Alike(job.definitionKey(), job.type(), job.priority(), job.isLeased());
      lastPositions = loaded.computeIfAbsent(last, _ -> LongStream.builder());
    }
    lastPositions.add(job.position());
    notePosition(job.position(), job.key());
  }

  String lastIndexedType() {
    return last.type;
  }

  private void notePosition(long position, long key) {
    if (position != key) requeued.put(position, key);
  }

  /// The key of the waiting job at a position.
  long keyAt(long position) {
    long key = requeued.isEmpty() ? 0 : requeued.get(position);
    return key == 0 ? position : key;
  }

  /// Only now is it known whose jobs they are: a definition may be loaded after its instances.
  ///
  /// @param definitions by key
  void indexed(LongFunction<DeployedProcess> definitions) {
    loaded.forEach(
        (alike, keys) -> {
          DeployedProcess definition = definitions.apply(alike.definitionKey());
          String processId = definition.bpmnProcessId();
          String queue = Tenants.qualify(alike.type(), definition.tenantId());
          Shared shared = shared(alike.isLeased() ? Leases.queueOf(queue) : queue, processId);
          keys.build().forEach(key -> shared.add(processId, alike.priority(), key, true));
        });
    loaded.clear();
    last = NO_JOBS;
    lastPositions = null;
    for (Shared shared : byQueue.values()) {
      shared.all.indexed();
      if (shared.byProcess != null) shared.byProcess.values().forEach(Queue::indexed);
    }
  }

  Set<String> queues() {
    return Collections.unmodifiableSet(byQueue.keySet());
  }

  boolean isEmpty(String queue) {
    return !byQueue.containsKey(queue);
  }

  long count(String queue) {
    Queue whole = whole(queue);
    return whole == null ? 0 : whole.size();
  }

  /// The ids of the processes that have jobs in these queues, sorted.
  List<String> processesOf(List<String> queues) {
    var ids = new TreeSet<String>();
    for (String queue : queues) {
      Shared shared = byQueue.get(queue);
      if (shared != null) ids.addAll(shared.parts().keySet());
    }
    return List.copyOf(ids);
  }

  /// The position of the next job of these queues.
  ///
  /// @param only `null` for all processes
  /// @param priority of the job before it, [Integer#MAX_VALUE] to begin with
  /// @param position of the job before it, 0 to begin with
  /// @return 0 if there is none
  long after(List<String> queues, OnlyProcesses only, int priority, long position) {
    List<Queue> parts = only == null ? null : partsOf(queues, only);
    int count = parts == null ? queues.size() : parts.size();
    int level = priority;
    long above = position;
    while (true) {
      long first = 0;
      // The next lower priority that has any.
      long lower = Long.MIN_VALUE;
      for (int i = 0; i < count; i++) {
        Queue queue = parts == null ? whole(queues.get(i)) : parts.get(i);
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

  private Queue whole(String queue) {
    Shared shared = byQueue.get(queue);
    return shared == null ? null : shared.all;
  }

  private List<Queue> partsOf(List<String> queues, OnlyProcesses only) {
    var parts = new ArrayList<Queue>(1);
    for (String queue : queues) {
      Shared shared = byQueue.get(queue);
      if (shared == null) continue;
      for (String id : only.ids()) {
        Queue part = shared.of(id);
        if (part != null) parts.add(part);
      }
    }
    return parts;
  }

  private void addKey(JobOrigin job) {
    shared(job.queue(), job.processId())
        .add(job.processId(), job.priority(), job.position(), false);
    notePosition(job.position(), job.key());
  }

  private Shared shared(String queue, String processId) {
    Shared shared = byQueue.get(queue);
    if (shared == null) {
      shared = new Shared(processId);
      byQueue.put(queue, shared);
    }
    return shared;
  }

  private void removeKey(JobOrigin job) {
    Shared shared = byQueue.get(job.queue());
    shared.remove(job);
    if (job.position() != job.key()) requeued.remove(job.position());
    if (shared.all.isEmpty()) byQueue.remove(job.queue());
  }

  /// The jobs of one queue, which processes share.
  private static final class Shared {
    private final Queue all = new Queue();
    private final String firstProcessId;

    /// `null` while all are of the first process.
    private Map<String, Queue> byProcess;

    Shared(String firstProcessId) {
      this.firstProcessId = firstProcessId;
    }

    Map<String, Queue> parts() {
      return byProcess == null ? Map.of(firstProcessId, all) : byProcess;
    }

    Queue of(String processId) {
      if (byProcess != null) return byProcess.get(processId);
      return processId.equals(firstProcessId) ? all : null;
    }

    /// @param isLoaded see [#index]
    void add(String processId, int priority, long key, boolean isLoaded) {
      if (byProcess == null && !processId.equals(firstProcessId)) {
        byProcess = new HashMap<>();
        byProcess.put(firstProcessId, all.copy());
      }
      all.add(priority, key, isLoaded);
      if (byProcess != null)
        byProcess.computeIfAbsent(processId, _ -> new Queue()).add(priority, key, isLoaded);
    }

    void remove(JobOrigin job) {
      all.remove(job);
      if (byProcess == null) return;
      Queue part = byProcess.get(job.processId());
      part.remove(job);
      if (part.isEmpty()) byProcess.remove(job.processId());
    }
  }

  /// Jobs in the order in which they are handed out.
  private static final class Queue {
    private Keys ordinary = new Keys();

    /// By priority, where that is not 0; `null` for nearly all queues.
    private TreeMap<Integer, Keys> others;

    Queue copy() {
      var copy = new Queue();
      copy.ordinary = ordinary.copy();
      if (others == null) return copy;
      copy.others = new TreeMap<>(others);
      copy.others.replaceAll((_, keys) -> keys.copy());
      return copy;
    }

    void add(int priority, long key, boolean isLoaded) {
      if (isLoaded) keys(priority).index(key);
      else keys(priority).add(key);
    }

    boolean isEmpty() {
      return ordinary.isEmpty() && others == null;
    }

    long size() {
      long size = ordinary.keys.size();
      if (others != null) for (Keys each : others.values()) size += each.keys.size();
      return size;
    }

    Keys keys(int priority) {
      if (priority == 0) return ordinary;
      if (others == null) others = new TreeMap<>();
      return others.computeIfAbsent(priority, _ -> new Keys());
    }

    void remove(JobOrigin job) {
      Keys keys = keys(job.priority());
      keys.remove(job.position());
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

  /// The positions of one priority.
  private static final class Keys {
    private final SortedKeys keys = new SortedKeys();

    /// Those that are to be indexed, `null` if there are none.
    private long[] unsorted;

    private int unsortedCount;

    Keys copy() {
      var copy = new Keys();
      if (unsorted != null) {
        copy.unsorted = unsorted.clone();
        copy.unsortedCount = unsortedCount;
      }
      for (long key = after(0); key != 0; key = after(key)) copy.add(key);
      return copy;
    }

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
