package io.skep.partition;

import static io.skep.partition.replica.SimulatedPartition.oneTask;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadWatchTest {
  private final BrokerWorld world = new BrokerWorld(1, 1);
  private final SimulatedPartition partition = SimulatedPartition.alone(world);
  private final LoadWatch watch =
      new LoadWatch(world.environment(0), () -> List.of(partition.replica(0)));

  @Test
  void shouldNameTheLargestProcessesOnceWhenTheHeapGetsShort() {
    // given
    for (String process : List.of("idle", "small", "large"))
      partition.deploy(oneTask(process, "t"));
    for (String process : List.of("small", "large", "large"))
      partition.run(SimulatedPartition.create(process));
    world.heaps.get(0).room.start();
    watch.look();

    // when
    world.heaps.get(0).usedMb = 860;
    world.time.pass(5_000);
    world.errors.clear();
    watch.look();
    watch.look();

    // then
    assertEquals(
        List.of(
            "The heap is short. The largest processes: process 'large' on partition 1 (instances: 2, active elements: 2);"
                + " process 'small' on partition 1 (instances: 1, active elements: 1)"),
        world.errors);
  }
}
