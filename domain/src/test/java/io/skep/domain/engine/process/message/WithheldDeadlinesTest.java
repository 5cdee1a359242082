package io.skep.domain.engine.process.message;

import static io.skep.domain.engine.Events.after;
import static io.skep.domain.engine.Events.message;
import static io.skep.domain.engine.Events.on;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The instance is on partition 1, and its correlation key on partition 2, which is unreachable
/// until the partitions settle.
class WithheldDeadlinesTest {
  private final Partitions partitions = new Partitions(2);
  private final EngineFixture here = partitions.get(1);

  @ParameterizedTest
  @CsvSource({
    "task, 50",
    "task, 600",
    "subProcess, 600",
    "around, 600",
    "call, 600",
    "listener, 600"
  })
  void shouldCountADurationFromTheReleaseOfTheJob(String shape, int outageSeconds) {
    // given
    partitions.deploy(ModelBuilder.process("child").start("begin").task("ship"));
    create(model(shape));
    if (shape.equals("listener")) {
      pass(30);
      here.work("audit");
    }
    pass(outageSeconds);
    here.restart();

    // when
    partitions.settle();

    // then
    pass(59);
    assertEquals(1, here.activate("ship", 1).size());
    pass(1);
    assertEquals(List.of("escalate"), activeTasks());
  }

  private static ModelBuilder model(String shape) {
    ModelBuilder start = ModelBuilder.process("order").start("start");
    TimerDefinition minute = after("PT1M");
    return switch (shape) {
      case "task" -> events(start.task("ship"), "ship", minute);
      case "listener" ->
          events(start.task("ship").heardBy(JobKind.START_LISTENER, "audit"), "ship", minute);
      case "call" -> events(start.call("call", "child"), "call", minute);
      case "subProcess" ->
          events(start.subProcess("sub").start("in").task("ship").endSubProcess(), "sub", minute);
      default ->
          start
              .subProcess("sub")
              .start("in")
              .task("ship")
              .interruptedBy("withdrawn", message("withdrawn", "id"))
              .endSubProcess()
              .interruptedBy("overdue", minute)
              .task("escalate");
    };
  }

  private static ModelBuilder events(ModelBuilder model, String activity, TimerDefinition timer) {
    return model
        .interruptedBy("withdrawn", message("withdrawn", "id"))
        .task("refund")
        .at(activity)
        .interruptedBy("overdue", timer)
        .task("escalate");
  }

  @Test
  void shouldLetTheTimerWinInALogOfLogicVersion16() {
    here.follow(16);
    create(model("task"));
    pass(600);

    partitions.settle();

    assertEquals(List.of("escalate"), activeTasks());
  }

  @Test
  void shouldKeepADate() {
    TimerDefinition date = on(Instant.ofEpochMilli(EngineFixture.START_MS + 60_000).toString());
    create(events(ModelBuilder.process("order").start("start").task("ship"), "ship", date));
    pass(600);

    partitions.settle();

    assertEquals(List.of("escalate"), activeTasks());
  }

  @Test
  void shouldKeepTheDateThatAnOperatorSetsMeanwhile() {
    create(model("task"));
    pass(30);
    here.process(new RescheduleTimer(timerKey(), TimerChange.to(EngineFixture.START_MS + 90_000)));

    partitions.settle();

    pass(60);
    assertEquals(List.of("escalate"), activeTasks());
  }

  @Test
  void shouldKeepTheTimerAfterAnOrdinaryRoundTrip() {
    create(model("task"));
    long timer = timerKey();
    pass(1);

    partitions.settle();

    assertEquals(timer, timerKey());
  }

  @Test
  void shouldTakeAMessageThatWasPublishedDuringTheOutage() {
    create(model("task"));
    pass(600);
    partitions
        .get(2)
        .publish("withdrawn", partitions.correlationKeyOf(2), "{}", Duration.ofDays(1));

    partitions.settle();

    assertEquals(List.of("refund"), activeTasks());
  }

  private long timerKey() {
    return here.element("ship").part(PartKind.TIMER);
  }

  private void create(ModelBuilder model) {
    partitions.deploy(model);
    here.create("order", "{\"id\":\"%s\"}".formatted(partitions.correlationKeyOf(2)));
  }

  private void pass(int seconds) {
    for (int id = 1; id <= 2; id++) partitions.get(id).pass(Duration.ofSeconds(seconds));
  }

  private List<String> activeTasks() {
    return Stream.of("ship", "refund", "escalate")
        .filter(task -> !here.elements(task).isEmpty())
        .toList();
  }
}
