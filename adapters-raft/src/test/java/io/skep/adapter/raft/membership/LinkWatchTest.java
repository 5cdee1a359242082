package io.skep.adapter.raft.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.reach.BrokenLink;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LinkWatchTest {
  private final Topology topology = new Topology(List.of(broker(0), broker(1)), 2, 1, 2);

  /// How each broker refuses a probe. The others do not reply.
  private Map<Integer, Reason> refusals = Map.of();

  private int probes;
  private final BrokerClient brokers =
      new BrokerClient() {
        @Override
        public Dispatch send(
            Broker to,
            int partitionId,
            PartitionRequest request,
            long ms,
            Reply.Listener listener) {
          probes++;
          Reason reason = refusals.get(to.nodeId());
          if (reason != null) listener.onReply(new Reply.Refused(reason, "refused", -1));
          return Dispatch.GONE;
        }

        @Override
        public void onJobsAvailable(JobsAvailable listener) {}
      };
  private final LinkWatch watch =
      new LinkWatch(
          "gateway", BrokenLink.GATEWAY, brokers, new Extension(_ -> {}), Duration.ofMillis(300));

  private static Broker broker(int nodeId) {
    var replica = new PartitionState(1, PartitionRole.FOLLOWER, 1, true);
    return new Broker(nodeId, new Address("broker", 26501), "1", List.of(replica));
  }

  @Test
  void shouldTakeTheRefusalOfAnEarlierReleaseForAResponse() {
    // given
    refusals = Map.of(0, Reason.MALFORMED, 1, Reason.UNREACHABLE);

    // when
    for (long nowMs = 0; nowMs < 10_000; nowMs += 400) watch.tick(topology, nowMs);

    // then
    assertEquals(List.of(1), watch.reachability().silent());
    assertEquals(2 * 11, probes, "about one probe per broker and second");
  }

  @Test
  void shouldWaitLongerWithALongElectionTimeout() {
    // given
    var patient =
        new LinkWatch(
            "gateway", BrokenLink.GATEWAY, brokers, new Extension(_ -> {}), Duration.ofSeconds(5));
    refusals = Map.of(0, Reason.MALFORMED);

    // when, then
    for (long nowMs = 0; nowMs < 10_000; nowMs += 400) patient.tick(topology, nowMs);
    assertEquals(List.of(), patient.reachability().silent());

    // when, then
    for (long nowMs = 10_000; nowMs < 15_000; nowMs += 400) patient.tick(topology, nowMs);
    assertEquals(List.of(1), patient.reachability().silent());
  }

  @Test
  void shouldAccuseNoBrokerAfterAPauseOfThisProcess() {
    // when
    watch.tick(topology, 0);
    for (long nowMs = 60_000; nowMs < 61_000; nowMs += 10) watch.tick(topology, nowMs);

    // then
    assertEquals(List.of(), watch.reachability().silent());
  }
}
