package io.skep.partition;

import dagger.Binds;
import dagger.BindsOptionalOf;
import dagger.Module;
import io.skep.partition.resources.DiskModule;
import io.skep.port.in.DiskRoom;
import io.skep.port.in.NodeStatus;
import io.skep.port.in.PartitionStatuses;
import io.skep.port.out.ServingThreads;

/// How a broker is. Needs [PartitionStatuses], and what [DiskRoom] needs; watches [ServingThreads]
/// where there are some.
@Module(includes = DiskModule.class)
public interface BrokerStatusModule {
  @Binds
  NodeStatus nodeStatus(BrokerStatusUseCase useCase);

  @BindsOptionalOf
  ServingThreads servingThreads();
}
