package io.skep.domain.engine.process.message;

import static io.skep.domain.engine.Events.after;
import static io.skep.domain.engine.Events.message;
import static io.skep.domain.engine.Events.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.process.element.ElementEvent.CatchUpStarted;
import io.skep.domain.engine.process.element.PartKind;
import io.skep.domain.engine.process.element.event.definition.TimerDefinition;
import io.skep.domain.engine.process.element.task.Assignment;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.message.ProcessSubscriptionEvent.MessageCorrelated;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The instance is on partition 1. Rows with logic version 10 pin what older logs replay to.
class CatchUpsTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final Partitions partitions = new Partitions(3);
  private final EngineFixture here = partitions.get(1);
  private final List<Event> events = new ArrayList<>();
  private String id;
  private String other;
  private long instance;

  @BeforeEach
  void watch() {
    here.onStep(step -> events.addAll(step.events()));
  }

  @ParameterizedTest
  @CsvSource({"11, 1, thank", "11, 2, thank", "10, 2, remind"})
  void shouldTakeAMessageFromBeforeTheDeadlineOnResume(int logic, int partition, String job) {
    given(invoice(after("PT1H")), logic, partition, partition);
    createAndSuspend();
    publish("paid", id);
    pass(90);

    resume();
    pass(0);
    partitions.settle();

    assertEquals(List.of(job), activeTasks("thank", "remind"));
  }

  @ParameterizedTest
  @CsvSource({"11, 1, remind", "11, 2, remind", "10, 1, thank"})
  void shouldFireATimerFromBeforeTheMessageOnResume(int logic, int partition, String job) {
    given(invoice(after("PT1H")), logic, partition, partition);
    createAndSuspend();
    pass(90);
    publish("paid", id);

    resume();
    partitions.settle();
    pass(0);

    assertEquals(List.of(job), activeTasks("thank", "remind"));
  }

  @Test
  void shouldKnowWhenAMessageThatNeverExpiresWasPublished() {
    given(invoice(after("PT1H")), 11, 2, 2);
    createAndSuspend();
    pass(90);
    partitions.publish("paid", id, "{}", Duration.ofMillis(Long.MAX_VALUE));

    resume();
    partitions.settle();

    assertEquals(List.of("remind"), activeTasks("thank", "remind"));
  }

  @ParameterizedTest
  @CsvSource({"11, 1, thank", "11, 2, thank", "10, 2, remind"})
  void shouldTakeABufferedMessageBeforeALaterDateInThePast(int logic, int partition, String job) {
    given(invoice(onMinute(30)), logic, partition, partition);
    publish("paid", id);
    pass(60);

    create();
    pass(0);
    partitions.settle();

    assertEquals(List.of(job), activeTasks("thank", "remind"));
  }

  @ParameterizedTest
  @CsvSource({
    "11, 1, 1, 1234",
    "11, 1, 2, 1234",
    "11, 2, 2, 1234",
    "11, 3, 2, 1234",
    "10, 1, 1, 2413"
  })
  void shouldTakeTheMessagesOfAGatewayInTheirOrder(int logic, int ofA, int ofB, String order) {
    given(loop(), logic, ofA, ofB);
    for (int n = 1; n <= 4; n++) {
      partitions.publish(n % 2 == 1 ? "a" : "b", n % 2 == 1 ? id : other, "{\"n\":" + n + "}", DAY);
      pass(1);
    }

    create();
    partitions.settle();

    assertEquals(order, taken());
  }

  @ParameterizedTest
  @CsvSource({"11, 0", "10, 1"})
  void shouldNotActivateTheJobOfATaskThatABufferedMessageInterrupts(int logic, int activated) {
    given(MessageModels.interrupted(), logic, 2, 2);
    createAndSuspend();
    publish("cancelled", id);

    resume();

    assertEquals(activated, here.activate("work", 1).size());
    partitions.settle();
    assertFalse(here.isRunning(instance));
  }

  @Test
  void shouldDeferACompletionUntilThePartitionHasReported() {
    given(MessageModels.interrupted(), 11, 2, 2);
    create();
    partitions.settle();
    ActivatedJob job = here.activate("work");
    here.process(new SuspendProcessInstance(instance));
    resume();

    assertEquals(new Answer.Redirected(1), here.complete(job, "{}"));
    here.restart();
    partitions.settle();

    assertInstanceOf(Answer.Done.class, here.complete(job, "{}"));
    partitions.settle();
    partitions.assertNothingLeft();
  }

  @Test
  void shouldDeferTheCompletionOfAUserTask() {
    given(
        order()
            .userTask("approve", new Assignment(null, null, null, null, null, null, null))
            .interruptedBy("cancelled", message("cancelled", "id")),
        11,
        2,
        2);
    create();
    long task = here.element("approve").part(PartKind.USER_TASK);
    var complete = new CompleteUserTask(task, JsonObject.empty(), "");

    assertEquals(new Answer.Redirected(1), here.process(complete).answer());
    partitions.settle();
    here.process(complete);

    assertFalse(here.isRunning(instance));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  void shouldKeepTheOrderWhenItIsSuspendedBetweenTwoPartsOfATurn(int steps) {
    given(
        order()
            .receive("wait", message("a", "id"))
            .accompaniedBy("noted", message("b", "id"))
            .end("end"),
        11,
        1,
        1);
    for (int n = 1; n <= 4; n++)
      partitions.publish(n < 4 ? "b" : "a", id, "{\"n\":" + n + "}", DAY);
    here.limitFollowUps(steps);
    create();
    here.limitFollowUps(500);

    here.process(new SuspendProcessInstance(instance));
    resume();
    partitions.settle();

    assertEquals("1234", taken());
  }

  @Test
  void shouldAnnounceAJobWhenTheCatchUpEnds() {
    given(MessageModels.interrupted(), 11, 2, 2);
    create();
    var announced = new ArrayList<String>();
    here.onStep(step -> announced.addAll(step.availableJobTypes()));

    partitions.settle();

    assertEquals(1, announced.size());
    assertEquals(1, here.activate("work", 1).size());
  }

  @Test
  void shouldDeferACompletionInAnInstanceThatTheResumedOneHasCalled() {
    partitions.deploy(ModelBuilder.process("child").start("begin").task("work"));
    given(
        order()
            .call("call", "child")
            .interruptedBy("cancelled", message("cancelled", "id"))
            .task("refund"),
        11,
        2,
        2);
    createAndSuspend();
    ActivatedJob job = here.activate("work");
    publish("cancelled", id);

    resume();

    assertEquals(new Answer.Redirected(1), here.complete(job, "{}"));
    partitions.settle();
    assertEquals(List.of("refund"), activeTasks("work", "refund"));
  }

  @Test
  void shouldContinueOlderWorkUnlessItWouldOvertakeATimer() {
    given(
        order()
            .parallel("fork")
            .task("free")
            .at("fork")
            .task("urgent")
            .interruptedBy("late", after("PT2M"))
            .task("escalate")
            .at("fork")
            .task("prepare")
            .task("ship")
            .interruptedBy("cancelled", message("cancelled", "id")),
        11,
        2,
        2);
    create();
    here.work("prepare");
    pass(3);

    assertInstanceOf(Answer.Done.class, here.complete(here.activate("free"), "{}"));
    assertEquals(new Answer.Redirected(1), here.complete(here.activate("urgent"), "{}"));
    partitions.settle();
    assertEquals(List.of("escalate", "ship"), activeTasks("urgent", "escalate", "ship"));
  }

  @ParameterizedTest
  @CsvSource({"11, 0", "10, 1"})
  void shouldNotActivateAJobWhoseDeadlineIsInThePast(int logic, int activated) {
    given(order().task("work").interruptedBy("late", onMinute(1)).end("end"), logic, 1, 1);
    pass(5);

    create();

    assertEquals(activated, here.activate("work", 1).size());
  }

  @Test
  void shouldReleaseAJobWhileMessagesKeepComing() {
    given(loop().at("fork").task("work"), 11, 2, 3);
    create();

    for (int n = 1; n <= 3; n++) {
      pass(1);
      publish("a", id);
      for (int to : List.of(2, 3)) partitions.deliver(1, to, 100);
      for (int from : List.of(2, 3)) partitions.deliver(from, 1, 100);
    }

    assertNotNull(here.state().elements().get(instance).catchUp());
    assertEquals(1, here.activate("work", 1).size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldReturnAHeldMessageWhenTheInstanceIsSuspendedOrCanceled(boolean cancels) {
    given(loop(), 11, 2, 3);
    partitions.publish("a", id, "{\"n\":1}", DAY);
    create();
    partitions.deliver(1, 2, 100);
    partitions.deliver(2, 1, 100);
    assertEquals("", taken());

    if (cancels) here.cancel(instance);
    else here.process(new SuspendProcessInstance(instance));
    create();
    partitions.settle();

    assertEquals("1", taken());
  }

  @Test
  void shouldNotCatchUpWithoutACompetingEvent() {
    given(
        order()
            .task("work")
            .interruptedBy("late", after("PT1H"))
            .at("work")
            .waitFor("wait", message("paid", "id")),
        11,
        2,
        2);
    publish("paid", id);

    create();
    here.work("work");
    partitions.settle();

    assertFalse(here.isRunning(instance));
    assertTrue(events.stream().noneMatch(CatchUpStarted.class::isInstance));
  }

  @Test
  void shouldNotCatchUpIfItsOwnPartitionHasNothingBuffered() {
    given(MessageModels.interrupted(), 11, 1, 1);

    create();

    assertNull(here.state().elements().get(instance).catchUp());
    assertTrue(events.stream().noneMatch(CatchUpStarted.class::isInstance));
  }

  /// Items have no time to live in the rows with 0, so only their keys can order them.
  @ParameterizedTest
  @CsvSource({"1, 1, 0", "2, 2, 0", "2, 2, 10", "2, 1, 10", "2, 3, 10"})
  void shouldTakeQueuedMessagesBeforeALaterOneThatInterrupts(
      int ofItems, int ofCheckout, int minutesToLive) {
    given(
        order()
            .task("shop")
            .accompaniedBy("item", message("item", "id"))
            .end("added")
            .at("shop")
            .interruptedBy("checkout", message("checkout", "other"))
            .task("pay"),
        11,
        ofItems,
        ofCheckout);
    create();
    partitions.settle();
    Duration timeToLive = Duration.ofMinutes(minutesToLive);

    for (int i = 0; i < 5; i++)
      partitions.ofCorrelationKey(id).publish("item", id, "{}", timeToLive);
    pass(1);
    partitions.ofCorrelationKey(other).publish("checkout", other, "{}", timeToLive);
    pass(1);
    partitions.ofCorrelationKey(id).publish("item", id, "{}", timeToLive);
    partitions.settle();

    assertEquals(6, events.stream().filter(MessageCorrelated.class::isInstance).count());
    assertEquals(List.of("pay"), activeTasks("shop", "pay"));
  }

  private static ModelBuilder order() {
    return ModelBuilder.process("order").start("start");
  }

  private static ModelBuilder invoice(TimerDefinition deadline) {
    return order()
        .firstOf("gateway")
        .waitFor("paid", message("paid", "id"))
        .task("thank")
        .at("gateway")
        .waitFor("late", deadline)
        .task("remind");
  }

  private static ModelBuilder loop() {
    return order()
        .parallel("fork")
        .exclusive("again")
        .firstOf("gateway")
        .waitFor("a", message("a", "id"))
        .to("again")
        .at("gateway")
        .waitFor("b", message("b", "other"))
        .to("again");
  }

  private static TimerDefinition onMinute(int minute) {
    return on(Instant.ofEpochMilli(EngineFixture.START_MS + minute * 60_000L).toString());
  }

  private void given(ModelBuilder model, int logic, int partitionOfId, int partitionOfOther) {
    partitions.deploy(model);
    for (int partition = 1; partition <= 3; partition++) partitions.get(partition).follow(logic);
    id = partitions.correlationKeyOf(partitionOfId);
    other = partitions.correlationKeyOf(partitionOfOther);
  }

  private void create() {
    instance = here.create("order", "{\"id\":\"%s\",\"other\":\"%s\"}".formatted(id, other));
  }

  private void createAndSuspend() {
    create();
    partitions.settle();
    here.process(new SuspendProcessInstance(instance));
    partitions.settle();
  }

  private void resume() {
    here.process(new ResumeProcessInstance(instance));
  }

  private void publish(String name, String key) {
    partitions.publish(name, key, "{}", DAY);
  }

  private void pass(int minutes) {
    for (int partition = 1; partition <= 3; partition++)
      partitions.get(partition).pass(Duration.ofMinutes(minutes));
  }

  private List<String> activeTasks(String... ids) {
    return Stream.of(ids).filter(task -> !here.elements(task).isEmpty()).toList();
  }

  /// The digits in the variables of the correlated messages.
  private String taken() {
    var digits = new StringBuilder();
    for (Event event : events)
      if (event instanceof MessageCorrelated message)
        digits.append(message.variables().toString().replaceAll("\\D", ""));
    return digits.toString();
  }
}
