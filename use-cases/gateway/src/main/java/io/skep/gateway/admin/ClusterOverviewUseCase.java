package io.skep.gateway.admin;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.domain.protocol.PartitionQuery.ReadBrokerReport;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.port.in.admin.ClusterOverview;
import io.skep.port.in.backup.Backups;
import io.skep.port.in.backup.Backups.BackupException;
import io.skep.port.in.backup.Backups.BackupReport;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Builds the cluster overview by querying all brokers and the backup store in parallel, with a
/// short timeout for each.
@Singleton
final class ClusterOverviewUseCase implements ClusterOverview {
  static final long TIMEOUT_MS = 3_000;

  /// For how long a listing that arrived too late is still shown.
  private static final long LATE_NANOS = 30_000_000_000L;

  private final Membership membership;
  private final BrokerClient brokers;
  private final Backups backups;
  private final Scheduler scheduler;
  private final Clock clock;
  private final TopologyWatch watch;

  /// The last listing that was begun. Callers share it, so that none pile up at a slow store.
  private @Nullable CompletableFuture<BackupsView> listing;

  /// When a caller gave up on that listing, as [Clock#nanoTime]; `null` if none did. The next
  /// caller gets its result, because a slow store would otherwise never be shown.
  private @Nullable Long givenUpNanos;

  @Inject
  ClusterOverviewUseCase(
      Membership membership,
      BrokerClient brokers,
      Backups backups,
      Scheduler scheduler,
      Clock clock,
      TopologyWatch watch) {
    this.clock = clock;
    this.membership = membership;
    this.brokers = brokers;
    this.backups = backups;
    this.scheduler = scheduler;
    this.watch = watch;
  }

  @Override
  public CompletionStage<Overview> read() {
    Topology topology = membership.topology();
    var replies = new ConcurrentHashMap<Integer, Reply>();
    var asked =
        topology.brokers().stream()
            .map(broker -> ask(broker).thenAccept(reply -> replies.put(broker.nodeId(), reply)))
            .toArray(CompletableFuture[]::new);
    return CompletableFuture.allOf(asked)
        .thenCombine(
            backupsInTime(),
            (_, listed) -> new ClusterReports(topology, watch.lastSeen(), replies).sum(listed));
  }

  private CompletableFuture<Reply> ask(Broker broker) {
    var reply = new CompletableFuture<Reply>();
    var request = new ReadBrokerReport();
    brokers.send(broker, request.partitionId(), request, TIMEOUT_MS, reply::complete);
    return reply;
  }

  private CompletableFuture<BackupsView> backupsInTime() {
    CompletableFuture<BackupsView> answer = listing().copy();
    Scheduler.Cancellable timeout = scheduler.schedule(TIMEOUT_MS, () -> giveUp(answer));
    return answer.whenComplete((_, _) -> timeout.cancel());
  }

  private void giveUp(CompletableFuture<BackupsView> answer) {
    synchronized (this) {
      if (!answer.isDone()) givenUpNanos = clock.nanoTime();
    }
    answer.complete(
        unlisted(
            "Expected the list of backups within %d s, but it is still loading: try again"
                .formatted(TIMEOUT_MS / 1_000)));
  }

  private synchronized CompletableFuture<BackupsView> listing() {
    boolean isLate = givenUpNanos != null && clock.nanoTime() - givenUpNanos < LATE_NANOS;
    if (listing == null || (listing.isDone() && !isLate))
      listing = backups.all().handle(ClusterOverviewUseCase::view).toCompletableFuture();
    givenUpNanos = null;
    return listing;
  }

  private static BackupsView view(List<BackupReport> all, @Nullable Throwable failure) {
    if (failure == null)
      return new BackupsView(
          true, all.reversed().stream().limit(MAX_BACKUPS).toList(), all.size(), "");
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof BackupException refused && refused.reason() == Backups.Reason.NO_STORE
        ? new BackupsView(false, List.of(), 0, "")
        : unlisted(String.valueOf(cause.getMessage()));
  }

  private static BackupsView unlisted(String problem) {
    return new BackupsView(true, List.of(), 0, problem);
  }
}
