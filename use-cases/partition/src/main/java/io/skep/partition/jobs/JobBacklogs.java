package io.skep.partition.jobs;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.element.task.UserJobTask;
import io.skep.domain.engine.process.job.JobEvent.JobActivated;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.job.type.JobTypeUsage;
import io.skep.domain.engine.process.job.type.JobWaits;
import io.skep.port.out.Clock;
import io.skep.port.out.PartitionMetrics.JobBacklog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// Measures on a leader how many jobs of each type wait, and for how long no worker has activated
/// one. Requires the engine's lock.
final class JobBacklogs {
  private final Clock clock;

  /// By plain queue, the first measurement since the last activation that found available jobs.
  private Map<String, Long> unservedSinceNanos = new HashMap<>();

  JobBacklogs(Clock clock) {
    this.clock = clock;
  }

  void clear() {
    unservedSinceNanos.clear();
  }

  /// Takes the events of each turn.
  void observe(List<Event> events) {
    for (int i = 0; i < events.size() && !unservedSinceNanos.isEmpty(); i++)
      if (events.get(i) instanceof JobActivated activated)
        unservedSinceNanos.remove(activated.origin().plainQueue());
  }

  /// The types that have waiting jobs.
  List<JobBacklog> measure(State state) {
    var queues = new TreeSet<String>();
    for (String queue : state.jobs().activatableQueues()) queues.add(Leases.plainQueueOf(queue));
    long now = clock.nanoTime();
    var since = new HashMap<String, Long>();
    var backlogs = new ArrayList<JobBacklog>();
    for (String queue : queues) {
      String type = Tenants.unqualify(queue);
      JobTypeUsage usage = Quotas.usage(queue, state, clock.nowMs());
      long unservedMs = -1;
      if (!type.equals(UserJobTask.JOB_TYPE) && isAvailable(queue, usage, state)) {
        long sinceNanos = unservedSinceNanos.getOrDefault(queue, now);
        since.put(queue, sinceNanos);
        unservedMs = (now - sinceNanos) / 1_000_000;
      }
      backlogs.add(new JobBacklog(Tenants.ofQualified(queue), type, usage.waiting(), unservedMs));
    }
    unservedSinceNanos = since;
    return backlogs;
  }

  /// Whether no pause or limit explains why the jobs wait.
  private static boolean isAvailable(String queue, JobTypeUsage usage, State state) {
    return usage.heldBackKeys() == 0
        && (JobWaits.isWorthAsking(queue, state)
            || JobWaits.isWorthAsking(Leases.queueOf(queue), state));
  }
}
