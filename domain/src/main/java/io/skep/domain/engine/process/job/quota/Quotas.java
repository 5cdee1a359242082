package io.skep.domain.engine.process.job.quota;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobState;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.quota.QuotaCommand.GrantShares;
import io.skep.domain.engine.process.job.quota.QuotaCommand.PostponeReview;
import io.skep.domain.engine.process.job.quota.QuotaCommand.ReportShares;
import io.skep.domain.engine.process.job.quota.QuotaCommand.ReviewQuota;
import io.skep.domain.engine.process.job.quota.QuotaCommand.SurveyJobs;
import io.skep.domain.engine.process.job.quota.QuotaEvent.HoldingChanged;
import io.skep.domain.engine.process.job.type.JobTypeUsage;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/// The entry point of job limits in the engine. It handles changes of a limit, reports and grants
/// from other partitions, timed reviews, and the jobs that each turn has changed.
public final class Quotas {
  /// How long a partition may use its shares after sending a report that was answered.
  public static final long LEASE_MS = 20_000;

  /// A partition with shares reports at least at this interval.
  static final long RENEW_MS = 5_000;

  /// Added before the shares of a silent partition lapse, to allow for clock skew.
  static final long MARGIN_MS = 10_000;

  /// How long a new limit waits for all partitions to report their activated jobs.
  static final long AWAIT_MS = 5_000;

  /// A partition that has not reported after so many grants gets no more.
  static final int MOST_GRANTS = 64;

  /// How many shares of groups a partition holds or wants for one type. Further groups wait.
  public static final int MOST_SHARES = 10_000;

  private static final int MOST_REVIEWED = 1_000;
  private static final long POSTPONE_MS = 60_000;

  private Quotas() {}

  public static void process(QuotaCommand command, Turn turn) {
    Quota quota = turn.state().quotas().get(command.queue());
    // The limit was removed meanwhile.
    if (quota == null) return;
    switch (command) {
      case ReportShares report -> new Allocator(quota, turn).receive(report);
      case GrantShares grant -> receive(grant, quota, turn);
      case ReviewQuota _ -> review(quota, turn);
      case SurveyJobs step -> JobTagging.step(step, quota, turn);
      case PostponeReview _ -> {
        ShareLease holding = quota.holding.copy();
        holding.postponedToMs = turn.machineMs() + POSTPONE_MS;
        turn.append(new HoldingChanged(quota.queue, holding));
      }
    }
  }

  static void receive(GrantShares grant, Quota quota, Turn turn) {
    var shares = new Shares(quota, turn);
    shares.receive(grant);
    shares.finish();
  }

  private static void review(Quota quota, Turn turn) {
    var shares = new Shares(quota, turn);
    shares.touchDue(MOST_REVIEWED);
    // A waiting job may have become eligible, for example because its process was resumed.
    if (quota.isBlocked() && turn.machineMs() >= quota.holding.dueAtMs()) {
      Job first =
          turn.state().jobs().nextActivatable(List.of(quota.queue, Leases.queueOf(quota.queue)));
      if (first != null) shares.reconsider(first.priority());
    }
    shares.finish();
    if (quota.ledger.dueAtMs() <= turn.machineMs()) new Allocator(quota, turn).review();
  }

  /// Starts enforcing a limit that was just set or changed. On partition 1, the setting has already
  /// been sent to the other partitions.
  ///
  /// @param isNewEpoch whether no job has this limit's tag yet
  public static void limited(String queue, boolean isNewEpoch, Turn turn) {
    Quota quota = requireNonNull(turn.state().quotas().get(queue));
    if (turn.state().partitionId() == Routing.DEPLOYMENT_PARTITION)
      new Allocator(quota, turn).awaitAll();
    var shares = new Shares(quota, turn);
    shares.beginAnew();
    // A report for the previous limit gets no answer.
    shares.editHolding().isAwaiting = false;
    shares.editHolding().isCounting |= isNewEpoch;
    shares.finish();
    if (isNewEpoch) JobTagging.begin(quota, turn);
  }

  /// The partition's time was set back. Shares lapse, so that no lease or rate waits for a time
  /// that is now far away.
  public static void timeWasReset(Turn turn) {
    for (Quota quota : turn.state().quotas().all()) {
      var shares = new Shares(quota, turn);
      shares.beginAnew();
      shares.finish();
    }
  }

  /// Reports or their answers may have been lost. Shares lapse, and are reported again.
  public static void forgetReports(Turn turn) {
    for (Quota quota : turn.state().quotas().all()) {
      var shares = new Shares(quota, turn);
      shares.beginAnew();
      shares.editHolding().isAwaiting = false;
      shares.finish();
    }
  }

  /// Partitions above a count were removed.
  public static void shrink(int partitionCount, Turn turn) {
    if (turn.state().partitionId() != Routing.DEPLOYMENT_PARTITION) return;
    for (Quota quota : turn.state().quotas().all())
      new Allocator(quota, turn).shrink(partitionCount);
  }

  /// Runs at the end of a turn: tags the jobs that the turn has created or changed, and frees the
  /// slots of ended activations. No other decider therefore has to know about limits.
  public static void settle(Turn turn) {
    QuotaTable table = turn.state().quotas();
    if (table.touchedGroups.isEmpty()) return;
    var byQueue = new TreeMap<String, Shares>();
    Function<Quota, Shares> sharesOf =
        quota -> byQueue.computeIfAbsent(quota.queue, _ -> new Shares(quota, turn));
    for (long key : List.copyOf(table.touchedJobs)) {
      Job job = turn.state().jobs().get(key);
      Quota quota = job == null ? null : table.of(job.origin());
      if (job == null || quota == null) continue;
      JobTagging.tag(job, quota, turn);
      if (job.state() == JobState.ACTIVATED)
        sharesOf.apply(quota).covers(job.dueAtMs() - turn.nowMs());
      else if (turn.state().jobs().isActivatable(job))
        sharesOf.apply(quota).reconsider(job.priority());
    }
    for (LimitTag tag : table.touchedGroups) {
      Quota quota = table.of(tag);
      if (quota == null) continue;
      sharesOf.apply(quota).touch(Pools.TYPE);
      sharesOf.apply(quota).touch(tag.group());
    }
    table.beginTurn();
    byQueue.values().forEach(Shares::finish);
  }

  /// Whether a worker has hit the limit of a whole type. Workers are notified when a slot is free.
  public static boolean isBlocked(String queue, State state) {
    Quota quota = state.quotas().get(queue);
    return quota != null && quota.isBlocked();
  }

  /// The job counts of a type on this partition.
  ///
  /// @param machineMs epoch milliseconds by the leader's clock
  public static JobTypeUsage usage(String queue, State state, long machineMs) {
    long waiting =
        state.jobs().countActivatable(queue) + state.jobs().countActivatable(Leases.queueOf(queue));
    Quota quota = state.quotas().get(queue);
    if (quota == null) return new JobTypeUsage(queue, 0, waiting, 0, false, 0);
    Share rate = quota.shares.get(Pools.ofRate(Pools.TYPE));
    long groups =
        quota.shares.tailMap(Pools.ofActive(Pools.TYPE + 1)).values().stream()
            .filter(share -> share.isBlocked)
            .mapToLong(share -> Pools.groupOf(share.pool))
            .distinct()
            .count();
    return new JobTypeUsage(
        queue,
        quota.jobs.active(Pools.TYPE),
        waiting,
        rate == null ? 0 : rate.recent(machineMs),
        quota.isBlocked(),
        groups);
  }
}
