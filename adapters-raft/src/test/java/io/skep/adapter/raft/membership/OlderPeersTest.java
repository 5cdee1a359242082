package io.skep.adapter.raft.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.GossipMessage.Ping;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OlderPeersTest {
  private final OlderPeers peers = new OlderPeers();

  private static Member member(String id, String version) {
    return new Member(id, null, 1, MemberStatus.ALIVE, ProfileCodec.gateway(version));
  }

  private static Envelope from(String id, Member... news) {
    return new Envelope("test", id, null, List.of(news), new Ping(1));
  }

  @ParameterizedTest
  @CsvSource({
    "0.1.0-SNAPSHOT, true",
    "0.5.0, true",
    "0.6.0, false",
    "0.7.0-SNAPSHOT, false",
    "0.10.0, false",
    "1.0.0, false"
  })
  void shouldRecognizeAnOlderRelease(String version, boolean isOlder) {
    assertEquals(isOlder, OlderPeers.isOlder(member("a", version)));
  }

  @Test
  void shouldDropAllMessagesOfAnOlderNodeUntilItIsUpgraded() {
    assertNull(peers.filter(from("a", member("a", "0.5.0"))));
    assertNull(peers.filter(from("a")));

    Envelope upgraded = from("a", member("a", "0.6.0"));

    assertEquals(upgraded, peers.filter(upgraded));
    assertEquals(from("a"), peers.filter(from("a")));
  }

  @Test
  void shouldNotLearnOfAnOlderNodeFromAnother() {
    Member other = member("b", "0.6.0");

    assertEquals(from("b", other), peers.filter(from("b", other, member("a", "0.5.0"))));
  }
}
