package io.skep.gateway.commands;

import io.skep.port.out.FakeBrokers;
import io.skep.port.out.Membership;
import io.skep.port.out.SimulatedTime;

/// Gives tests in other packages a [PartitionBroadcast].
public final class Broadcasts {
  private Broadcasts() {}

  public static PartitionBroadcast to(
      FakeBrokers brokers, Membership membership, SimulatedTime time) {
    var leaders = new LeaderCallsUseCase(brokers, membership, time);
    return new PartitionBroadcast(leaders, membership, new TopologyWatch(membership, time), time);
  }
}
