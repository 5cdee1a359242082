package io.skep.partition.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import org.junit.jupiter.api.Test;

/// Replicas agree on whether business ids are unique, also where their brokers are configured
/// differently.
class ConfiguredUniquenessTest {
  @Test
  void shouldUseTheConfigurationOfTheCurrentLeader() {
    // given
    var world = new BrokerWorld(3, 1);
    world.withUniqueIds.add(0);
    var partition = new SimulatedPartition(world, 1, 0, 1, 2);

    for (int leader = 0; leader <= 1; leader++) {
      // when
      partition.elect(leader);

      // then
      partition.assertReplicasAgree();
      assertEquals(leader == 0, partition.state(2).claims().uniqueness().isOn());
    }
  }
}
