package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.operation.modification.ModificationCommand.Activation;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.operation.modification.ModificationCommand.ModifyProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.timer.TimerCommand.ResumeStartTimers;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TimerFields;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Timers are found as long as they are set.
@Timeout(60)
class TimersTest {
  @TempDir private Path directory;

  static ModelBuilder order(String id) {
    return ModelBuilder.process(id)
        .handler(id + "-handler", Events.after("PT3H"), false)
        .end("handled")
        .endHandler()
        .start("start")
        .parallel("fork")
        .task("work")
        .accompaniedBy(id + "-remind", Events.every("R3/PT2H"))
        .end("reminded")
        .at("fork")
        .waitFor(id + "-pause", Events.after("PT1H"))
        .end("rested");
  }

  static ModelBuilder nightly() {
    return ModelBuilder.process("nightly")
        .startOnTimer("night", Events.every("R/PT24H"))
        .end("end");
  }

  /// Each with the hour at which it is due, and its repetitions.
  static List<String> timers(HistoryFixture fixture) {
    return fixture.all(Entity.TIMER).stream()
        .map(
            timer ->
                "%s %s %dh x%s"
                    .formatted(
                        timer.get("processDefinitionId"),
                        timer.get("type"),
                        Duration.ofMillis((long) timer.get("dueDate") - EngineFixture.START_MS)
                            .toHours(),
                        timer.get("repetitions")))
        .sorted()
        .toList();
  }

  @Test
  void shouldFollowTimersOfAllKindsUntilTheyFireOrAreCanceled() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      fixture.engine.deploy(order("order"));
      fixture.engine.deploy(nightly());
      long instance = fixture.engine.create("order");
      assertEquals(
          List.of(
              "nightly START_EVENT 24h x-1",
              "order BOUNDARY_EVENT 2h x3",
              "order CATCH_EVENT 1h x1",
              "order EVENT_SUB_PROCESS 3h x1"),
          timers(fixture));

      // when
      fixture.engine.pass(Duration.ofHours(2));

      // then
      assertEquals(
          List.of(
              "nightly START_EVENT 24h x-1",
              "order BOUNDARY_EVENT 4h x2",
              "order EVENT_SUB_PROCESS 3h x1"),
          timers(fixture));

      // and when
      fixture.engine.cancel(instance);
      fixture.engine.pass(Duration.ofHours(22));

      // then
      assertEquals(List.of("nightly START_EVENT 48h x-1"), timers(fixture));

      // and when
      fixture.engine.deploy(ModelBuilder.process("nightly").start("start").end("end"));

      // then
      assertEquals(List.of(), timers(fixture));
    }
  }

  @Test
  void shouldCountOneRepetitionOfACycleThatInterrupts() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      fixture.engine.deploy(
          ModelBuilder.process("order")
              .start("start")
              .task("work")
              .interruptedBy("late", Events.every("R5/PT1H"))
              .end("end"));

      // when
      fixture.engine.create("order");

      // then
      assertEquals(List.of("order BOUNDARY_EVENT 1h x1"), timers(fixture));
    }
  }

  @Test
  @Tag("slow")
  void shouldStayTrueInAModificationAndAMigration() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      EngineFixture engine = fixture.engine;
      engine.deploy(order("old"));
      long target = engine.deploy(order("new")).key();
      long instance = engine.create("old");
      engine.pass(Duration.ofHours(1));

      // when the boundary event and the handler have no mapping
      engine.process(
          new ModifyProcessInstance(
              instance, List.of(new Activation("old-pause", -1, List.of())), List.of()));
      engine.process(
          new MigrateProcessInstance(
              instance,
              target,
              List.of(new Mapping("work", "work"), new Mapping("old-pause", "new-pause"))));

      // then
      assertEquals(
          List.of(
              "new BOUNDARY_EVENT 3h x3", "new CATCH_EVENT 2h x1", "new EVENT_SUB_PROCESS 4h x1"),
          timers(fixture));
      assertEquals(
          1, fixture.all(Entity.TIMER, TimerFields.ELEMENT_ID.equalTo("new-pause")).size());

      // and when
      engine.process(
          new ModifyProcessInstance(instance, List.of(), List.of(engine.element("work").key())));

      // then
      assertEquals(
          List.of("new CATCH_EVENT 2h x1", "new EVENT_SUB_PROCESS 4h x1"), timers(fixture));
    }
  }

  @Test
  void shouldShowAPausedStartTimerWithItsNewDueDate() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      fixture.engine.deploy(nightly());
      long key = fixture.engine.state().startTimers().all().getFirst().key();

      // when
      fixture.engine.process(new PauseStartTimers("nightly", EngineFixture.TENANT, false));
      fixture.engine.process(new RescheduleTimer(key, TimerChange.by(3_600_000)));

      // then
      assertEquals(List.of("nightly START_EVENT 25h x-1"), timers(fixture));
      assertEquals(1, fixture.all(Entity.TIMER, TimerFields.IS_SUSPENDED.equalTo(true)).size());
      fixture.engine.process(new ResumeStartTimers("nightly", EngineFixture.TENANT, false));
      assertEquals(1, fixture.all(Entity.TIMER, TimerFields.IS_SUSPENDED.equalTo(false)).size());
    }
  }

  @Test
  void shouldMarkTheTimersOfSuspendedInstances() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      fixture.engine.deploy(order("order"));
      fixture.engine.deploy(nightly());
      long instance = fixture.engine.create("order");

      // when
      fixture.engine.process(new SuspensionCommand.SuspendProcessInstance(instance));

      // then
      assertEquals(3, fixture.all(Entity.TIMER, TimerFields.IS_SUSPENDED.equalTo(true)).size());
      assertEquals(1, fixture.all(Entity.TIMER, TimerFields.IS_SUSPENDED.equalTo(false)).size());
    }
  }
}
