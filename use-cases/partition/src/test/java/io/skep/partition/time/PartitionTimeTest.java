package io.skep.partition.time;

import static io.skep.partition.time.GuardedClock.TIMER_DELAY_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockCommand.ReadClock;
import io.skep.domain.engine.admin.clock.ClockCommand.ResetTime;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PartitionTimeTest {
  private static final long DAY_MS = 86_400_000;

  private final BrokerWorld world = new BrokerWorld(1, 1);
  private final SimulatedPartition partition = SimulatedPartition.alone(world);

  @BeforeEach
  void startATimer() {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("wait", Events.after("P10D"))
            .task("work"));
    partition.run(SimulatedPartition.create("order"));
  }

  private void restart(long clockByMs) {
    partition.crash(0, 0);
    world.time.setClock(clockByMs);
    partition.start(0, null, 0);
    partition.elect(0);
  }

  private void pass(long ms) {
    for (long left = ms; left > 0; left -= 1_000) {
      world.time.pass(1_000);
      world.clocks.get(0).check(new ClockVote(1, List.of()));
      partition.replica(0).clockChecked();
      partition.log.settle();
    }
  }

  private long partitionMs() {
    return ((Answer.ClockRead) partition.run(new ReadClock())).nowMs();
  }

  @Test
  void shouldFireNoTimerOnAClockJump() {
    // when
    world.time.setClock(40 * DAY_MS);
    partition.run(SimulatedPartition.create("order"));
    pass(30_000);
    world.time.setClock(-40 * DAY_MS);

    // then
    assertEquals(List.of(), partition.jobs("work"));
    assertEquals(world.time.nowMs(), partitionMs());
  }

  @Test
  void shouldFireTimersSoonAfterALongDowntime() {
    // when
    restart(21 * DAY_MS);
    pass(TIMER_DELAY_MS + 1_000);

    // then
    assertEquals(1, partition.jobs("work").size());
  }

  @Test
  void shouldFireTimersAtOnceWhenATestMovesTheClock() {
    // given
    restart(DAY_MS);

    // when
    partition.run(new MoveClock(new ClockSetting(false, 10 * DAY_MS)));
    pass(1_000);

    // then
    assertEquals(1, partition.jobs("work").size());
  }

  @Test
  void shouldCorrectTheTimeAfterAStartWithAWrongClock() {
    // given
    restart(40 * DAY_MS);
    partition.run(SimulatedPartition.create("order"));
    pass(10_000);

    // when
    world.time.setClock(-40 * DAY_MS);
    pass(2 * TIMER_DELAY_MS);

    // then
    assertEquals(List.of(), partition.jobs("work"));
    assertEquals(world.time.nowMs(), partitionMs());
  }

  @Test
  void shouldSetTheTimeBackForTheRestOfItsEntryAndAfterAReplay() {
    // given
    restart(DAY_MS);
    long aheadMs = partitionMs();
    restart(-DAY_MS);
    assertEquals(DAY_MS, partition.replica(0).timeAheadMs());

    // when: both wait for the first entry, and share the second
    partition.submit(new ReadClock());
    var reset = partition.submit(new ResetTime());
    var read = partition.submit(new ReadClock());
    partition.log.settle();

    // then
    assertEquals(new Answer.TimeReset(aheadMs, world.time.nowMs()), reset.answer());
    assertEquals(world.time.nowMs(), ((Answer.ClockRead) read.answer()).nowMs());
    assertEquals(0, partition.replica(0).timeAheadMs());
    restart(0);
    assertEquals(world.time.nowMs(), partitionMs());
  }

  @Test
  void shouldWriteNothingUntilTheClockIsComparedAndThenUseTheTimeOfTheOthers() {
    // given
    long rightMs = world.time.nowMs();
    world.comparesClocks = true;
    restart(40 * DAY_MS);
    var read = partition.submit(new ReadClock());
    partition.log.settle();
    assertFalse(read.isTold());

    // when
    GuardedClock clock = world.clocks.get(0);
    long right = rightMs - clock.monotonicMs();
    var vote = new ClockVote(2, List.of(new PeerClock(1, right, right, true)));
    clock.check(vote);
    partition.replica(0).clockChecked();
    partition.log.settle();

    // then
    assertEquals(rightMs, assertInstanceOf(Answer.ClockRead.class, read.answer()).nowMs());
    assertTrue(partition.replica(0).isFitToLead(0));
    world.time.pass(2_000);
    clock.check(vote);
    assertFalse(partition.replica(0).isFitToLead(0));
  }
}
