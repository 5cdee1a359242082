package io.skep.port.in;

import io.skep.domain.engine.Rejection;
import io.skep.domain.limit.Footprint;
import io.skep.port.out.Reply;
import org.jspecify.annotations.Nullable;

/// The largest command that a broker with a small heap accepts. The limit is needed because each of
/// its partitions may process a large command at the same time, and followers cannot refuse what
/// their leaders send.
///
/// @param bytes the largest [Footprint]
public record CommandSizeLimit(long bytes) {
  /// No limit other than those of the requests themselves.
  public static final CommandSizeLimit NONE = new CommandSizeLimit(Long.MAX_VALUE);

  /// The heap size of `SKEP_MEMORY=512m`. A broker with at least this heap has no limit.
  public static final long ENOUGH_HEAP_BYTES = 292L << 20;

  /// The heap that a broker without state needs, including log tails and requests being read.
  public static final long IDLE_BYTES = 44L << 20;

  /// Besides its footprint, a replicated command occupies the log's cache and a buffer for each
  /// follower.
  private static final int COPIES = 3;

  private static final long LEAST_BYTES = 1L << 20;

  /// Computes the limit for a broker with this heap and these partitions.
  public static CommandSizeLimit of(long heapBytes, PartitionSettings partitions) {
    long replicas = (long) partitions.partitionCount() * partitions.replicationFactor();
    if (heapBytes >= ENOUGH_HEAP_BYTES || replicas == 1) return NONE;
    long held = partitions.replicasPerBroker();
    int copies = partitions.replicationFactor() == 1 ? 1 : COPIES;
    return new CommandSizeLimit(Math.max(LEAST_BYTES, (heapBytes - IDLE_BYTES) / copies / held));
  }

  /// Returns the rejection for a command with this footprint; `null` if it is within the limit.
  public @Nullable Reply refusal(long footprint) {
    if (footprint <= bytes) return null;
    return new Reply.Answered(
        new Rejection(
            Rejection.Reason.INVALID_ARGUMENT,
            "Expected a command to take at most %d bytes of memory, but this one takes about %d: send less at once, or give the brokers SKEP_MEMORY=512m or more"
                .formatted(bytes, footprint)));
  }
}
