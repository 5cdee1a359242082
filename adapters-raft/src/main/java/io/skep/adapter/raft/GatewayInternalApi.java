package io.skep.adapter.raft;

import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.adapter.raft.membership.GossipNode;
import io.skep.adapter.raft.membership.GuardWatch;
import io.skep.adapter.raft.membership.ProfileCodec;
import io.skep.domain.guard.GuardSettings;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

/// The internal API of a gateway without a broker: it connects to brokers, and listens nowhere.
@Singleton
public final class GatewayInternalApi implements InternalApi {
  private final GatewayMemberSettings settings;
  private final ClusterMembership membership;

  /// `null` if this gateway does not compare guards.
  private final GuardSettings guards;

  private GossipNode gossip;

  public GatewayInternalApi(GatewayMemberSettings settings, ClusterMembership membership) {
    this(settings, membership, null);
  }

  @Inject
  GatewayInternalApi(
      GatewayMemberSettings settings, ClusterMembership membership, GuardSettings guards) {
    this.guards = guards;
    this.settings = settings;
    this.membership = membership;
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
            membership);
    byte[] profile = ProfileCodec.gateway(settings.version());
    String id = GossipNode.gatewayId(settings.memberId());
    if (guards != null) membership.watch(GuardWatch.ofGateway(id, guards, gossip::extend));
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
