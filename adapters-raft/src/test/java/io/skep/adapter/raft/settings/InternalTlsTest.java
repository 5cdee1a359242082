package io.skep.adapter.raft.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.GatewayInternalApi;
import io.skep.adapter.raft.GatewayMemberSettings;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.tls.Credentials;
import io.skep.crypto.tls.Identity;
import io.skep.domain.Certificates;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Topology;
import io.skep.harness.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class InternalTlsTest {
  @TempDir Path directory;
  private final AtomicReference<Identity> files = new AtomicReference<>();
  private Credentials member;
  private Cluster cluster;

  @BeforeEach
  void start() {
    files.set(credentials("member").identity());
    member = new Credentials(files::get);
    cluster = new Cluster(directory, 3, 1);
    cluster.credentials = member;
    IntStream.range(0, 3).parallel().forEach(cluster::start);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private Credentials credentials(String name) {
    var made = Certificates.make(directory, name);
    return new Credentials(made.key(), List.of(made.certificate()));
  }

  private Topology seenBy(Credentials credentials, long forMs) {
    var membership = new ClusterMembership(null);
    var contact = new Address("127.0.0.1", cluster.broker(0).api.port());
    var settings =
        new GatewayMemberSettings(
            cluster.name,
            "gateway",
            List.of(contact),
            "test",
            credentials,
            MemberSecrets.NONE,
            cluster.electionTimeout);
    var api = new GatewayInternalApi(settings, membership);
    api.start();
    try {
      return Await.within(Duration.ofMillis(forMs))
          .every(10)
          .valueOrLast(membership::topology, seen -> !seen.brokers().isEmpty());
    } finally {
      api.stop();
    }
  }

  @Test
  void shouldReplicateAmongMembers() {
    // when
    cluster.commit("secret");

    // then
    for (int i = 0; i < 3; i++) {
      var state = cluster.broker(i).replica().state;
      RecordingReplica.await(
          "it on all", () -> Set.copyOf(List.copyOf(state)).equals(Set.of("secret")));
    }
  }

  @Test
  void shouldTakeRenewedCertificatesWithoutARestart() {
    // given
    var former = new Credentials(files.get().key(), files.get().chain());

    // when
    var renewed = credentials("renewed");
    files.set(renewed.identity());
    member.renew();

    // then
    assertEquals(0, seenBy(renewed, 60_000).brokers().getFirst().nodeId());
    assertEquals(Topology.unknown(), seenBy(former, 1_500));

    // when: a broker has to be connected to anew
    cluster.broker(2).stop();
    cluster.start(2);
    cluster.commit("later");

    // then
    var state = cluster.broker(2).replica().state;
    RecordingReplica.await("it on the broker that came back", () -> state.contains("later"));
  }

  @Test
  void shouldGossipWithMembersOnly() {
    assertEquals(0, seenBy(member, 10_000).brokers().getFirst().nodeId());
    assertEquals(Topology.unknown(), seenBy(null, 1_500));
    assertEquals(Topology.unknown(), seenBy(credentials("stranger"), 1_500));
  }
}
