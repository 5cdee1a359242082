package io.skep.domain.engine.process.job.quota;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.process.job.quota.Account.Claim;
import io.skep.domain.engine.process.job.quota.Ledger.Holder;
import io.skep.domain.engine.process.job.quota.QuotaCommand.Grant;
import io.skep.domain.engine.process.job.quota.QuotaCommand.GrantShares;
import io.skep.domain.engine.process.job.quota.QuotaCommand.Report;
import io.skep.domain.engine.process.job.quota.QuotaCommand.ReportShares;
import io.skep.domain.engine.process.job.quota.QuotaEvent.AccountChanged;
import io.skep.domain.engine.process.job.quota.QuotaEvent.LedgerChanged;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Divides one job limit among the partitions. Runs on partition 1, and lives for one turn. A
/// partition's recorded share shrinks only when that partition reports or its shares lapse, so the
/// shares never add up to more than the limit.
final class Allocator {
  private final Quota quota;
  private final Turn turn;
  private final long nowMs;
  private final TreeMap<Integer, Holder> holders = new TreeMap<>();
  private final List<Integer> awaited;
  private long awaitedUntilMs;

  /// The accounts that have to be divided again.
  private final TreeMap<Long, Account> edited = new TreeMap<>();

  Allocator(Quota quota, Turn turn) {
    this.quota = quota;
    this.turn = turn;
    nowMs = turn.machineMs();
    for (Holder holder : quota.ledger.holders()) holders.put(holder.partitionId(), holder);
    awaited = new ArrayList<>(quota.ledger.awaited());
    awaitedUntilMs = quota.ledger.awaitedUntilMs();
  }

  /// Starts waiting for all partitions to report their activated jobs, after the limit was set or
  /// changed.
  void awaitAll() {
    awaited.clear();
    for (int partitionId = 1; partitionId <= turn.partitionCount(); partitionId++)
      awaited.add(partitionId);
    awaitedUntilMs = nowMs + Quotas.AWAIT_MS;
    // No grants until then, because they would apply the new limit to shares of the old one.
    for (Holder holder : List.copyOf(holders.values())) silence(holder);
    edited.clear();
    finish(null);
  }

  void receive(ReportShares report) {
    int from = report.partitionId();
    if (report.revision() != quota.revision || from > turn.partitionCount()) return;
    Holder before = holders.get(from);
    if (before == null && !report.isFirst()) {
      send(from, new GrantShares(quota.queue, report.number(), true, List.of()));
      return;
    }
    if (before != null && report.isFirst()) drop(from);
    if (before != null && before.isSilent()) editAll();
    if (awaited.removeIf(each -> each == from) && awaited.isEmpty()) editAll();
    for (Report each : report.shares())
      edited.put(
          each.pool(),
          account(each.pool())
              .with(
                  new Claim(
                      from,
                      report.number(),
                      each.size(),
                      each.want(),
                      -1,
                      false,
                      each.priority())));
    if (report.isLast()) holders.remove(from);
    else holders.put(from, new Holder(from, nowMs, report.holdMs(), 0, 0));
    finish(report);
  }

  /// Handles the partitions that have not reported in time.
  void review() {
    if (!awaited.isEmpty() && nowMs >= awaitedUntilMs) {
      awaited.clear();
      editAll();
    }
    for (Holder holder : List.copyOf(holders.values())) {
      if (nowMs < holder.dueAtMs()) continue;
      if (holder.isSilent()) drop(holder.partitionId());
      else silence(holder);
    }
    finish(null);
  }

  /// Handles the removal of the partitions above a count. They had no jobs left, but their rate
  /// slots count until the period ends.
  void shrink(int partitionCount) {
    if (awaited.removeIf(partitionId -> partitionId > partitionCount)) editAll();
    for (int partitionId : List.copyOf(holders.tailMap(partitionCount, false).keySet())) {
      holders.put(
          partitionId, new Holder(partitionId, nowMs, 0, 0, nowMs + quota.limit.periodMs()));
      editAll();
      edited.replaceAll(
          (pool, account) -> Pools.isRate(pool) ? account : account.without(partitionId));
    }
    finish(null);
  }

  /// Marks a partition as silent, and sets when its shares lapse. Its lease ends no later than
  /// computed here, and a job activated by then stays with its worker for at most the reported
  /// time.
  private void silence(Holder holder) {
    if (holder.isSilent()) return;
    long leaseEndMs = Math.max(nowMs, holder.dueAtMs());
    long lapseAtMs =
        leaseEndMs + Math.max(holder.holdMs(), quota.limit.periodMs()) + Quotas.MARGIN_MS;
    holders.put(
        holder.partitionId(),
        new Holder(holder.partitionId(), holder.heardAtMs(), holder.holdMs(), 0, lapseAtMs));
    editAll();
  }

  private void drop(int partitionId) {
    holders.remove(partitionId);
    editAll();
    edited.replaceAll((_, account) -> account.without(partitionId));
  }

  private Account account(long pool) {
    Account account = edited.get(pool);
    return account == null ? quota.account(pool) : account;
  }

  private void editAll() {
    quota.accounts.forEach(edited::putIfAbsent);
  }

  private boolean isSilent(int partitionId) {
    Holder holder = holders.get(partitionId);
    return holder == null || holder.isSilent();
  }

  /// @param report to be answered; `null` if there is none
  private void finish(@Nullable ReportShares report) {
    // Mail for a partition that does not answer must not pile up.
    for (Holder holder : List.copyOf(holders.values()))
      if (holder.grants() >= Quotas.MOST_GRANTS) silence(holder);
    // Partition 1 is last: it acts on its grant at once, which may lead to the next ones.
    var grants = new TreeMap<Integer, List<Grant>>(Comparator.reverseOrder());
    if (report != null) grants.put(report.partitionId(), new ArrayList<>());
    for (Account before : edited.values()) divide(before, grants);
    int answered = report == null ? 0 : report.partitionId();
    for (int partitionId : grants.keySet())
      if (partitionId != answered)
        holders.computeIfPresent(
            partitionId,
            (_, h) -> new Holder(partitionId, h.heardAtMs(), h.holdMs(), h.grants() + 1, 0));
    var ledger =
        new Ledger(
            List.copyOf(holders.values()),
            List.copyOf(awaited),
            awaited.isEmpty() ? 0 : awaitedUntilMs);
    if (!ledger.equals(quota.ledger)) turn.append(new LedgerChanged(quota.queue, ledger));
    grants.forEach(
        (partitionId, shares) -> {
          long answers = report != null && partitionId == answered ? report.number() : 0;
          send(partitionId, new GrantShares(quota.queue, answers, false, shares));
        });
  }

  private void divide(Account before, Map<Integer, List<Grant>> grants) {
    long pool = before.pool();
    Account after =
        before.divided(Pools.capacity(pool, quota.limit), this::isSilent, !awaited.isEmpty());
    for (int i = 0; i < after.claims().size(); i++) {
      Claim claim = after.claims().get(i);
      if (claim.equals(before.claims().get(i))) continue;
      grants
          .computeIfAbsent(claim.partitionId(), _ -> new ArrayList<>())
          .add(new Grant(pool, claim.report(), claim.size(), claim.keep(), claim.isContended()));
    }
    if (!after.equals(quota.account(pool))) turn.append(new AccountChanged(quota.queue, after));
  }

  private void send(int partitionId, GrantShares grant) {
    if (partitionId == turn.state().partitionId()) Quotas.receive(grant, quota, turn);
    else Mail.send(partitionId, grant, turn);
  }
}
