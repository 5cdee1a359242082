package io.skep.gateway.admin;

import io.skep.domain.engine.Answer.TimeReset;
import io.skep.domain.engine.admin.clock.ClockCommand.ResetTime;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.port.in.admin.ClusterClock.UnreachableException;
import io.skep.port.in.admin.PartitionTimes;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/// Sets the time of one or all partitions back to their leaders' clocks, and logs the change. A
/// partition's time never goes back by itself, so an operator needs this after a broker's clock was
/// ahead.
final class PartitionTimesUseCase implements PartitionTimes {
  private final PartitionBroadcast partitions;
  private final Membership membership;
  private final OperatorLog log;

  @Inject
  PartitionTimesUseCase(PartitionBroadcast partitions, Membership membership, OperatorLog log) {
    this.partitions = partitions;
    this.membership = membership;
    this.log = log;
  }

  @Override
  public CompletionStage<List<Reset>> reset(OptionalInt partitionId) {
    int count = membership.topology().partitionCount();
    if (count == 0)
      return CompletableFuture.failedStage(
          new UnreachableException("Expected to reach a broker, but none is known yet"));
    int first = partitionId.orElse(1);
    if (first < 1 || first > count)
      return CompletableFuture.failedStage(
          new IllegalArgumentException(
              "Expected a partition from 1 to %d, but it is %d".formatted(count, first)));
    List<CompletableFuture<Reset>> resets =
        IntStream.rangeClosed(first, partitionId.orElse(count)).mapToObj(this::resetOne).toList();
    return CompletableFuture.allOf(resets.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> resets.stream().map(CompletableFuture::join).toList());
  }

  private CompletableFuture<Reset> resetOne(int partitionId) {
    return partitions
        .ask(partitionId, new ResetTime(), TimeReset.class)
        .thenApply(
            time -> {
              log.info(
                  "An operator has set the time of partition %d from %s to %s"
                      .formatted(
                          partitionId,
                          Instant.ofEpochMilli(time.beforeMs()),
                          Instant.ofEpochMilli(time.nowMs())));
              return new Reset(partitionId, time.beforeMs(), time.nowMs());
            });
  }
}
