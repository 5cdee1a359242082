package io.skep.gateway.commands;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.LeaderCalls;

/// Binds the port that sends commands to leaders. Needs the ports BrokerClient, Membership and
/// Scheduler.
@Module
public interface LeaderCallsModule {
  @Binds
  LeaderCalls leaderCalls(LeaderCallsUseCase useCase);
}
