package io.skep.adapter.raft;

import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.adapter.raft.membership.Extension;
import io.skep.adapter.raft.membership.GossipNode;
import io.skep.adapter.raft.membership.LinkWatch;
import io.skep.adapter.raft.membership.ProfileCodec;
import io.skep.adapter.raft.membership.RequirementWatch;
import io.skep.adapter.raft.membership.SharedPauses;
import io.skep.adapter.raft.membership.UpgradeCheck;
import io.skep.domain.cluster.reach.BrokenLink;
import io.skep.domain.requirement.RequirementSettings;
import io.skep.port.out.BrokerClient;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/// The internal API of a gateway without a broker: it connects to brokers, and listens nowhere.
@Singleton
public final class GatewayInternalApi implements InternalApi {
  private final GatewayMemberSettings settings;
  private final ClusterMembership membership;

  /// `null` if this gateway neither compares guards nor probes brokers, as is the next.
  private final RequirementSettings guards;

  private final BrokerClient brokers;

  private GossipNode gossip;

  public GatewayInternalApi(GatewayMemberSettings settings, ClusterMembership membership) {
    this(settings, membership, null, null);
  }

  @Inject
  GatewayInternalApi(
      GatewayMemberSettings settings,
      ClusterMembership membership,
      RequirementSettings guards,
      BrokerClient brokers) {
    this.brokers = brokers;
    this.guards = guards;
    this.settings = settings;
    this.membership = membership;
  }

  @Override
  public void refuseOlderPeers() {
    UpgradeCheck.refuseOlderPeers(
        settings.clusterName(),
        settings.contactPoints(),
        settings.credentials(),
        settings.secrets());
  }

  @Override
  public synchronized void start() {
    if (gossip != null) return;
    gossip =
        new GossipNode(
            settings.clusterName(),
            settings.contactPoints(),
            settings.credentials(),
            settings.secrets(),
            settings.electionTimeout(),
            membership);
    byte[] profile = ProfileCodec.gateway(settings.version());
    String id = GossipNode.gatewayId(settings.memberId());
    if (guards != null) {
      var extension = new Extension(gossip::extend);
      membership.watch(new SharedPauses(extension, false));
      membership.watch(RequirementWatch.ofGateway(id, guards, extension::publishGuards));
      membership.watch(
          new LinkWatch(id, BrokenLink.GATEWAY, brokers, extension, settings.electionTimeout()));
    }
    gossip.start(id, null, profile);
  }

  @Override
  public synchronized void stop() {
    if (gossip == null) return;
    gossip.stop();
    gossip = null;
  }

  @Override
  public int port() {
    return 0;
  }
}
