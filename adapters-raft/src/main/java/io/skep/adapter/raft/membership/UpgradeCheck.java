package io.skep.adapter.raft.membership;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.tls.Credentials;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.PreviousRelease;
import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.GossipMessage.Sync;
import io.skep.domain.cluster.gossip.GossipOutput.Destination.ToAddress;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Asks running brokers for the cluster's members before a node starts, without becoming one. The
/// first start of a release converts files, which an older release cannot open afterward.
@NullMarked
public final class UpgradeCheck {
  /// A broker that is silent for this long counts as stopped.
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  private UpgradeCheck() {}

  /// Returns once each broker has answered or is unreachable.
  ///
  /// @param credentials for TLS, `null` without
  /// @throws IllegalStateException if a node that is older than the [PreviousRelease] is running
  public static void refuseOlderPeers(
      String cluster,
      Collection<Address> brokers,
      @Nullable Credentials credentials,
      MemberSecrets secrets) {
    if (brokers.isEmpty()) return;
    Set<String> older = new ConcurrentSkipListSet<>();
    var answers = new Semaphore(0);
    List<GossipLinks> links =
        Set.copyOf(brokers).stream()
            .map(broker -> ask(cluster, broker, credentials, secrets, older, answers))
            .toList();
    try {
      var _ = answers.tryAcquire(links.size(), PATIENCE.toNanos(), NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Startup was interrupted while asking other brokers", e);
    } finally {
      links.forEach(GossipLinks::close);
    }
    if (older.isEmpty()) return;
    throw new IllegalStateException(
        "Expected all running nodes to have Skep %1$s or later, but found %2$s. This node has changed no file. Either stop all brokers and gateways, upgrade them and start them again, or first upgrade them to %1$s one at a time. See 'From an older release' in docs/operate/upgrading.md"
            .formatted(PreviousRelease.NAME, String.join(", ", older)));
  }

  /// A broker answers a comparison that mentions no member with the records of all.
  private static GossipLinks ask(
      String cluster,
      Address broker,
      @Nullable Credentials credentials,
      MemberSecrets secrets,
      Set<String> older,
      Semaphore answers) {
    var isAnswered = new AtomicBoolean();
    Runnable done =
        () -> {
          if (!isAnswered.getAndSet(true)) answers.release();
        };
    var links =
        new GossipLinks(
            answer -> {
              for (Member member : answer.news())
                if (member.status() == MemberStatus.ALIVE && OlderPeers.isOlder(member))
                  older.add(OlderPeers.describe(member));
              done.run();
            },
            _ -> done.run(),
            credentials,
            secrets);
    String id = GossipNode.gatewayId("upgrade-check");
    links.send(
        new ToAddress(broker), new Envelope(cluster, id, null, List.of(), new Sync(List.of())));
    return links;
  }
}
