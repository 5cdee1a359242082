package io.skep.partition.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import io.skep.domain.engine.process.usertask.listener.TaskStep;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Replicas agree on who listens to tasks, also where their brokers are configured differently.
class ConfiguredListenersTest {
  private final BrokerWorld world = new BrokerWorld(3, 1);

  @Test
  void shouldUseTheConfigurationOfTheCurrentLeader() {
    // given
    world.globalListeners.put(0, List.of(listener("a")));
    world.globalListeners.put(1, List.of(listener("b")));
    var partition = new SimulatedPartition(world, 1, 0, 1, 2);

    // then
    for (var expected : List.of(List.of("a"), List.of("b"), List.<String>of())) {
      partition.elect(expected.equals(List.of("a")) ? 0 : expected.isEmpty() ? 2 : 1);
      partition.assertReplicasAgree();
      assertEquals(
          expected,
          partition.state(2).globalListeners().all().stream().map(GlobalListener::id).toList());
    }
  }

  @Test
  void shouldWriteNothingIfNothingHasChanged() {
    // given
    world.globalListeners.put(0, List.of(listener("a")));
    world.globalListeners.put(1, List.of(listener("a")));
    var partition = new SimulatedPartition(world, 1, 0, 1, 2);
    partition.elect(0);
    partition.log.settle();
    long before = partition.log.committedIndex();

    // when
    partition.elect(1);
    partition.log.settle();

    // then
    assertEquals(before, partition.log.committedIndex());
  }

  private static GlobalListener listener(String id) {
    return new GlobalListener(
        id, List.of(TaskStep.ALL), "note", 3, false, 50, ListenerSource.CONFIGURATION);
  }
}
