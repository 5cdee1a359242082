package io.skep.domain.engine.process.timer;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeleteResource;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.ResumeStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Another version becomes the latest after paused start timers have missed a date.
class MissedStartsTest {
  private static final TimerDefinition HOURLY = Events.every("0 0 * * * *");

  private final EngineFixture partition = new EngineFixture();

  private long deploy(TimerDefinition timer, String task) {
    return partition
        .deploy(ModelBuilder.process("report").startOnTimer("time", timer).task(task))
        .key();
  }

  private static TimerDefinition atMinute(int minute) {
    return Events.on(Instant.ofEpochMilli(START_MS).plusSeconds(60L * minute).toString());
  }

  private void pauseFor(int minutes) {
    partition.process(new PauseStartTimers("report", TENANT, false));
    partition.pass(Duration.ofMinutes(minutes));
  }

  private void resume(boolean catchUp) {
    partition.process(new ResumeStartTimers("report", TENANT, catchUp));
    partition.process(new TriggerDue());
  }

  private void assertOneTimerAt(int minute) {
    assertEquals(1, partition.state().startTimers().all().size());
    assertEquals(START_MS + 60_000L * minute, partition.engine().nextDueAtMs());
  }

  @ParameterizedTest
  @CsvSource({"10, true, 0", "11, true, 1", "11, false, 0"})
  void shouldCatchUpWithTheLatestVersion(int logic, boolean catchUp, int started) {
    partition.follow(logic);
    deploy(HOURLY, "first");
    pauseFor(150);
    deploy(HOURLY, "second");
    deploy(Events.every("R/PT10M"), "third");
    partition.restart();

    resume(catchUp);

    assertEquals(started, partition.elements("third").size());
    assertOneTimerAt(160);
  }

  @Test
  void shouldCatchUpOnceIfBothVersionsMissedDates() {
    deploy(HOURLY, "first");
    pauseFor(90);
    deploy(HOURLY, "second");
    partition.pass(Duration.ofHours(1));

    resume(true);

    assertEquals(1, partition.elements("second").size());
    assertOneTimerAt(180);
  }

  @Test
  void shouldNotCatchUpIfNoDateWasMissed() {
    deploy(HOURLY, "first");
    pauseFor(30);
    deploy(HOURLY, "second");

    resume(true);

    assertEquals(0, partition.elements("second").size());
    assertOneTimerAt(60);
  }

  @Test
  void shouldWaitForASingleDateThatWasPostponed() {
    deploy(atMinute(60), "first");
    pauseFor(90);
    deploy(atMinute(200), "second");

    resume(true);

    assertEquals(0, partition.elements("second").size());
    assertOneTimerAt(200);
  }

  @Test
  void shouldCatchUpAfterTheLatestVersionIsDeleted() {
    deploy(atMinute(60), "first");
    long second = deploy(atMinute(60), "second");
    pauseFor(90);
    partition.process(new DeleteResource(second));

    resume(true);

    assertEquals(1, partition.elements("first").size());
  }
}
