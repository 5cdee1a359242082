package io.skep.partition.jobs;

import io.skep.domain.protocol.PartitionQuery.ReportPollers;
import io.skep.domain.protocol.Poller;
import io.skep.domain.protocol.QueryResult.PollersKnown;
import io.skep.port.out.Clock;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Keeps each gateway's latest report of the workers that request jobs, and merges the reports for
/// queries. They are in memory only, because gateways repeat them, also to a new leader.
/// Thread-safe.
public final class PollerReports {
  /// The most pollers in all reports together. The oldest reports are dropped first.
  static final int MOST_KEPT = 10_000;

  /// The most pollers in an answer, which lists the most recently seen.
  static final int MOST_TOLD = 2_000;

  /// A gateway that has not reported for this long counts as gone, with all its connections.
  private static final long SILENT_MS = 3 * Poller.REPORT_MS;

  private final Clock clock;

  /// By gateway, the oldest first.
  private final Map<Long, Received> reports = new LinkedHashMap<>();

  private int kept;

  /// Until when answers are incomplete because reports were dropped, epoch milliseconds.
  private long cutUntilMs;

  private record Received(ReportPollers report, long atMs) {}

  private record Name(String tenantId, String jobType, String worker, boolean isStream) {}

  public PollerReports(Clock clock) {
    this.clock = clock;
  }

  /// Stores a report, and returns the known pollers if the report asks for them.
  public synchronized PollersKnown take(ReportPollers report) {
    long nowMs = clock.nowMs();
    Received before = reports.remove(report.gatewayId());
    if (before != null) kept -= before.report.pollers().size();
    if (!report.pollers().isEmpty()) reports.put(report.gatewayId(), new Received(report, nowMs));
    kept += report.pollers().size();
    forget(nowMs);
    return report.isAsking()
        ? known(report.tenantIds(), nowMs)
        : new PollersKnown(List.of(), false);
  }

  private void forget(long nowMs) {
    for (var all = reports.values().iterator(); all.hasNext(); ) {
      Received oldest = all.next();
      if (kept <= MOST_KEPT && nowMs - oldest.atMs < Poller.REMEMBERED_MS) return;
      if (nowMs - oldest.atMs < SILENT_MS) cutUntilMs = nowMs + SILENT_MS;
      kept -= oldest.report.pollers().size();
      all.remove();
    }
  }

  private PollersKnown known(List<String> tenantIds, long nowMs) {
    var byName = new HashMap<Name, Poller>();
    boolean isCut = nowMs < cutUntilMs;
    for (Received each : reports.values()) {
      boolean isAlive = nowMs - each.atMs < SILENT_MS;
      isCut |= isAlive && each.report.isCut();
      for (Poller poller : each.report.pollers()) {
        if (!tenantIds.isEmpty() && !tenantIds.contains(poller.tenantId())) continue;
        byName.merge(
            new Name(poller.tenantId(), poller.jobType(), poller.worker(), poller.isStream()),
            isAlive ? poller : with(poller, 0, poller.lastSeenMs()),
            (a, b) -> with(a, a.open() + b.open(), Math.max(a.lastSeenMs(), b.lastSeenMs())));
      }
    }
    List<Poller> newest =
        byName.values().stream()
            .sorted(Comparator.comparingLong(Poller::lastSeenMs).reversed())
            .limit(MOST_TOLD)
            .toList();
    return new PollersKnown(newest, isCut || newest.size() < byName.size());
  }

  private static Poller with(Poller poller, int open, long lastSeenMs) {
    return new Poller(
        poller.tenantId(), poller.jobType(), poller.worker(), poller.isStream(), open, lastSeenMs);
  }
}
