package io.skep.gateway.commands;

import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.protocol.PartitionRequest;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Numbers a gateway's commands for each partition, so that they can be sent again after a leader
/// change. A partition runs each number only once.
final class CommandNumbering {
  /// For how long after the last repeated command a partition's backpressure is attributed to the
  /// repeats.
  private static final long BURST_NANOS = 1_000_000_000L;

  /// The ID of this gateway. It is new for each run, because the numbers start at 0 again. One bit
  /// is fixed, so that every ID has the same encoded length, and the sizes in a simulation are
  /// repeatable.
  private final long gateway = (new SecureRandom().nextLong() >>> 2) | (1L << 62);

  private final Map<Integer, AtomicLong> counters = new ConcurrentHashMap<>();

  /// By partition, when a command was last sent again.
  private final Map<Integer, Long> repeatedAtNanos = new ConcurrentHashMap<>();

  /// The request with its number for a partition, or `null` if it needs none: the request is
  /// read-only, or there is no other replica to take over.
  @Nullable Command number(PartitionRequest request, int partitionId, Topology topology) {
    if (topology.replicationFactor() <= 1 || !(request instanceof Command command)) return null;
    // Jobs that a lost response contained become available again after their timeout.
    if (command.itself() instanceof ActivateJobs) return null;
    AtomicLong counter = counters.computeIfAbsent(partitionId, _ -> new AtomicLong());
    return Envelopes.numbered(command, gateway, counter.getAndIncrement());
  }

  void noteRepeat(int partitionId, long nowNanos) {
    repeatedAtNanos.put(partitionId, nowNanos);
  }

  /// Whether a new leader may still be busy with the repeated commands, which all arrive at once.
  boolean isInBurst(int partitionId, long nowNanos) {
    Long atNanos = repeatedAtNanos.get(partitionId);
    return atNanos != null && nowNanos - atNanos < BURST_NANOS;
  }
}
