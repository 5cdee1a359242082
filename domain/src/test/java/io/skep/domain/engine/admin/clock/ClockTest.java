package io.skep.domain.engine.admin.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockCommand.ReadClock;
import io.skep.domain.engine.process.job.ActivatedJob;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClockTest {
  private static final long HOUR_MS = 3_600_000;

  private final EngineFixture partition = new EngineFixture();

  @BeforeEach
  void deploy() {
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("wait", Events.after("PT1H"))
            .task("work"));
  }

  @Test
  void shouldFireTimersOnceTheClockIsMovedOn() {
    // given
    partition.create("order");
    partition.pass(Duration.ofMinutes(1));
    assertEquals(0, partition.activate("work", 1).size());

    // when
    partition.process(new MoveClock(new ClockSetting(false, HOUR_MS)));
    partition.pass(Duration.ZERO);

    // then
    assertEquals(1, partition.activate("work", 1).size());
  }

  @Test
  void shouldReturnTheClockSettingAndTheEngineTime() {
    // when
    var answer = partition.process(new MoveClock(new ClockSetting(false, HOUR_MS))).answer();

    // then
    var ahead = new Answer.ClockRead(new ClockSetting(false, HOUR_MS), partition.nowMs() + HOUR_MS);
    assertEquals(ahead, answer);
    assertEquals(ahead, partition.process(new ReadClock()).answer());
  }

  @Test
  void shouldNotAdvanceWhilePinned() {
    // given
    partition.process(new MoveClock(new ClockSetting(true, partition.nowMs())));
    partition.create("order");

    // when: the system clocks advance
    partition.pass(Duration.ofHours(2));

    // then
    assertEquals(1, partition.elements("wait").size());
    assertEquals(Long.MAX_VALUE, partition.engine().nextDueAtMs());

    // when
    partition.process(new MoveClock(new ClockSetting(true, EngineFixture.START_MS + HOUR_MS)));
    partition.pass(Duration.ZERO);

    // then
    assertEquals(1, partition.elements("work").size());
  }

  @Test
  void shouldLetJobsTimeOutAndBackOffsPass() {
    // given
    partition.create("order");
    partition.process(new MoveClock(new ClockSetting(false, HOUR_MS)));
    partition.pass(Duration.ZERO);
    ActivatedJob job = partition.activate("work");
    assertEquals(EngineFixture.START_MS + HOUR_MS + 300_000, job.deadlineMs());

    // when: the worker had five minutes
    partition.process(new MoveClock(new ClockSetting(false, HOUR_MS + 300_000)));
    partition.pass(Duration.ZERO);

    // then
    ActivatedJob again = partition.activate("work");
    assertEquals(job.key(), again.key());

    // when
    partition.fail(again, 1, HOUR_MS);
    partition.process(new MoveClock(new ClockSetting(false, 3 * HOUR_MS)));
    partition.pass(Duration.ZERO);

    // then
    assertEquals(job.key(), partition.activate("work").key());
  }

  @Test
  void shouldHaveTheMachinesTimeAgainAfterAReset() {
    // given
    partition.process(new MoveClock(new ClockSetting(false, 24 * HOUR_MS)));

    // when
    partition.process(new MoveClock(ClockSetting.MACHINE));
    partition.create("order");

    // then
    assertEquals(EngineFixture.START_MS + HOUR_MS, partition.engine().nextDueAtMs());
    partition.pass(Duration.ofMinutes(59));
    assertEquals(1, partition.elements("wait").size());
    partition.pass(Duration.ofMinutes(1));
    assertEquals(1, partition.elements("work").size());
  }

  @Test
  void shouldKeepTheTimeOverARestart() {
    // given
    partition.process(new MoveClock(new ClockSetting(false, HOUR_MS)));

    // when
    partition.restart();

    // then
    assertEquals(new ClockSetting(false, HOUR_MS), partition.state().clock());
  }

  @Test
  void shouldSayWhenMachinesHaveTheTimeOfProcesses() {
    var ahead = new ClockSetting(false, 100);
    assertEquals(900, ahead.machineMsAt(1_000));
    assertEquals(Long.MAX_VALUE, ahead.machineMsAt(Long.MAX_VALUE));
    var pinned = new ClockSetting(true, 500);
    assertEquals(Long.MIN_VALUE, pinned.machineMsAt(500));
    assertEquals(Long.MAX_VALUE, pinned.machineMsAt(501));
    assertTrue(pinned.isMoved());
    assertFalse(ClockSetting.MACHINE.isMoved());
  }
}
