package io.skep.adapter.raft.membership;

import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.tls.Credentials;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.gossip.Envelope;
import io.skep.domain.cluster.gossip.Gossip;
import io.skep.domain.cluster.gossip.GossipOutput;
import io.skep.domain.cluster.gossip.GossipOutput.Changed;
import io.skep.domain.cluster.gossip.GossipOutput.Destination;
import io.skep.domain.cluster.gossip.GossipOutput.IdTaken;
import io.skep.domain.cluster.gossip.GossipOutput.Send;
import io.skep.domain.cluster.gossip.GossipOutput.Vanished;
import io.skep.domain.cluster.gossip.GossipSettings;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.gossip.MemberStatus;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs [Gossip]: one thread that waits until something arrives or is due.
public final class GossipNode {
  private static final Logger LOG = LoggerFactory.getLogger(GossipNode.class);

  /// How long the good-bye may take to leave the process.
  private static final long FAREWELL_MS = 100;

  /// How much may wait to be looked at. What is beyond is left out, as if it was lost on its way:
  /// gossip says everything again.
  static final int MOST_WAITING = 1_000;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("gossip").factory());

  private final String cluster;
  private final List<Address> contactPoints;
  private final GossipSettings settings;
  private final ClusterMembership membership;
  private final GossipLinks links;
  private final AtomicInteger waiting = new AtomicInteger();
  private final OlderPeers olderPeers = new OlderPeers();
  private final Map<String, MemberStatus> statuses = new HashMap<>();
  private Gossip gossip;
  private byte[] profileBeforeStart;
  private byte[] extensionBeforeStart = new byte[0];
  private Future<?> nextTick;
  private volatile boolean stopped;

  /// @param credentials for TLS, `null` without
  public GossipNode(
      String cluster,
      List<Address> contactPoints,
      Credentials credentials,
      MemberSecrets secrets,
      Duration electionTimeout,
      ClusterMembership membership) {
    this.links = new GossipLinks(this::received, this::disconnected, credentials, secrets);
    this.settings = GossipSettings.of(electionTimeout.toMillis());
    this.cluster = cluster;
    this.contactPoints = contactPoints;
    this.membership = membership;
  }

  /// The id of a broker as a member.
  public static String brokerId(int nodeId) {
    return "broker/" + nodeId;
  }

  /// The id of a gateway as a member. Nobody but people addresses gateways by name, and two that
  /// were given the same name by mistake do no harm; so each process has an id of its own.
  public static String gatewayId(String memberId) {
    return "gateway/%s/%08x".formatted(memberId, new SecureRandom().nextInt());
  }

  public GossipLinks links() {
    return links;
  }

  /// @param address where this member listens, or `null` if it does not
  public void start(String id, Address address, byte[] profile) {
    run(
        nowMs -> {
          byte[] newest = profileBeforeStart == null ? profile : profileBeforeStart;
          var self =
              new Member(
                  id,
                  address,
                  System.currentTimeMillis(),
                  MemberStatus.ALIVE,
                  newest,
                  extensionBeforeStart);
          var random = new SplittableRandom(new SecureRandom().nextLong());
          gossip = new Gossip(cluster, self, contactPoints, settings, random, nowMs);
          return gossip.tick(nowMs);
        });
  }

  public void publish(byte[] profile) {
    run(
        nowMs -> {
          if (gossip != null) return gossip.publish(nowMs, profile);
          profileBeforeStart = profile;
          return List.of();
        });
  }

  /// Publishes this member's [Member#extension], also before the start.
  public void extend(byte[] extension) {
    run(
        nowMs -> {
          if (gossip != null) return gossip.extend(nowMs, extension);
          extensionBeforeStart = extension;
          return List.of();
        });
  }

  /// @return whether it will be looked at
  boolean received(Envelope envelope) {
    if (waiting.incrementAndGet() > MOST_WAITING) {
      waiting.decrementAndGet();
      return false;
    }
    run(
        nowMs -> {
          waiting.decrementAndGet();
          Envelope allowed = gossip == null ? null : olderPeers.filter(envelope);
          return allowed == null ? List.of() : gossip.receive(nowMs, allowed);
        });
    return true;
  }

  private void disconnected(Address address) {
    run(nowMs -> gossip == null ? List.of() : gossip.disconnected(nowMs, address));
  }

  private void tick() {
    run(gossip::tick);
  }

  private Future<?> run(LongFunction<List<GossipOutput>> step) {
    try {
      return thread.submit(() -> step(step));
    } catch (RejectedExecutionException e) {
      // It has been stopped.
      return null;
    }
  }

  private void step(LongFunction<List<GossipOutput>> step) {
    try {
      step.apply(nowMs()).forEach(this::handle);
      membership.tick();
    } catch (RuntimeException e) {
      LOG.error("Could not process gossip", e);
    }
    if (gossip == null || stopped) return;
    if (nextTick != null) nextTick.cancel(false);
    // The membership needs its ticks even if probes are rare.
    long inMs = Math.clamp(gossip.nextTickAtMs() - nowMs(), 1, GossipSettings.DEFAULT.probeMs());
    nextTick = thread.schedule(this::tick, inMs, TimeUnit.MILLISECONDS);
  }

  private static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }

  private void handle(GossipOutput output) {
    switch (output) {
      case Send(Destination to, Envelope envelope) -> links.send(to, envelope);
      case Changed(Member member) -> {
        log(member);
        membership.changed(member);
      }
      case Vanished(Member member) -> {
        LOG.info(
            "Member '{}' at {} is down: its connections broke, and it refuses new ones",
            member.id(),
            member.address());
        membership.vanished(member);
      }
      case IdTaken(Member other) ->
          LOG.error(
              "Another member with id '{}' is at {}. Give each broker its own"
                  + " zeebe.broker.cluster.nodeId",
              other.id(),
              other.address());
    }
  }

  /// Members change what they say of themselves all the time; who comes and goes is news.
  private void log(Member member) {
    MemberStatus before =
        member.status().isPresent()
            ? statuses.put(member.id(), member.status())
            : statuses.remove(member.id());
    if (before == member.status()) return;
    if (member.address() == null) LOG.info("Member '{}' is {}", member.id(), member.status());
    else LOG.info("Member '{}' at {} is {}", member.id(), member.address(), member.status());
  }

  /// Says good-bye and ends.
  public void stop() {
    var farewell = run(nowMs -> gossip == null ? List.of() : gossip.leave(nowMs));
    stopped = true;
    try {
      if (farewell != null) farewell.get(FAREWELL_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("Left the cluster without notifying other members", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    thread.shutdownNow();
    links.close();
  }
}
