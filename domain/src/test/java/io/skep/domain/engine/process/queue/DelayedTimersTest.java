package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.TurnCause;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Durations and cycles count as they would without a pause, unless that would end late work.
class DelayedTimersTest {
  private final EngineFixture partition = new EngineFixture();

  private static ModelBuilder afterATimer() {
    return ModelBuilder.process("order").start("start").waitFor("first", Events.after("PT4S"));
  }

  private void startAndPause(ModelBuilder model) {
    partition.deploy(model);
    partition.create("order", "{\"id\":\"a\"}");
    setPaused(true);
  }

  private void setPaused(boolean isPaused) {
    partition.process(new SetProcessPaused(new ProcessName(TENANT, "order"), isPaused));
    partition.settle();
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) partition.pass(Duration.ofSeconds(1));
  }

  private static ModelBuilder race(ModelBuilder model) {
    return model
        .firstOf("race")
        .waitFor("answer", Events.message("answer", "id"))
        .task("answered")
        .at("race")
        .waitFor("timeout", Events.after("PT2S"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepAMessageBehindTwoTimers(boolean isDeadline) {
    // given
    ModelBuilder model =
        isDeadline ? race(afterATimer()) : afterATimer().waitFor("second", Events.after("PT2S"));
    startAndPause(model.waitFor("reply", Events.message("reply", "id")).task("next"));

    // when
    pass(11);
    partition.publish("reply", "a", "{}", Duration.ZERO);
    pass(3);
    setPaused(false);

    // then
    assertEquals(1, partition.elements("next").size());
  }

  @Test
  void shouldEndAWaitThatBeganDuringThePauseOnTime() {
    startAndPause(afterATimer().waitFor("second", Events.after("PT10S")).task("next"));

    pass(12);
    setPaused(false);
    pass(2);

    assertEquals(1, partition.elements("next").size());
  }

  @Test
  void shouldGiveALateRequestItsWholeDeadline() {
    startAndPause(race(afterATimer().parallel("fork").task("ask").at("fork")).task("remind"));

    pass(20);
    setPaused(false);
    pass(1);

    assertEquals(1, partition.elements("race").size());
    pass(1);
    assertEquals(1, partition.elements("remind").size());
  }

  /// Begins a scope of this kind after the first timer, with a deadline of two seconds.
  private void pauseBefore(String kind, Consumer<ModelBuilder> content) {
    pauseBefore(kind, "PT2S", content);
  }

  private void pauseBefore(String kind, String deadline, Consumer<ModelBuilder> content) {
    ModelBuilder model = afterATimer();
    switch (kind) {
      case "task" -> content.accept(model);
      case "sub-process" -> {
        content.accept(model.subProcess("scope").start("in"));
        model.endSubProcess();
      }
      case "loop" -> content.accept(model.each(Each.times(1)));
      default -> {
        ModelBuilder child = ModelBuilder.process("child").start("in");
        content.accept(child);
        partition.deploy(child);
        model.call("scope", "child");
      }
    }
    startAndPause(model.interruptedBy("late", Events.after(deadline)).task("remind"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"task", "sub-process", "call", "loop"})
  void shouldKeepADeadlineThatPassesAfterThePause(String kind) {
    // given
    pauseBefore(kind, "PT10S", model -> model.receive("reply", Events.message("reply", "id")));

    // when
    pass(10);
    setPaused(false);
    pass(3);

    // then
    assertEquals(0, partition.elements("remind").size());
    pass(1);
    assertEquals(1, partition.elements("remind").size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"task", "sub-process", "call", "loop"})
  void shouldGiveWorkItsWholeDeadlineAfterAShortPause(String kind) {
    // given
    pauseBefore(kind, "PT10S", model -> model.task("work"));

    // when
    pass(10);
    setPaused(false);
    pass(9);

    // then
    assertEquals(0, partition.elements("remind").size());
    pass(1);
    assertEquals(1, partition.elements("remind").size());
  }

  @Test
  void shouldKeepTheDeadlineOfAGatewayThatPassesAfterThePause() {
    startAndPause(race(afterATimer()).task("remind"));

    pass(5);
    setPaused(false);
    pass(1);

    assertEquals(1, partition.elements("remind").size());
  }

  @ParameterizedTest
  @CsvSource({"6, 1", "17, 3"})
  void shouldCountTheCycleOfAWaitFromItsCause(int seconds, int fees) {
    // given
    startAndPause(
        afterATimer()
            .receive("reply", Events.message("reply", "id"))
            .accompaniedBy("again", Events.every("R/PT4S"))
            .task("fee"));

    // when
    pass(seconds);
    setPaused(false);
    pass(2);

    // then
    assertEquals(fees, partition.elements("fee").size());
  }

  @ParameterizedTest
  @CsvSource({"sub-process, 5, 0", "sub-process, 7, 1", "call, 5, 0", "call, 7, 1", "loop, 7, 1"})
  void shouldLetALateReplyLoseInAScopeThatOnlyWaits(String kind, int replyAt, int reminders) {
    // given
    pauseBefore(kind, model -> model.receive("reply", Events.message("reply", "id")));

    // when
    pass(replyAt);
    partition.publish("reply", "a", "{}", Duration.ZERO);
    pass(10);
    setPaused(false);

    // then
    assertEquals(reminders, partition.elements("remind").size());
    assertEquals(0, partition.elements("reply").size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"sub-process", "call", "loop"})
  void shouldGiveAScopeWithWorkItsWholeDeadline(String kind) {
    // given: a later cause is queued
    pauseBefore(kind, model -> model.task("work"));
    pass(20);
    partition.setVariables(partition.element("order").key(), "{\"a\":1}");

    // when
    setPaused(false);
    pass(1);

    // then
    assertEquals(1, partition.activate("work", 5).size());
    assertEquals(0, partition.elements("remind").size());
    pass(1);
    assertEquals(1, partition.elements("remind").size());
  }

  @ParameterizedTest
  @CsvSource({"R3/PT4S, 17, 3", "R/PT4S, 17, 4", "R/PT1S, 100, 100", "R/PT1S, 101, 1"})
  void shouldFireACycleForEachOfAFewMissedDates(String cycle, int seconds, int fees) {
    // given
    startAndPause(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .accompaniedBy("again", Events.every(cycle))
            .task("fee"));

    // when
    pass(seconds);
    setPaused(false);

    // then
    assertEquals(fees, partition.elements("fee").size());
  }

  @Test
  void shouldRecordThatAnOperatorHasFiredAQueuedTimer() {
    // given
    startAndPause(
        ModelBuilder.process("order")
            .start("start")
            .parallel("fork")
            .waitFor("first", Events.after("PT4S"))
            .at("fork")
            .waitFor("second", Events.after("PT1H")));
    pass(5);
    long second = partition.element("second").part(PartKind.TIMER);
    var fired = new ArrayList<Long>();
    partition.onStep(
        step -> {
          for (TurnCause cause : step.causes())
            if (cause instanceof TurnCause.TimerFired(_, long key)) fired.add(key);
        });

    // when
    partition.process(new FireTimer(second));
    assertEquals(List.of(), fired);
    setPaused(false);

    // then
    assertEquals(List.of(second), fired);
  }

  @Test
  void shouldKeepAMessageThatExpiresWhileSafeModeStopsATimer() {
    // given
    partition.deploy(afterATimer().waitFor("reply", Events.message("reply", "id")).task("next"));
    partition.create("order", "{\"id\":\"a\"}");
    partition.publish("reply", "a", "{}", Duration.ofSeconds(5));

    // when
    partition.process(new QueueCommand.EnterSafeMode(Long.MAX_VALUE));
    pass(10);
    partition.process(new QueueCommand.EndSafeMode());
    pass(1);
    partition.settle();

    // then
    assertEquals(1, partition.elements("next").size());
  }
}
