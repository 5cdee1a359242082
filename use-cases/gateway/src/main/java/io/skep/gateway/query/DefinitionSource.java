package io.skep.gateway.query;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Topology;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Chooses the partition from which to read what every partition has: definitions, forms and
/// cluster variables. Partition 1 has each change first, so another partition only stands in when
/// partition 1 has been unavailable for longer than an election takes. Thread-safe.
final class DefinitionSource {
  static final long ELECTION_MS = 3_000;

  private final Membership membership;
  private final Clock clock;
  private boolean isLed = true;

  /// When partition 1 lost its leader, unless it [#isLed].
  private long lostAtNanos;

  DefinitionSource(Membership membership, Clock clock) {
    this.membership = membership;
    this.clock = clock;
    membership.onChange(_ -> leaderlessMs());
  }

  /// How long partition 1 has had no leader. The time before any broker is known does not count.
  private synchronized long leaderlessMs() {
    Topology topology = membership.topology();
    boolean wasLed = isLed;
    isLed =
        topology.partitionCount() == 0 || topology.leaderOf(Routing.DEPLOYMENT_PARTITION) != null;
    if (isLed) return 0;
    if (wasLed) lostAtNanos = clock.nanoTime();
    return (clock.nanoTime() - lostAtNanos) / 1_000_000;
  }

  /// The partition to ask now; empty if the caller should wait, at most for [#retryMs].
  OptionalInt choose(Topology topology) {
    if (topology.leaderOf(Routing.DEPLOYMENT_PARTITION) == null && leaderlessMs() < ELECTION_MS)
      return OptionalInt.empty();
    // A partition that is being added has not received the deployments yet.
    return IntStream.rangeClosed(1, topology.openPartitionCount())
        .filter(partitionId -> isReachable(topology.leaderOf(partitionId)))
        .findFirst();
  }

  boolean isReachable(@Nullable Broker leader) {
    return leader != null && membership.reachability().reaches(leader.nodeId());
  }

  /// After how many milliseconds the choice may differ although the topology is the same.
  long retryMs() {
    long leftMs = ELECTION_MS - leaderlessMs();
    return leftMs > 0 ? leftMs : ELECTION_MS;
  }
}
