package io.skep.partition.jobs;

import io.skep.domain.engine.process.job.Leases;
import io.skep.port.out.Scheduler;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Shares the capacity of a limited job type fairly between streams and long polls. Stream requests
/// wait on the leader, so they would otherwise always be faster than a poll.
///
/// If streams got the last jobs and a poll is waiting, the streams fetch only after a poll was
/// answered, or after [#HEAD_START_MS].
public final class LimitTurns {
  static final long HEAD_START_MS = 100;

  private final Scheduler scheduler;
  private final JobWaiters waiters;
  private final JobStreams streams;

  /// The plain queues whose last jobs went to a stream.
  private final Set<String> streamedLast = new HashSet<>();

  /// By plain queue, the queues that streams will ask for after the polls' head start.
  private final Map<String, Set<String>> delayed = new HashMap<>();

  public LimitTurns(Scheduler scheduler, JobWaiters waiters, JobStreams streams) {
    this.scheduler = scheduler;
    this.waiters = waiters;
    this.streams = streams;
  }

  /// Lets streams ask for the jobs of a limited type. Call it before polls are notified.
  void fetch(String queue) {
    String plain = Leases.plainQueueOf(queue);
    if (!delay(plain, queue)) streams.fetch(queue);
  }

  private synchronized boolean delay(String plain, String queue) {
    Set<String> queues = delayed.get(plain);
    if (queues == null) {
      if (!streamedLast.contains(plain) || !waiters.isAwaited(queue)) return false;
      Set<String> started = new HashSet<>();
      delayed.put(plain, started);
      scheduler.schedule(HEAD_START_MS, () -> endDelay(plain, started));
      queues = started;
    }
    queues.add(queue);
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // a later delay has its own timer
  private void endDelay(String plain, Set<String> queues) {
    synchronized (this) {
      if (delayed.get(plain) != queues) return;
      delayed.remove(plain);
    }
    queues.forEach(streams::fetch);
  }

  /// A stream got jobs.
  ///
  /// @param limited the queues of all limited types
  synchronized void streamed(List<String> queues, Set<String> limited) {
    for (String queue : queues) if (limited.contains(queue)) streamedLast.add(queue);
    if (streamedLast.size() > limited.size()) streamedLast.retainAll(limited);
  }

  /// A poll was answered.
  void polled(List<String> queues, boolean gotJobs) {
    for (String queue : queues) {
      Set<String> waiting;
      synchronized (this) {
        if (gotJobs) streamedLast.remove(queue);
        waiting = delayed.remove(queue);
      }
      if (waiting != null) waiting.forEach(streams::fetch);
    }
  }
}
