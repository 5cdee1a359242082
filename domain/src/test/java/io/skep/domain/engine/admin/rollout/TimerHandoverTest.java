package io.skep.domain.engine.admin.rollout;

import static io.skep.domain.engine.EngineFixture.START_MS;
import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.admin.rollout.Releases.ID;
import static io.skep.domain.engine.admin.rollout.Releases.order;
import static io.skep.domain.engine.admin.rollout.Releases.promote;
import static io.skep.domain.engine.admin.rollout.Releases.rollBack;
import static io.skep.domain.engine.admin.rollout.Releases.rollOut;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.ResumeStartTimers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Start timers keep their schedule when a promotion or a rollback changes the default version.
class TimerHandoverTest {
  private final Releases cluster = new Releases(1);

  private static ModelBuilder timed(String id, TimerDefinition timer) {
    return ModelBuilder.process(ID).startOnTimer(id, timer);
  }

  private static ModelBuilder cycle(String cycle) {
    return timed("timer", Events.every(cycle));
  }

  private List<String> passMinutes(int minutes) {
    cluster.first().pass(Duration.ofMinutes(minutes));
    return cluster.starts();
  }

  @Test
  void shouldKeepTheDatesAndRepetitionsOfACycle() {
    // given
    cluster.deploy(cycle("R3/PT1H"));
    cluster.stage(timed("renamed", Events.every("R3/PT1H")));
    assertEquals(List.of("timer 1"), passMinutes(100));

    // when, then
    cluster.change(promote(0));
    assertEquals(List.of(), passMinutes(19));
    assertEquals(List.of("renamed 2"), passMinutes(31));
    cluster.change(rollBack(1));
    assertEquals(List.of("timer 1"), passMinutes(30));
    cluster.change(promote(2));
    assertEquals(List.of(), passMinutes(600));
  }

  @Test
  void shouldNotFireADateAgain() {
    // given
    TimerDefinition date = Events.on("2026-03-02T01:00:00Z");
    cluster.deploy(timed("timer", date));
    cluster.stage(timed("timer", date));
    assertEquals(List.of("timer 1"), passMinutes(90));

    // when, then
    cluster.change(promote(0));
    assertEquals(List.of(), passMinutes(1));
    cluster.change(rollBack(1));
    assertEquals(List.of(), passMinutes(1));
  }

  @Test
  void shouldSkipThePastDateOfAVersionThatWasReleasedBefore() {
    // given
    cluster.deploy(timed("timer", Events.on("2026-03-02T01:00:00Z")));
    passMinutes(90);
    cluster.deploy(order());

    // when
    cluster.change(rollBack(1));

    // then
    assertEquals(List.of(), passMinutes(1));
  }

  @Test
  void shouldBeginAChangedScheduleWithThePromotion() {
    // given
    cluster.deploy(cycle("R/PT1H"));
    cluster.stage(cycle("R/PT10M"));
    cluster.change(rollOut(Rollout.ALL));
    assertEquals(List.of("timer 2"), passMinutes(65));

    // when
    cluster.change(promote(0));

    // then
    assertEquals(List.of(), passMinutes(9));
    assertEquals(List.of("timer 2", "timer 2"), passMinutes(11));
  }

  @ParameterizedTest
  @ValueSource(strings = {"R/PT1H", "R/PT2H"})
  void shouldFireADateThatIsDueDuringThePromotion(String next) {
    // given
    cluster.deploy(cycle("R/PT1H"));
    cluster.stage(cycle(next));
    cluster.first().setClock(START_MS + Duration.ofMinutes(61).toMillis());

    // when
    cluster.change(promote(0));

    // then
    assertEquals(List.of("timer 2"), passMinutes(1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"R/PT1H", "R/PT2H"})
  void shouldKeepAPauseAndItsMissedDate(String next) {
    // given
    cluster.deploy(cycle("R/PT1H"));
    cluster.stage(cycle(next));
    cluster.change(new PauseStartTimers(ID, TENANT, false));
    passMinutes(90);

    // when, then
    cluster.change(promote(0));
    assertEquals(List.of(), passMinutes(1));
    cluster.change(new ResumeStartTimers(ID, TENANT, true));
    assertEquals(List.of("timer 2"), passMinutes(1));
  }
}
