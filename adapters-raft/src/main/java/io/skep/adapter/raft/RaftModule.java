package io.skep.adapter.raft;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.adapter.raft.membership.PeerAddresses;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.port.out.DataDisk;
import io.skep.port.out.Membership;
import io.skep.port.out.PartitionLogs;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;

/// A broker's replicated logs and its place in the cluster. Needs [InternalApiSettings],
/// [DataPlace], [io.skep.port.in.DiskRoom] and [io.skep.port.in.TransferLimit].
@Module
public interface RaftModule {
  @Provides
  static InternalApi internalApi(
      DataPlace place, Provider<BrokerInternalApi> api, Provider<MemoryLogs> memory) {
    return place == DataPlace.MEMORY ? memory.get() : api.get();
  }

  @Provides
  static PartitionLogs partitionLogs(
      DataPlace place, Provider<BrokerLogs> logs, Provider<MemoryLogs> memory) {
    return place == DataPlace.MEMORY ? memory.get() : logs.get();
  }

  @Binds
  Membership membership(ClusterMembership membership);

  @Binds
  PeerAddresses peerAddresses(ClusterMembership membership);

  @Binds
  DataDisk dataDisk(DataDirectory directory);

  @Provides
  @Singleton
  static ClusterMembership clusterMembership(InternalApiSettings settings) {
    return new ClusterMembership(ClusterMembership.profile(settings));
  }
}
