package io.skep.gateway.admin;

import io.skep.domain.engine.Answer.Purged;
import io.skep.domain.engine.admin.purge.PurgeCommand.PurgePartition;
import io.skep.domain.engine.admin.purge.PurgeCommand.SentUpTo;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.admin.ClusterClock.NotAllowedException;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.admin.ClusterPurge;
import io.skep.port.in.admin.ProcessTestSettings;
import io.skep.port.out.Clock;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/// Purges all partitions, in rounds. A message that one partition sent before its purge may reach
/// another after that one's purge, and start new work there. So each round declares the messages
/// sent so far void, and the purge ends with a round that finds no data and no new messages.
@Singleton
final class ClusterPurgeUseCase implements ClusterPurge {
  /// Two rounds are enough unless clients keep sending commands.
  private static final int MOST_ROUNDS = 20;

  private final PartitionBroadcast partitions;
  private final ProcessTestSettings settings;
  private final Clock clock;
  private volatile long completedAtMs;
  private final AtomicLong completed = new AtomicLong();
  private CompletableFuture<Long> last = CompletableFuture.completedFuture(0L);

  @Inject
  ClusterPurgeUseCase(PartitionBroadcast partitions, ProcessTestSettings settings, Clock clock) {
    this.clock = clock;
    this.partitions = partitions;
    this.settings = settings;
  }

  @Override
  public CompletionStage<Void> tryOut() {
    if (settings.isPurgeAllowed()) return CompletableFuture.completedStage(null);
    return CompletableFuture.failedStage(notAllowed());
  }

  private static NotAllowedException notAllowed() {
    return new NotAllowedException(
        "Expected to purge the cluster, but purging is disabled: start the broker with skep.broker.purge.enabled=true or zeebe.clock.controlled=true, for tests only");
  }

  @Override
  public synchronized CompletionStage<Long> purge() {
    if (!settings.isPurgeAllowed()) return CompletableFuture.failedStage(notAllowed());
    last =
        last.handle((_, _) -> null)
            .thenCompose(_ -> purge(List.of(), 1))
            .thenApply(
                _ -> {
                  completedAtMs = clock.nowMs();
                  return completed.incrementAndGet();
                });
    return last;
  }

  /// @param before what the partitions had sent when they were purged last, in their order
  private CompletableFuture<Void> purge(List<List<SentUpTo>> before, int round) {
    return partitions
        .askEach(partition -> new PurgePartition(sentTo(partition, before)), Purged.class)
        .thenCompose(
            answers -> {
              List<List<SentUpTo>> sent = answers.stream().map(Purged::sent).toList();
              boolean isQuiet = answers.stream().allMatch(Purged::wasEmpty) && sent.equals(before);
              if (answers.size() == 1 || isQuiet) return CompletableFuture.completedFuture(null);
              if (round < MOST_ROUNDS) return purge(sent, round + 1);
              return CompletableFuture.failedFuture(
                  new UnreachableException(
                      "Expected nothing to be left after %d rounds of purging, but clients are still creating data: stop them first"
                          .formatted(round)));
            });
  }

  /// What the others had sent to a partition.
  private static List<SentUpTo> sentTo(int partitionId, List<List<SentUpTo>> sent) {
    var toPartition = new ArrayList<SentUpTo>();
    for (int from = 1; from <= sent.size(); from++)
      for (SentUpTo each : sent.get(from - 1))
        if (each.partitionId() == partitionId) toPartition.add(new SentUpTo(from, each.number()));
    return toPartition;
  }

  @Override
  public long lastCompletedChangeId() {
    return completed.get();
  }

  @Override
  public long lastCompletedAtMs() {
    return completedAtMs;
  }
}
