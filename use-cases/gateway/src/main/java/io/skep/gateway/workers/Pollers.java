package io.skep.gateway.workers;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Routing;
import io.skep.domain.protocol.PartitionQuery.ReportPollers;
import io.skep.domain.protocol.Poller;
import io.skep.domain.protocol.QueryResult.PollersKnown;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Records which workers request jobs from this gateway, and reports them to the leader of
/// partition 1, which merges the reports of all gateways. It is idle while it knows no workers.
@Singleton
public final class Pollers {
  /// The longest delay before a report is sent after a new worker appears or the leader changes.
  private static final long LOOK_MS = 1_000;

  private final CommandGateway gateway;
  private final Membership membership;
  private final Scheduler scheduler;
  private final Clock clock;
  private final PollerTable table;
  private final long id;
  private final AtomicBoolean isLooking = new AtomicBoolean();
  private volatile boolean hasNews;

  /// Used only by the scheduler's thread.
  private long reportedNanos;

  private int reportedTo = -1;

  @Inject
  Pollers(CommandGateway gateway, Membership membership, Scheduler scheduler, Clock clock) {
    this.gateway = gateway;
    this.membership = membership;
    this.scheduler = scheduler;
    this.clock = clock;
    table = new PollerTable(clock, this::added);
    id = clock.nanoTime() * 0x9E3779B97F4A7C15L + clock.nowMs();
  }

  /// The registration of a request or stream, for as long as it is open.
  public static final class Visit {
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private final PollerTable.@Nullable Entry[] entries;

    private Visit(PollerTable.@Nullable Entry[] entries) {
      this.entries = entries;
    }

    /// Ends the registration. May be called repeatedly.
    public void end() {
      if (hasEnded.getAndSet(true)) return;
      for (PollerTable.Entry entry : entries) if (entry != null) entry.leave();
    }
  }

  /// Records the start of a job request or stream.
  public Visit begin(List<String> tenantIds, String jobType, String worker, boolean isStream) {
    PollerTable.@Nullable Entry[] entries = new PollerTable.Entry[tenantIds.size()];
    for (int i = 0; i < entries.length; i++)
      entries[i] = table.enter(tenantIds.get(i), jobType, worker, isStream);
    return new Visit(entries);
  }

  /// The workers of all gateways. If the leader is unavailable , returns only this gateway's
  /// workers, marked as incomplete.
  CompletionStage<PollersKnown> all(TenantScope scope) {
    List<Poller> own = table.sweep();
    var report = new ReportPollers(id, own, table.isCut(), true, scope.tenantIds());
    CompletionStage<Reply> answer = gateway.ask(report, 0);
    return answer.thenApply(
        reply ->
            reply instanceof Reply.Answered(PollersKnown known)
                ? known
                : new PollersKnown(
                    own.stream().filter(poller -> scope.sees(poller.tenantId())).toList(), true));
  }

  private void added() {
    hasNews = true;
    lookLater();
  }

  private void lookLater() {
    if (isLooking.compareAndSet(false, true)) scheduler.schedule(LOOK_MS, this::look);
  }

  private void look() {
    isLooking.set(false);
    Broker leader = membership.topology().leaderOf(Routing.DEPLOYMENT_PARTITION);
    boolean isDue = hasNews || clock.nanoTime() - reportedNanos >= Poller.REPORT_MS * 1_000_000;
    if (leader != null && (isDue || leader.nodeId() != reportedTo)) report(leader.nodeId());
    if (!table.isEmpty()) lookLater();
  }

  /// A lost report needs no retry, because the next report replaces it.
  private void report(int leader) {
    hasNews = false;
    reportedNanos = clock.nanoTime();
    reportedTo = leader;
    gateway.send(
        new ReportPollers(id, table.sweep(), table.isCut(), false, List.of()),
        Poller.REPORT_MS,
        _ -> {});
  }
}
