package io.skep.gateway.commands;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.CommandGateway;

/// Binds the port for commands.
@Module(includes = LeaderCallsModule.class)
public interface CommandsModule {
  @Binds
  CommandGateway commandGateway(CommandGatewayUseCase useCase);
}
