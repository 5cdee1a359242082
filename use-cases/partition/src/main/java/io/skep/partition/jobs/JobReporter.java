package io.skep.partition.jobs;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.State;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.JobTypeUsage;
import io.skep.partition.leader.LeaderDuty;
import io.skep.partition.state.EngineTurns;
import io.skep.port.out.Clock;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.PartitionMetrics.JobBacklog;
import io.skep.port.out.PartitionMetrics.LimitUsage;
import io.skep.port.out.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Reports waiting jobs and the usage of job limits as metrics, a few seconds after the state has
/// changed.
public final class JobReporter implements LeaderDuty {
  static final long DELAY_MS = 5_000;

  private final int partitionId;
  private final EngineTurns turns;
  private final Clock clock;
  private final Scheduler scheduler;
  private final PartitionMetrics metrics;
  private final JobBacklogs backlogs;
  private final AtomicBoolean isScheduled = new AtomicBoolean();
  private volatile boolean hasReportedLimits;
  private volatile boolean hasReportedBacklogs;
  private volatile boolean isLeading;

  public JobReporter(
      int partitionId,
      EngineTurns turns,
      Clock clock,
      Scheduler scheduler,
      PartitionMetrics metrics) {
    this.partitionId = partitionId;
    this.turns = turns;
    this.clock = clock;
    this.scheduler = scheduler;
    this.metrics = metrics;
    backlogs = new JobBacklogs(clock);
  }

  @Override
  public synchronized void start(Engine engine) {
    isLeading = true;
    backlogs.clear();
    turned(List.of(), engine.state());
  }

  @Override
  public synchronized void stop() {
    isLeading = false;
    publish(List.of(), List.of());
  }

  /// Called after each turn of the leader.
  void turned(List<Event> events, State state) {
    backlogs.observe(events);
    if (isScheduled.get()) return;
    boolean isEmpty = state.quotas().isEmpty() && state.jobs().activatableQueues().isEmpty();
    if (isEmpty && !hasReportedLimits && !hasReportedBacklogs) return;
    if (isScheduled.getAndSet(true)) return;
    scheduler.schedule(DELAY_MS, this::reportIfLeading);
  }

  /// A follower may hold the engine's lock for long, while it restores a snapshot.
  private void reportIfLeading() {
    isScheduled.set(false);
    if (isLeading) turns.inTurn(this::report);
  }

  private synchronized void report() {
    if (!isLeading) return;
    State state = turns.engine().state();
    var limits = new ArrayList<LimitUsage>();
    for (JobTypeSetting setting : state.jobTypes().all()) {
      if (setting.limit() == null) continue;
      JobTypeUsage usage = Quotas.usage(setting.queue(), state, clock.nowMs());
      boolean isReached = usage.isHeldBack() || usage.heldBackKeys() > 0;
      limits.add(
          new LimitUsage(
              setting.tenantId(), setting.type(), usage.active(), usage.waiting(), isReached));
    }
    publish(limits, backlogs.measure(state));
  }

  private void publish(List<LimitUsage> limits, List<JobBacklog> waiting) {
    if (hasReportedLimits || !limits.isEmpty()) metrics.jobLimits(partitionId, limits);
    hasReportedLimits = !limits.isEmpty();
    if (hasReportedBacklogs || !waiting.isEmpty()) metrics.jobBacklogs(partitionId, waiting);
    hasReportedBacklogs = !waiting.isEmpty();
  }
}
