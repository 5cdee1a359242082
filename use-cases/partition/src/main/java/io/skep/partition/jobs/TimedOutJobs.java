package io.skep.partition.jobs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Jobs that have timed out, and are kept from the streams of their last worker for a short time so
/// that another worker can take them. Not safe for use by several threads.
final class TimedOutJobs {
  static final long HOLD_MS = 1_000;

  private record Held(int priority, long untilNanos) {}

  /// By the name of the last worker, then by job key, the oldest first.
  private final Map<String, SequencedMap<Long, Held>> byWorker = new LinkedHashMap<>();

  /// Whether a call of [#release] is scheduled.
  boolean isReleaseScheduled;

  boolean isEmpty() {
    return byWorker.isEmpty();
  }

  void add(String worker, long key, int priority, long nowNanos) {
    byWorker
        .computeIfAbsent(worker, _ -> new LinkedHashMap<>())
        .putLast(key, new Held(priority, nowNanos + HOLD_MS * 1_000_000));
  }

  /// Changes the priority of a job, if it is here.
  void reorder(long key, int priority) {
    for (var jobs : byWorker.values())
      jobs.computeIfPresent(key, (_, held) -> new Held(priority, held.untilNanos));
  }

  /// Whether there are jobs that timed out at other workers than this one.
  boolean hasJobsFor(String worker) {
    return byWorker.size() > (byWorker.containsKey(worker) ? 1 : 0);
  }

  /// Takes out up to a number of jobs that timed out at other workers than this one.
  OfferedJobs.Taken takeFor(String worker, int most) {
    List<Long> keys = new ArrayList<>();
    var priorities = new HashMap<Long, Integer>();
    for (var each : byWorker.entrySet()) {
      if (each.getKey().equals(worker)) continue;
      while (keys.size() < most && !each.getValue().isEmpty()) {
        var job = each.getValue().pollFirstEntry();
        keys.add(job.getKey());
        priorities.put(job.getKey(), job.getValue().priority);
      }
    }
    byWorker.values().removeIf(Map::isEmpty);
    return new OfferedJobs.Taken(keys, priorities);
  }

  /// Offers the jobs whose hold has expired to all streams.
  void release(long nowNanos, OfferedJobs to) {
    for (var jobs : byWorker.values()) {
      while (!jobs.isEmpty() && jobs.firstEntry().getValue().untilNanos - nowNanos <= 0) {
        var job = jobs.pollFirstEntry();
        to.add(job.getKey(), job.getValue().priority);
      }
    }
    byWorker.values().removeIf(Map::isEmpty);
  }
}
