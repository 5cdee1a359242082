package io.skep.domain.engine.process.job.quota;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.job.JobTable;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.job.quota.QuotaCommand.Grant;
import io.skep.domain.engine.process.job.quota.QuotaCommand.GrantShares;
import io.skep.domain.engine.process.job.quota.QuotaCommand.Report;
import io.skep.domain.engine.process.job.quota.QuotaCommand.ReportShares;
import io.skep.domain.engine.process.job.quota.QuotaEvent.HoldingChanged;
import io.skep.domain.engine.process.job.quota.QuotaEvent.ShareChanged;
import io.skep.domain.engine.process.job.quota.QuotaEvent.ShareDropped;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Manages this partition's shares of one job limit during one turn. It collects changes, and
/// [#finish] turns them into events and a report to partition 1.
///
/// Shares follow demand: a partition requests slots only after a worker has found none, so jobs
/// that no worker polls reserve nothing. It reuses its slots without asking. It returns them when
/// another partition wants them and they are idle or exceed its fair part.
final class Shares {
  /// How long a free slot that other partitions want waits for a worker.
  static final long IDLE_MS = 250;

  /// The same for a newly granted slot, whose worker has yet to be notified.
  static final long FRESH_MS = 1_000;

  /// How long a type without jobs keeps slots that no other partition wants.
  static final long SPARE_MS = 10_000;

  /// A century. Longer times count as infinite, and would overflow.
  private static final long MOST_HOLD_MS = 100 * 365 * 86_400_000L;

  private final Quota quota;
  private final Turn turn;
  private final long nowMs;
  private final TreeMap<Long, Share> edited = new TreeMap<>();
  private @Nullable ShareLease editedHolding;

  /// How many of the edited shares are new.
  private int added;

  Shares(Quota quota, Turn turn) {
    this.quota = quota;
    this.turn = turn;
    nowMs = turn.machineMs();
    lapseIfOver();
  }

  private ShareLease holding() {
    return editedHolding == null ? quota.holding : editedHolding;
  }

  ShareLease editHolding() {
    if (editedHolding == null) editedHolding = quota.holding.copy();
    return editedHolding;
  }

  private @Nullable Share find(long pool) {
    Share share = edited.get(pool);
    return share == null ? quota.shares.get(pool) : share;
  }

  private Share edit(long pool) {
    Share share = edited.get(pool);
    if (share != null) return share;
    Share stored = quota.shares.get(pool);
    if (stored == null) added++;
    share = stored == null ? new Share(pool) : stored.copy();
    edited.put(pool, share);
    return share;
  }

  private int used(Share share) {
    return Pools.isRate(share.pool)
        ? share.recent(nowMs)
        : quota.jobs.active(Pools.groupOf(share.pool));
  }

  private boolean isFree(@Nullable Share share) {
    return share != null && used(share) < share.usable();
  }

  private boolean isCrowded(int most) {
    return quota.shares.size() + added >= most;
  }

  // ---- handing out

  /// Whether each pool of a group, or of the type, has a free slot here.
  boolean hasRoom(long group) {
    for (long pool : Pools.of(group, quota.limit)) if (!isFree(find(pool))) return false;
    return true;
  }

  /// Whether partition 1 has confirmed a job timeout this long. If not, the next report includes
  /// it.
  boolean covers(long timeoutMs) {
    if (quota.limit.maxActive() == 0 && quota.limit.maxActivePerKey() == 0) return true;
    long ms = Math.min(timeoutMs, MOST_HOLD_MS);
    if (ms > holding().holdMs) editHolding().holdMs = ms;
    return ms <= holding().confirmedHoldMs;
  }

  /// Requests slots for a group or the type. Workers are notified once each pool has a free slot.
  ///
  /// @param jobs the number of jobs, 1 or more
  /// @param priority the priority of the first job
  /// @return whether slots may arrive soon; `false` if partition 1 has answered that there are none
  boolean ask(long group, int jobs, int priority) {
    boolean isDenied = false;
    boolean isInLine = isInLine(Pools.ofActive(group));
    for (long pool : Pools.of(group, quota.limit)) {
      if (isInLine && Pools.isRate(pool)) break;
      Share share = find(pool);
      if (!turn.replays(Replayed.SHARES_WITHOUT_PRIORITY)
          && share != null
          && (share.isBlocked || isFree(share))
          && priority > share.priority) {
        share = edit(pool);
        prioritize(share, priority);
      }
      if (isFree(share)) continue;
      if (share == null && group != Pools.TYPE && isCrowded(Quotas.MOST_SHARES)) return true;
      if (share != null && share.isBlocked) {
        isDenied |=
            !share.needsReport() && !(holding().isAwaiting && share.report == holding().report);
        continue;
      }
      share = edit(pool);
      share.isBlocked = true;
      prioritize(share, priority);
      share.want =
          Math.max(share.want, Math.min(Pools.capacity(pool, quota.limit), used(share) + jobs));
      isDenied |= !share.needsReport();
    }
    return !isDenied;
  }

  /// Takes the slots for an activated job. The group is [Pools#TYPE] for a limit without a key.
  void take(long group, int priority) {
    takeSlots(Pools.TYPE, priority);
    if (group == Pools.TYPE) return;
    takeSlots(group, priority);
    ShareLease holding = editHolding();
    if (turn.replays(Replayed.TURNS_ACROSS_PRIORITIES)) holding.lastGroup = group;
    else
      holding.lastGroups =
          GroupTurns.after(holding.lastGroups, priority, group, quota.jobs::hasPriority);
  }

  private void takeSlots(long group, int priority) {
    for (long pool : Pools.of(group, quota.limit)) {
      Share share = edit(pool);
      if (Pools.isRate(pool)) share.use(nowMs, quota.limit.periodMs());
      share.isFresh = false;
      share.usedAtMs = nowMs;
      prioritize(share, priority);
    }
  }

  private void prioritize(Share share, int priority) {
    if (!turn.replays(Replayed.SHARES_WITHOUT_PRIORITY)) share.priority = priority;
  }

  /// Notifies workers again if a waiting job has a higher priority than the type's slots were
  /// requested with. Only their next request shows whether any of them may take that job.
  void reconsider(int priority) {
    if (turn.replays(Replayed.SHARES_WITHOUT_PRIORITY)) return;
    for (long pool : Pools.of(Pools.TYPE, quota.limit)) {
      Share share = find(pool);
      if (share == null || !share.isBlocked || priority <= share.priority) continue;
      share = edit(pool);
      share.isBlocked = false;
      share.busyAtMs = nowMs;
      turn.announceJobs(quota.queue);
    }
  }

  /// Stops reserving the type's new slots, because a worker has come and no group has a free slot.
  void forgoTurn() {
    for (long pool : Pools.of(Pools.TYPE, quota.limit)) {
      Share share = find(pool);
      if (share != null && share.isFresh) edit(pool).isFresh = false;
    }
  }

  /// The group that got the last job of a priority.
  long lastGroup(int priority) {
    return turn.replays(Replayed.TURNS_ACROSS_PRIORITIES)
        ? holding().lastGroup
        : GroupTurns.last(holding().lastGroups, priority);
  }

  // ---- other changes

  /// Marks the shares of a group, or of the type, for review after its jobs have changed.
  void touch(long group) {
    for (long pool : Pools.of(group, quota.limit)) {
      Share share = find(pool);
      boolean hasJobs = !Pools.isRate(pool) && quota.jobs.active(group) > 0;
      if (share != null || (hasJobs && (group == Pools.TYPE || !isCrowded(Quotas.MOST_SHARES))))
        edit(pool);
    }
  }

  /// Marks up to `most` due shares for review by [#finish].
  void touchDue(int most) {
    var at = quota.due.from(Long.MIN_VALUE, Long.MIN_VALUE);
    for (int i = 0; i < most && !at.atEnd() && at.major() <= nowMs; i++, at.advance())
      edit(at.minor());
  }

  void receive(GrantShares grant) {
    ShareLease holding = editHolding();
    if (grant.answers() == 0) {
      // A report shows partition 1 that this partition is still reachable.
      if (++holding.grants >= Quotas.MOST_GRANTS / 4) holding.owesReport = true;
    } else if (holding.isAwaiting && grant.answers() == holding.report) {
      holding.isAwaiting = false;
      if (holding.isKnown) {
        holding.validUntilMs = holding.sentAtMs + Quotas.LEASE_MS;
        if (holding.confirmedHoldMs < holding.toldHoldMs) turn.announceJobs(quota.queue);
        holding.confirmedHoldMs = holding.toldHoldMs;
      }
    }
    for (Grant each : grant.shares()) {
      Share known = find(each.pool());
      if (known != null && known.report == each.report()) receive(each, edit(each.pool()));
    }
    if (grant.hasLapsed()) beginAnew();
    lapseIfOver();
  }

  private void receive(Grant grant, Share share) {
    boolean hasGrown = grant.size() > share.toldSize;
    if (hasGrown) share.busyAtMs = nowMs;
    else if (!share.isContended) share.busyAtMs = Math.max(share.busyAtMs, share.usedAtMs);
    share.isFresh |= hasGrown;
    share.size = Math.max(share.size, grant.size());
    share.toldSize = Math.max(share.toldSize, grant.size());
    share.keep = grant.keep();
    share.isContended = grant.isContended();
    // If a group was denied, the workers' next request asks for the following groups.
    if (share.isBlocked && Pools.groupOf(share.pool) != Pools.TYPE) turn.announceJobs(quota.queue);
  }

  private void lapseIfOver() {
    if (holding().validUntilMs != 0 && nowMs >= holding().validUntilMs) beginAnew();
  }

  /// Gives up all free slots. The next report lists those that are in use.
  void beginAnew() {
    ShareLease holding = editHolding();
    holding.validUntilMs = 0;
    holding.confirmedHoldMs = 0;
    holding.isKnown = false;
    holding.owesReport = true;
    for (long pool : quota.shares.keySet()) edit(pool);
    edited.replaceAll(
        (pool, before) -> {
          var share = new Share(pool);
          if (Pools.capacity(pool, quota.limit) > 0) share.uses = before.uses;
          share.shorten(nowMs, quota.limit.periodMs());
          return share;
        });
    touch(Pools.TYPE);
    for (long group : quota.jobs.activeGroups()) touch(group);
    turn.announceJobs(quota.queue);
  }

  // ---- reviewing

  /// Appends the events for all changes, and sends a report if that is needed and possible. On
  /// partition 1, the grant has been applied when this method returns.
  void finish() {
    var changed = List.copyOf(edited.values());
    changed.forEach(this::review);
    for (Share share : changed) share.dueAtMs = dueAtMs(share);
    save();
    ShareLease holding = quota.holding;
    if (holding.isAwaiting || holding.isCounting) return;
    boolean isNeeded =
        holding.owesReport
            || !quota.unreported.isEmpty()
            || (holding.isKnown
                && (holding.holdMs > holding.toldHoldMs || nowMs >= holding.dueAtMs()));
    if (isNeeded) report();
  }

  private void review(Share share) {
    share.expire(nowMs);
    long group = Pools.groupOf(share.pool);
    int used = Pools.capacity(share.pool, quota.limit) == 0 ? 0 : used(share);
    boolean hasJobs = hasWaiting(group);
    if (!hasJobs) share.isFresh = false;
    if (share.isContended && Pools.isRate(share.pool) && isInLine(Pools.ofActive(group))) {
      share.isBlocked = false;
      share.want = Math.min(share.want, used);
    }
    boolean isFree = used < share.usable();
    if (share.isFull && isFree) share.busyAtMs = nowMs;
    if (share.isBlocked && (isFree || !hasJobs)) {
      share.isBlocked = false;
      share.busyAtMs = nowMs;
      // The slot that was held meanwhile waits for the same worker.
      if (Pools.isRate(share.pool) && find(Pools.ofActive(group)) != null)
        edit(Pools.ofActive(group)).busyAtMs = nowMs;
      turn.announceJobs(quota.queue);
    }
    if (!share.isBlocked) share.want = Math.min(share.want, needed(share, used, hasJobs));
    if (share.want <= used) share.isFresh = false;
    share.size = Math.max(used, Math.min(share.usable(), share.want));
    share.isFull = used >= share.usable();
  }

  /// How many slots a share needs while no worker is blocked on it.
  private int needed(Share share, int used, boolean hasJobs) {
    boolean isOfGroup = Pools.groupOf(share.pool) != Pools.TYPE;
    if (!hasJobs) {
      boolean isSpare = !isOfGroup && !share.isContended && nowMs < spareUntilMs(share);
      return isSpare ? share.want : used;
    }
    if (isOfGroup && !share.isFresh && isCrowded(Quotas.MOST_SHARES / 2)) return used;
    if (!share.isContended || nowMs < idleAtMs(share)) return share.want;
    return waitsForLaterPool(share.pool) ? used + 1 : used;
  }

  /// A job needs a slot of up to four pools, in this order: those of its group, then those of its
  /// type, each time `maxActive` before the rate. A partition holds one slot while it waits for a
  /// later pool, and none while it waits for an earlier one, so two partitions never deadlock.
  private boolean waitsForLaterPool(long pool) {
    long group = Pools.groupOf(pool);
    Share rate = Pools.isRate(pool) ? null : find(Pools.ofRate(group));
    if (rate != null && rate.isBlocked) return true;
    return group != Pools.TYPE
        && (isAwaited(Pools.ofActive(Pools.TYPE)) || isAwaited(Pools.ofRate(Pools.TYPE)));
  }

  /// Whether a slot is requested but not granted, or granted but not yet taken by a worker.
  private boolean isAwaited(long pool) {
    Share share = find(pool);
    return share != null && (share.isBlocked || (share.isFresh && nowMs < idleAtMs(share)));
  }

  /// Whether this partition waits for its first slot of a pool.
  private boolean isInLine(long pool) {
    Share share = find(pool);
    return share != null && share.isBlocked && share.size == 0;
  }

  private boolean hasWaiting(long group) {
    if (group != Pools.TYPE) return quota.jobs.waiting(group, 1) > 0;
    JobTable jobs = turn.state().jobs();
    return jobs.hasActivatable(quota.queue) || jobs.hasActivatable(Leases.queueOf(quota.queue));
  }

  private static long idleAtMs(Share share) {
    return share.busyAtMs + (share.isFresh ? FRESH_MS : IDLE_MS);
  }

  private static long spareUntilMs(Share share) {
    return Math.max(share.busyAtMs, share.usedAtMs) + SPARE_MS;
  }

  /// The next time at which a reviewed share changes without any event; 0 if never.
  private long dueAtMs(Share share) {
    long dueAtMs = Long.MAX_VALUE;
    if (share.uses.length > 0)
      dueAtMs = share.uses[share.isBlocked || share.isContended ? 0 : share.uses.length - 2];
    if (!share.isBlocked && share.want > used(share)) {
      long idleAtMs = idleAtMs(share);
      // Groups are reviewed less often, because there are many.
      long againMs = Pools.groupOf(share.pool) == Pools.TYPE ? IDLE_MS : FRESH_MS;
      if (share.isContended)
        dueAtMs = Math.min(dueAtMs, idleAtMs > nowMs ? idleAtMs : nowMs + againMs);
      else if (!hasWaiting(Pools.groupOf(share.pool)))
        dueAtMs = Math.min(dueAtMs, Math.max(nowMs + 1, spareUntilMs(share)));
    }
    return dueAtMs == Long.MAX_VALUE ? 0 : dueAtMs;
  }

  private void save() {
    for (Share share : edited.values()) {
      if (!share.isEmpty()) turn.append(new ShareChanged(quota.queue, share));
      else if (quota.shares.containsKey(share.pool)) {
        // A group may have been skipped because the number of shares was at its maximum.
        if (quota.shares.size() >= Quotas.MOST_SHARES) turn.announceJobs(quota.queue);
        turn.append(new ShareDropped(quota.queue, share.pool));
      }
    }
    if (editedHolding != null) turn.append(new HoldingChanged(quota.queue, editedHolding));
    edited.clear();
    added = 0;
    editedHolding = null;
  }

  private void report() {
    ShareLease holding = editHolding();
    long number = ++holding.report;
    var reports = new ArrayList<Report>();
    int left = quota.shares.size();
    for (long pool : quota.unreported) {
      Share share = edit(pool);
      share.toldSize = share.size;
      share.toldWant = share.want;
      share.toldPriority = share.priority;
      share.report = number;
      reports.add(new Report(pool, share.size, share.want, share.priority));
      if (share.isEmpty()) left--;
    }
    boolean isLast = left == 0;
    int self = turn.state().partitionId();
    var report =
        new ReportShares(
            quota.queue,
            quota.revision,
            self,
            number,
            !holding.isKnown,
            isLast,
            holding.holdMs,
            reports);
    holding.sentAtMs = nowMs;
    holding.isAwaiting = true;
    holding.isKnown = !isLast;
    holding.owesReport = false;
    holding.grants = 0;
    if (isLast) holding.validUntilMs = holding.holdMs = holding.confirmedHoldMs = 0;
    holding.toldHoldMs = holding.holdMs;
    save();
    if (self == Routing.DEPLOYMENT_PARTITION) new Allocator(quota, turn).receive(report);
    // A partition that is being removed has sent its last message. Its shares lapse.
    else if (!turn.isRetired()) Mail.send(Routing.DEPLOYMENT_PARTITION, report, turn);
  }
}
