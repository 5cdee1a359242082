package io.skep.adapter.raft;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.port.out.Membership;
import jakarta.inject.Singleton;

/// The place in the cluster of a gateway without a broker. Needs [GatewayMemberSettings] and
/// [io.skep.port.out.BrokerClient].
@Module
public interface GatewayMemberModule {
  @Binds
  InternalApi internalApi(GatewayInternalApi api);

  @Binds
  Membership membership(ClusterMembership membership);

  @Provides
  @Singleton
  static ClusterMembership clusterMembership() {
    return new ClusterMembership(null);
  }
}
