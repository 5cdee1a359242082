package io.skep.domain.engine.process.element.event;

import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Each;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Repairs;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.FakeExpression;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Boundary events of a scope that waits for a listener of what an event has terminated in it.
class EventsWhileClearingTest {
  private final EngineFixture partition = new EngineFixture();
  private final Repairs repairs = new Repairs(partition);

  enum Trigger {
    TIMER,
    MESSAGE,
    SIGNAL,
    CONDITION
  }

  private static EventDefinition definition(Trigger trigger) {
    return switch (trigger) {
      case TIMER -> Events.after("PT1H");
      case MESSAGE -> Events.message("stop", "id");
      case SIGNAL -> Events.signal("stop");
      case CONDITION -> Events.condition("stop", _ -> true);
    };
  }

  private void fire(Trigger trigger) {
    switch (trigger) {
      case TIMER -> partition.pass(Duration.ofHours(1));
      case MESSAGE -> partition.publish("stop", "7", "{}");
      case SIGNAL -> partition.broadcast("stop", "{}");
      case CONDITION -> partition.setVariables(partition.element("order").key(), "{\"stop\":1}");
    }
  }

  private static ModelBuilder check() {
    var model = ModelBuilder.process("order").start("start").subProcess("check");
    model.handler("withdraw", Events.signal("withdrawn"), true).task("tidy").endHandler();
    return model.start("check-start");
  }

  private void withdraw(ModelBuilder model) {
    partition.deploy(model);
    partition.create("order", "{\"id\":7}");
    partition.broadcast("withdrawn", "{}");
  }

  @ParameterizedTest
  @EnumSource
  void shouldInterruptTheScope(Trigger trigger) {
    // given
    var model = Repairs.slowTask(check(), "review").endSubProcess();
    withdraw(model.interruptedBy("edge", definition(trigger)).task("escalate"));

    // when
    fire(trigger);
    partition.restart();
    partition.work("tell");

    // then
    assertEquals(List.of("escalate"), repairs.jobs());
  }

  @ParameterizedTest
  @EnumSource
  void shouldAccompanyTheScope(Trigger trigger) {
    // given
    partition.deploy(
        ModelBuilder.process("heard")
            .processHeardBy(JobKind.CANCEL_LISTENER, "tell")
            .start("heard-start")
            .task("ask"));
    var model = check().call("review", "heard").endSubProcess();
    withdraw(model.accompaniedBy("edge", definition(trigger)).task("remind"));

    // when
    fire(trigger);
    partition.work("tell");

    // then
    assertEquals(List.of("remind", "tidy"), repairs.jobs());
  }

  @ParameterizedTest
  @CsvSource({"4, 3", "3, 0"})
  void shouldKeepACycleGoingFromTheFourthLogicOn(int logic, int reminders) {
    // given
    partition.follow(logic);
    var model = Repairs.slowTask(check(), "review").endSubProcess();
    withdraw(model.accompaniedBy("edge", Events.every("R/PT1H")).task("remind"));

    // when
    partition.pass(Duration.ofHours(2));
    partition.work("tell");
    partition.pass(Duration.ofHours(1));

    // then
    assertEquals(reminders, partition.elements("remind").size());
  }

  @Test
  void shouldInterruptALoopWhoseConditionHasHeld() {
    // given
    var each = Each.times(2).until(FakeExpression.of("true", _ -> true));
    var model = Repairs.slowTask(ModelBuilder.process("order").start("start").each(each), "review");
    model.task("ship").at("review");
    partition.deploy(model.interruptedBy("edge", Events.after("PT1H")).task("escalate"));
    partition.create("order");
    long task = partition.elements("review").getLast().part(PartKind.USER_TASK);
    partition.process(new CompleteUserTask(task, json("{}"), ""));

    // when
    partition.pass(Duration.ofHours(1));
    partition.work("tell");

    // then
    assertEquals(List.of("escalate"), repairs.jobs());
  }
}
