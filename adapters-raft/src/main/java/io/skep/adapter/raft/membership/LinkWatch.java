package io.skep.adapter.raft.membership;

import io.skep.adapter.raft.membership.Frame.MalformedException;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.BrokerProfile;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.gossip.Member;
import io.skep.domain.cluster.layout.Zones;
import io.skep.domain.cluster.reach.BrokenLink;
import io.skep.domain.cluster.reach.Links;
import io.skep.domain.cluster.reach.Reachability;
import io.skep.domain.protocol.PartitionQuery.ReadBrokerTime;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Reply;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connects [Links] to the Command API, gossip and the log. Gossip cannot find a broken link by
/// itself, because it asks a third member to forward its probes. Thread-safe.
public final class LinkWatch {
  private static final Logger LOG = LoggerFactory.getLogger(LinkWatch.class);

  /// A late response still shows that the link works, so probes overlap on a busy connection.
  private static final long TIMEOUT_MS = 15_000;

  /// Several rounds must fit into the time for which a broken link is remembered.
  private static final long MAX_ROUND_MS = 5_000;

  private final long roundMs;
  private final int self;
  private final Links links;
  private final BrokerClient client;
  private final Extension extension;
  private List<Integer> logged = List.of();
  private long dueAtMs = Long.MIN_VALUE;
  private volatile Reachability reachability = Reachability.INTACT;

  /// Probes nothing before [ClusterMembership#watch(LinkWatch)].
  ///
  /// @param id this member's
  /// @param self its node ID, or [BrokenLink#GATEWAY]
  /// @param electionTimeout a long one slows the rounds, so that no link counts as broken because
  ///   of a silence that an election would tolerate
  public LinkWatch(
      String id, int self, BrokerClient client, Extension extension, Duration electionTimeout) {
    this.roundMs = Math.clamp(electionTimeout.toMillis() / 2, Links.ROUND_MS, MAX_ROUND_MS);
    this.self = self;
    this.links = new Links(id, self);
    this.client = client;
    this.extension = extension;
  }

  Reachability reachability() {
    return reachability;
  }

  /// Records a change of another member, for the next round.
  synchronized void changed(Member member) {
    if (!member.status().isPresent()) links.gone(member.id());
    // Otherwise the member has none, or an older member has dropped it on the way.
    else if (member.extension().length > 0) read(member);
  }

  private void read(Member member) {
    try {
      BrokerProfile broker = ProfileCodec.decode(member.profile());
      int nodeId = broker == null ? BrokenLink.GATEWAY : broker.nodeId();
      links.heard(member.id(), nodeId, Extension.links(member.extension()));
    } catch (MalformedException e) {
      LOG.warn("Could not decode the links of member '{}': {}", member.id(), e.getMessage());
    }
  }

  /// Runs a round if one is due. To be called several times per [Links#ROUND_MS], by one thread.
  ///
  /// @param nowMs monotonic
  void tick(Topology topology, long nowMs) {
    if (nowMs < dueAtMs) return;
    // Keeps the pace if calls are a little late, but does not make up for a pause.
    dueAtMs = Math.max(dueAtMs + roundMs, nowMs + roundMs / 2);
    // A broker that waits to be admitted has no replica, and has not opened its port.
    List<Broker> brokers =
        topology.brokers().stream()
            .filter(each -> each.nodeId() != self && !each.partitions().isEmpty())
            .toList();
    Links.Round round;
    synchronized (this) {
      round = links.round(brokers.stream().map(Broker::nodeId).toList(), nowMs);
    }
    reachability = round.reachability();
    extension.publishLinks(round.report());
    log(round.report().unreachable(), topology);
    brokers.forEach(this::probe);
  }

  /// A broker that is too old for the request refuses it as malformed, which is a response too.
  private void probe(Broker broker) {
    var request = new ReadBrokerTime();
    client.send(
        broker,
        request.partitionId(),
        request,
        TIMEOUT_MS,
        reply -> {
          if (!(reply instanceof Reply.Refused refused)
              || refused.reason() == Reply.Reason.MALFORMED) responded(broker.nodeId());
        });
  }

  private synchronized void responded(int nodeId) {
    links.responded(nodeId);
  }

  private void log(List<Integer> unreachable, Topology topology) {
    for (Broker broker : topology.brokers()) {
      boolean isUnreachable = unreachable.contains(broker.nodeId());
      if (isUnreachable == logged.contains(broker.nodeId())) continue;
      String name = Zones.of(topology.layout()).brokerId(broker.nodeId());
      if (isUnreachable)
        LOG.warn(
            "Broker {} at {} does not respond although it is running. Check the network and the firewall",
            name,
            broker.commandApi());
      else LOG.info("Broker {} at {} responds again", name, broker.commandApi());
    }
    logged = unreachable;
  }
}
