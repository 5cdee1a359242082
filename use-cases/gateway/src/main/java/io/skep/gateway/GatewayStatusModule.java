package io.skep.gateway;

import dagger.Binds;
import dagger.BindsOptionalOf;
import dagger.Module;
import io.skep.port.in.NodeStatus;
import io.skep.port.out.ServingThreads;

/// How a gateway without a broker is. Needs what [GatewayUseCasesModule] offers, a clock and a
/// scheduler; watches [ServingThreads] where there are some.
@Module
public interface GatewayStatusModule {
  @Binds
  NodeStatus nodeStatus(GatewayStatusUseCase useCase);

  @BindsOptionalOf
  ServingThreads servingThreads();
}
