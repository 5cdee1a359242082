package io.skep.port.in;

import io.skep.domain.engine.Rejection;
import io.skep.domain.limit.Footprint;
import io.skep.port.out.Reply;
import org.jspecify.annotations.Nullable;

/// The largest command that a small broker takes. Each of its partitions may work on one at the
/// same time, and followers cannot refuse what their leaders send.
///
/// @param bytes the largest [Footprint]
public record CommandSizeLimit(long bytes) {
  /// The limits of requests alone.
  public static final CommandSizeLimit NONE = new CommandSizeLimit(Long.MAX_VALUE);

  /// The heap of `SKEP_MEMORY=512m`, from which on there is no such limit.
  public static final long ENOUGH_HEAP_BYTES = 292L << 20;

  /// What a broker without state needs, with the ends of its logs and requests that are being read.
  public static final long IDLE_BYTES = 44L << 20;

  /// A replicated command is in the log's cache, and on its way to each follower, beside its
  /// footprint.
  private static final int COPIES = 3;

  private static final long LEAST_BYTES = 1L << 20;

  /// For a broker with this heap and these partitions.
  public static CommandSizeLimit of(long heapBytes, PartitionSettings partitions) {
    long replicas = (long) partitions.partitionCount() * partitions.replicationFactor();
    if (heapBytes >= ENOUGH_HEAP_BYTES || replicas == 1) return NONE;
    long held = partitions.replicasPerBroker();
    int copies = partitions.replicationFactor() == 1 ? 1 : COPIES;
    return new CommandSizeLimit(Math.max(LEAST_BYTES, (heapBytes - IDLE_BYTES) / copies / held));
  }

  /// The reply to a command of this footprint; `null` if it is not too large.
  public @Nullable Reply refusal(long footprint) {
    if (footprint <= bytes) return null;
    return new Reply.Answered(
        new Rejection(
            Rejection.Reason.INVALID_ARGUMENT,
            "Expected a command to take at most %d bytes of memory, but this one takes about %d: send less at once, or give the brokers SKEP_MEMORY=512m or more"
                .formatted(bytes, footprint)));
  }
}
