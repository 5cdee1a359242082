package io.skep.gateway.admin;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.TopologyQuery;
import io.skep.port.in.admin.ClusterChanges;
import io.skep.port.in.admin.ClusterClock;
import io.skep.port.in.admin.ClusterExporting;
import io.skep.port.in.admin.ClusterOverview;
import io.skep.port.in.admin.ClusterPurge;
import io.skep.port.in.admin.ClusterRecovery;
import io.skep.port.in.admin.PartitionTimes;
import io.skep.port.in.admin.SafeModeExit;

/// Binds the ports for operators, except backups.
@Module
public interface AdminModule {
  @Binds
  PartitionTimes partitionTimes(PartitionTimesUseCase useCase);

  @Binds
  SafeModeExit safeModeExit(SafeModeExitUseCase useCase);

  @Binds
  ClusterClock clusterClock(ClusterClockUseCase useCase);

  @Binds
  ClusterPurge clusterPurge(ClusterPurgeUseCase useCase);

  @Binds
  TopologyQuery topologyQuery(TopologyQueryUseCase useCase);

  @Binds
  ClusterChanges clusterChanges(ClusterChangesUseCase useCase);

  @Binds
  ClusterRecovery clusterRecovery(ClusterRecoveryUseCase useCase);

  @Binds
  ClusterOverview clusterOverview(ClusterOverviewUseCase useCase);

  @Binds
  ClusterExporting clusterExporting(ClusterExportingUseCase useCase);
}
