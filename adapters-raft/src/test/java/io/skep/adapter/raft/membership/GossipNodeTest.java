package io.skep.adapter.raft.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.crypto.member.MemberSecrets;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.GossipMessage.Ping;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GossipNodeTest {
  private static final Envelope PING =
      new Envelope("test", "broker/1", new Address("127.0.0.1", 1), List.of(), new Ping(1));

  @TempDir Path directory;

  @Test
  @Tag("slow")
  void shouldTolerateASilentBrokerLongerWithALongerElectionTimeout() throws IOException {
    // given: a broker whose port accepts connections, but never responds
    var patient = new ClusterMembership(null);
    try (var silent = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
      GossipNode node = watch(silent, Duration.ofMinutes(1), patient);
      try {
        // when: it is silent for twice as long as the default timeout tolerates
        for (int round = 0; round < 2; round++) {
          var usual = new ClusterMembership(null);
          GossipNode other = watch(silent, Duration.ofMillis(300), usual);
          try {
            RecordingReplica.await("the broker to be declared dead", () -> !hasBroker(usual));
          } finally {
            other.stop();
          }
        }

        // then
        assertTrue(hasBroker(patient));
      } finally {
        node.stop();
      }
    }
  }

  /// Starts a gateway's node that has heard of one broker.
  private GossipNode watch(
      ServerSocket broker, Duration electionTimeout, ClusterMembership membership) {
    var address = new Address("127.0.0.1", broker.getLocalPort());
    byte[] profile =
        ProfileCodec.encode(ClusterMembership.profile(new Cluster(directory, 2, 1).settings(1)));
    var member = new Member(GossipNode.brokerId(1), address, 1, MemberStatus.ALIVE, profile);
    var node =
        new GossipNode("test", List.of(), null, MemberSecrets.NONE, electionTimeout, membership);
    node.start(GossipNode.gatewayId("gateway"), null, ProfileCodec.gateway("test"));
    assertTrue(
        node.received(new Envelope("test", member.id(), address, List.of(member), new Ping(1))));
    RecordingReplica.await("the broker", () -> hasBroker(membership));
    return node;
  }

  private static boolean hasBroker(ClusterMembership membership) {
    return !membership.topology().brokers().isEmpty();
  }

  @Test
  void shouldLeaveOutWhatIsTooMuchToWait() {
    // given
    var settings = new Cluster(directory, 2, 1).settings(0);
    var membership = new ClusterMembership(ClusterMembership.profile(settings));
    var node =
        new GossipNode(
            "test", List.of(), null, MemberSecrets.NONE, Duration.ofMillis(300), membership);

    // when: its thread cannot go on, and has taken the one that it is at
    var taken = new AtomicInteger();
    synchronized (membership) {
      RecordingReplica.await(
          "what may wait, and the one it is at",
          () -> {
            while (node.received(PING)) taken.incrementAndGet();
            return taken.get() > GossipNode.MOST_WAITING;
          });

      // then
      assertEquals(GossipNode.MOST_WAITING + 1, taken.get());
      assertFalse(node.received(PING));
    }

    // when, then
    RecordingReplica.await("room", () -> node.received(PING));
    node.stop();
  }
}
