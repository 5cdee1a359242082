package io.skep.domain.engine.process.message;

import static io.skep.domain.engine.Events.after;
import static io.skep.domain.engine.Events.every;
import static io.skep.domain.engine.Events.message;
import static io.skep.domain.engine.Events.on;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Engine;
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
    return model(shape, after("PT1M"));
  }

  private static ModelBuilder model(String shape, TimerDefinition timer) {
    ModelBuilder start = ModelBuilder.process("order").start("start");
    return switch (shape) {
      case "task" -> events(start.task("ship"), "ship", timer);
      case "listener" ->
          events(start.task("ship").heardBy(JobKind.START_LISTENER, "audit"), "ship", timer);
      case "call" -> events(start.call("call", "child"), "call", timer);
      case "subProcess" ->
          events(start.subProcess("sub").start("in").task("ship").endSubProcess(), "sub", timer);
      default ->
          start
              .subProcess("sub")
              .start("in")
              .task("ship")
              .interruptedBy("withdrawn", message("withdrawn", "id"))
              .endSubProcess()
              .interruptedBy("overdue", timer)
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

  @ParameterizedTest
  @CsvSource({
    "task,       date,  60,  600,  60",
    "task,       cycle, 60,  600,  60",
    "subProcess, date,  60,  600,  60",
    "around,     cycle, 60,  600,  60",
    "call,       date,  60,  600,  60",
    "task,       date,  60,  50,   60",
    "task,       date,  900, 3600, 300",
    "task,       date,  900, 100,  800"
  })
  void shouldLeaveTimeForTheJobBeforeADate(
      String shape, String kind, int dueSeconds, int outageSeconds, int leftSeconds) {
    // given
    partitions.deploy(ModelBuilder.process("child").start("begin").task("ship"));
    create(
        model(shape, kind.equals("date") ? date(dueSeconds) : every("R1/PT" + dueSeconds + "S")));
    pass(outageSeconds);

    // when
    partitions.settle();
    here.restart();

    // then
    pass(leftSeconds - 1);
    assertEquals(1, here.activate("ship", 1).size());
    pass(1);
    assertEquals(List.of("escalate"), activeTasks());
  }

  @Test
  void shouldLetTheJobWinInTheGracePeriod() {
    create(model("task", date(60)));
    pass(600);
    partitions.settle();

    here.work("ship");

    pass(600);
    assertEquals(List.of(), activeTasks());
  }

  @ParameterizedTest
  @CsvSource({"30, false, refund", "90, false, escalate", "90, true, escalate"})
  void shouldOrderAMessageByTheDate(int atSeconds, boolean isAfterRelease, String expected) {
    // given
    create(model("task", date(60)));
    pass(atSeconds);
    if (isAfterRelease) partitions.settle();

    // when
    withdraw();
    if (!isAfterRelease) pass(600);
    partitions.settle();

    // then
    assertEquals(List.of(expected), activeTasks());
  }

  @Test
  void shouldFireADateBeforeALaterTimerOfTheSameTask() {
    create(model("task", date(200)).at("ship").interruptedBy("idle", after("PT100S")).end("gone"));
    pass(600);
    partitions.settle();
    assertEquals(List.of("ship"), activeTasks());

    pass(100);

    assertEquals(List.of("escalate"), activeTasks());
  }

  @Test
  void shouldKeepTheTimesOfACycle() {
    create(
        model("task", date(86_400))
            .at("ship")
            .accompaniedBy("nag", every("R/PT1M"))
            .task("remind"));
    pass(610);
    partitions.settle();
    assertEquals(0, here.elements("remind").size());

    pass(60);
    assertEquals(1, here.elements("remind").size());
    pass(49);
    assertEquals(1, here.elements("remind").size());
    pass(1);
    assertEquals(2, here.elements("remind").size());
  }

  @Test
  void shouldFireADateAtOnceUnderTheRulesOfRelease05() {
    for (int id = 1; id <= 2; id++) partitions.get(id).follow(17);
    create(model("task", date(60)));
    for (int id = 1; id <= 2; id++) partitions.get(id).follow(Engine.LOGIC_VERSION);
    pass(600);

    partitions.settle();

    assertEquals(List.of("escalate"), activeTasks());
  }

  private static TimerDefinition date(int seconds) {
    return on(Instant.ofEpochMilli(EngineFixture.START_MS + seconds * 1_000L).toString());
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
    withdraw();

    partitions.settle();

    assertEquals(List.of("refund"), activeTasks());
  }

  private void withdraw() {
    partitions
        .get(2)
        .publish("withdrawn", partitions.correlationKeyOf(2), "{}", Duration.ofDays(1));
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
