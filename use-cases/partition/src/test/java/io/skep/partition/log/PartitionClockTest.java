package io.skep.partition.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.SimulatedTime;
import org.junit.jupiter.api.Test;

class PartitionClockTest {
  private static final long HOUR_MS = 3_600_000;

  private final SimulatedTime time = new SimulatedTime();
  private final PartitionClock clock = new PartitionClock(time);

  @Test
  void shouldFollowTheSystemClock() {
    // given
    clock.goOnFrom(time.nowMs() - 5);

    // when
    time.pass(1_234);
    time.setClock(HOUR_MS);

    // then
    assertEquals(time.nowMs(), clock.nowMs());
  }

  @Test
  void shouldKeepAdvancingWhenTheSystemClockIsSetBack() {
    // given
    long before = clock.nowMs();

    // when
    time.setClock(-HOUR_MS);
    time.pass(64_000);

    // then
    assertEquals(before + 63_000, clock.nowMs());
  }

  @Test
  void shouldContinueFromALeadersFastClockAndConvergeToTheSystemClock() {
    // given
    long ahead = time.nowMs() + HOUR_MS;
    clock.goOnFrom(ahead);

    // when
    time.pass(640);

    // then
    assertEquals(ahead + 630, clock.nowMs());

    // when
    time.pass(64 * HOUR_MS);

    // then
    assertEquals(time.nowMs(), clock.nowMs());
  }

  @Test
  void shouldLetJobsTimeOutAfterACommandWithAFutureTimestamp() {
    // given
    var world = new BrokerWorld(1, 1);
    world.time.setClock(HOUR_MS);
    var partition = SimulatedPartition.alone(world);
    partition.deploy(SimulatedPartition.oneTask());
    partition.run(SimulatedPartition.create("order"));
    partition.crash(0, 0);
    world.time.setClock(-HOUR_MS);
    partition.start(0, null, 0);
    partition.elect(0);

    // when
    assertEquals(1, partition.jobs("work").size());
    for (int i = 0; i < 70; i++) {
      world.time.pass(1_000);
      partition.log.settle();
    }

    // then
    var again = (Answer.JobsActivated) partition.run(SimulatedPartition.activate("work"));
    assertEquals(1, again.jobs().size());
    assertTrue(again.jobs().getFirst().deadlineMs() > world.time.nowMs());
  }
}
