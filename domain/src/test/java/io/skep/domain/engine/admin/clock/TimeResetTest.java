package io.skep.domain.engine.admin.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.clock.ClockCommand.ResetTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeResetTest {
  private static final Duration JUMP = Duration.ofDays(40);

  private final EngineFixture partition = new EngineFixture();

  /// What a leader with a wrong clock leaves behind.
  private void jump() {
    partition.setClock(EngineFixture.START_MS + JUMP.toMillis());
    partition.pass(Duration.ZERO);
    partition.process(new ClockCommand.ReadClock());
  }

  private Answer reset() {
    partition.setClock(EngineFixture.START_MS);
    return partition.process(new ResetTime()).answer();
  }

  @Test
  void shouldHaveNewTimersWaitForTheirDatesAgain() {
    // given
    String tomorrow = Instant.ofEpochMilli(partition.nowMs()).plus(Duration.ofDays(1)).toString();
    partition.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("wait", Events.on(tomorrow))
            .task("work"));
    jump();
    long aheadMs = partition.nowMs();

    // when
    Answer answer = reset();
    partition.create("order");

    // then
    assertEquals(new Answer.TimeReset(aheadMs, EngineFixture.START_MS), answer);
    partition.pass(Duration.ofHours(23));
    assertEquals(1, partition.elements("wait").size());
    partition.pass(Duration.ofHours(1));
    assertEquals(1, partition.elements("work").size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"R/PT1H", "0 0 * * * *", "R/2001-01-01T00:30:00Z/PT1H"})
  void shouldContinueCyclesOfStartTimersFromNow(String cycle) {
    // given
    partition.deploy(
        ModelBuilder.process("report").startOnTimer("time", Events.every(cycle)).task("write"));
    jump();
    int started = partition.elements("write").size();

    // when
    reset();
    partition.pass(Duration.ofHours(3));

    // then
    assertEquals(started + 3, partition.elements("write").size());
  }

  @Test
  void shouldLeaveStartTimersAloneThatHaveNotRunAhead() {
    // given
    partition.deploy(
        ModelBuilder.process("report")
            .startOnTimer("time", Events.every("R/2090-01-01T00:00:00Z/PT1H"))
            .task("write"));
    var before = List.copyOf(partition.engine().state().startTimers().all());
    jump();

    // when
    reset();

    // then
    assertEquals(before, partition.engine().state().startTimers().all());
  }
}
