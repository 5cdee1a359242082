package io.skep.gateway;

import dagger.Binds;
import dagger.Module;
import io.skep.gateway.query.QueryModule;
import io.skep.port.in.BatchDryRuns;
import io.skep.port.in.Batches;
import io.skep.port.in.ChangeWatch;
import io.skep.port.in.ClusterChanges;
import io.skep.port.in.ClusterClock;
import io.skep.port.in.ClusterPurge;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.HistoryStatuses;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;
import io.skep.port.in.ProcessTestSettings;
import io.skep.port.in.TopologyQuery;

/// What a gateway offers. Needs [GatewaySettings], [ProcessTestSettings] and the ports
/// BrokerClient, Membership, Scheduler, Clock and GatewayMetrics.
@Module(includes = {LeaderCallsModule.class, QueryModule.class})
public interface GatewayUseCasesModule {

  @Binds
  HistoryStatuses historyStatuses(HistoryStatusesUseCase useCase);

  @Binds
  CommandGateway commandGateway(CommandGatewayUseCase useCase);

  @Binds
  JobActivation jobActivation(JobActivationUseCase useCase);

  @Binds
  JobStreaming jobStreaming(JobStreamingUseCase useCase);

  @Binds
  Batches batches(BatchesUseCase useCase);

  @Binds
  BatchDryRuns batchDryRuns(BatchDryRunsUseCase useCase);

  @Binds
  ChangeWatch changes(ChangeWatchUseCase useCase);

  @Binds
  ClusterClock clusterClock(ClusterClockUseCase useCase);

  @Binds
  ClusterPurge clusterPurge(ClusterPurgeUseCase useCase);

  @Binds
  TopologyQuery topologyQuery(TopologyQueryUseCase useCase);

  @Binds
  ClusterChanges clusterChanges(ClusterChangesUseCase useCase);
}
