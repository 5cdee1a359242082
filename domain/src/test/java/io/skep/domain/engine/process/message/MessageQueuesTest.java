package io.skep.domain.engine.process.message;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.engine.process.message.MessageModels.accompanied;
import static java.time.Duration.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.envelope.IdempotentCommand;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.process.instance.SuspensionCommand.ResumeProcessInstance;
import io.skep.domain.engine.process.instance.SuspensionCommand.SuspendProcessInstance;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Messages for a non-interrupting event. The instances are on partition 1 of three, the
/// correlation key belongs to partition 2, and nothing is delivered until the test says so.
class MessageQueuesTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final Partitions partitions = new Partitions(3);
  private final EngineFixture here = partitions.get(1);
  private final EngineFixture there = partitions.get(2);
  private final String key = partitions.correlationKeyOf(2);

  /// The variables of the messages that each instance has received.
  private final Map<Long, List<String>> received = new HashMap<>();

  @BeforeEach
  void deploy() {
    partitions.deploy(accompanied());
    here.onStep(step -> step.events().forEach(this::note));
  }

  private void note(Event event) {
    if (event instanceof ProcessSubscriptionEvent.MessageCorrelated message)
      received
          .computeIfAbsent(message.place().processInstanceKey(), _ -> new ArrayList<>())
          .add(new String(message.variables().text(), StandardCharsets.UTF_8));
  }

  private long create() {
    long instance = here.create("order", "{\"id\":\"%s\"}".formatted(key));
    partitions.settle();
    return instance;
  }

  private static String numbered(int number) {
    return "{\"n\":%d}".formatted(number);
  }

  private Answer publish(int number, Duration timeToLive) {
    return there.publish("asked", key, numbered(number), timeToLive);
  }

  private Answer correlate(int number) {
    return there
        .process(new CorrelateAtOnce("asked", key, json(numbered(number)), TENANT))
        .answer();
  }

  private List<Answer> replies() {
    return there.replies().stream().map(Outcome.Reply::answer).toList();
  }

  private void assertReceived(long instance, int... numbers) {
    partitions.settle();
    assertEquals(
        IntStream.of(numbers).mapToObj(MessageQueuesTest::numbered).toList(),
        received.getOrDefault(instance, List.of()));
  }

  private void finish(long... instances) {
    for (long instance : instances) here.cancel(instance);
    partitions.settle();
    there.pass(HOUR);
    partitions.assertNothingLeft();
  }

  @Test
  void shouldDeliverEachMessageOnceAndInOrder() {
    // given
    long instance = create();

    // when
    for (int i = 0; i < 6; i++) publish(i, i % 2 == 0 ? ZERO : HOUR);
    there.restart();

    // then
    assertReceived(instance, 0, 1, 2, 3, 4, 5);
    finish(instance);
  }

  @Test
  void shouldDropMessagesUnderLogicVersion10() {
    // given
    there.follow(10);
    long instance = create();

    // when
    publish(0, ZERO);
    publish(1, ZERO);

    // then
    assertRejected(Reason.NOT_FOUND, correlate(2));
    assertReceived(instance, 0);
  }

  @Test
  void shouldAnswerEachCorrelationWhenItsMessageIsTaken() {
    // given
    long instance = create();

    // when
    for (int i = 0; i < 3; i++) correlate(i);
    there.restart();

    // then
    assertEquals(List.of(), replies());
    assertReceived(instance, 0, 1, 2);
    assertEquals(3, there.replies().stream().map(Outcome.Reply::request).distinct().count());
    for (Answer answer : replies())
      assertEquals(
          instance, assertInstanceOf(Answer.MessageTaken.class, answer).processInstanceKey());
    finish(instance);
  }

  @Test
  void shouldDeliverMessagesThatExpireWhileTheyWait() {
    // given
    for (int i = 0; i < 3; i++) publish(i, Duration.ofSeconds(1));
    long instance = here.create("order", "{\"id\":\"%s\"}".formatted(key));
    partitions.deliver(1, 2, 10);

    // when
    publish(3, Duration.ofSeconds(1));
    there.pass(Duration.ofMinutes(1));

    // then
    assertReceived(instance, 0, 1, 2, 3);
    finish(instance);
  }

  @Test
  void shouldQueueForTheOldestSubscriptionEvenIfAnotherIsFree() {
    // given
    long first = create();
    long second = create();

    // when
    publish(0, ZERO);
    publish(1, HOUR);

    // then
    assertReceived(first, 0, 1);
    assertReceived(second);
    finish(first, second);
  }

  @Test
  void shouldPassTheQueueOnWhenTheSubscriptionCloses() {
    // given
    long first = create();
    long second = create();
    for (int i = 0; i < 3; i++) publish(i, ZERO);

    // when
    here.cancel(first);

    // then
    assertReceived(second, 0, 1, 2);
    finish(second);
  }

  @Test
  void shouldPassTheQueueOnWhenItsFirstMessageEndsTheInstance() {
    // given
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("work")
            .accompaniedBy("asked", Events.message("asked", "id"))
            .terminate("stop")
            .at("work")
            .end("end"));
    long first = create();
    long second = create();

    // when
    for (int i = 0; i < 3; i++) publish(i, ZERO);

    // then
    assertReceived(first, 0);
    assertReceived(second, 1);
    finish();
  }

  @Test
  void shouldGiveALaterSubscriptionOnlyTheMessagesThatAreBuffered() {
    // given
    long first = create();
    publish(0, ZERO);
    publish(1, HOUR);
    publish(2, ZERO);
    correlate(3);

    // when: the new subscription opens before the old one has refused its message
    here.cancel(first);
    long second = create();

    // then
    assertReceived(second, 1);
    assertEquals(1, replies().size());
    assertRejected(Reason.NOT_FOUND, replies().getFirst());
    finish(second);
  }

  @Test
  void shouldNotStartAnInstanceWithAQueuedMessage() {
    // given
    partitions.deploy(
        ModelBuilder.process("order")
            .startOnMessage("again", "asked")
            .end("again-end")
            .start("start")
            .task("work")
            .accompaniedBy("asked", Events.message("asked", "id"))
            .end("answered")
            .at("work")
            .end("end"));
    long instance = create();
    var started = new ArrayList<Event>();
    there.onStep(
        step ->
            step.events().stream()
                .filter(MessageEvent.InstanceStarted.class::isInstance)
                .forEach(started::add));

    // when
    for (int i = 0; i < 3; i++) publish(i, ZERO);
    here.cancel(instance);
    partitions.settle();

    // then
    assertEquals(List.of(), started);
    finish();
  }

  @Test
  void shouldReturnQueuedMessagesToTheBufferDuringASuspension() {
    // given
    long instance = create();
    for (int i = 0; i < 3; i++) publish(i, HOUR);

    // when
    here.process(new SuspendProcessInstance(instance));
    assertReceived(instance);
    here.process(new ResumeProcessInstance(instance));

    // then
    assertReceived(instance, 0, 1, 2);
    finish(instance);
  }

  @Test
  @Tag("slow")
  void shouldRejectOrBufferAMessageWhenTheQueueHasTooManyMessages() {
    // given
    long instance = create();
    for (int i = 0; i <= MessageQueues.MAX_MESSAGES; i++)
      assertInstanceOf(Answer.Done.class, publish(i, ZERO));

    // then
    assertRejected(Reason.INVALID_STATE, publish(-1, ZERO));
    assertRejected(Reason.INVALID_STATE, correlate(-1));
    assertInstanceOf(Answer.Done.class, publish(-2, HOUR));

    // when
    here.cancel(instance);
    long next = create();

    // then
    assertReceived(next, -2);
    finish(next);
  }

  @Test
  @Tag("slow")
  void shouldRunARepeatWithAnIdempotencyKeyOnceTheQueueHasRoom() {
    // given
    long instance = create();
    String large = "{\"text\":\"%s\"}".formatted("x".repeat(MessageQueues.MAX_BYTES / 2));
    for (int i = 0; i < 3; i++) there.publish("asked", key, large, ZERO);
    var keyed =
        new IdempotentCommand(
            new MessageCommand.PublishMessage("asked", key, 0, "", json(numbered(1)), TENANT),
            new KeyedRequest(1, 2, 3, HOUR.toMillis(), false));
    assertRejected(Reason.INVALID_STATE, there.process(keyed).answer());

    // when
    partitions.settle();
    there.process(keyed);
    there.process(keyed);
    partitions.settle();

    // then
    assertEquals(4, received.getOrDefault(instance, List.of()).size());
  }

  @Test
  @Tag("slow")
  void shouldKeepTheOrderWhenTheQueueHasTooManyBytes() {
    // given
    long instance = create();
    String large = "{\"text\":\"%s\"}".formatted("x".repeat(MessageQueues.MAX_BYTES / 2));
    publish(0, ZERO);
    there.publish("asked", key, large, ZERO);
    there.publish("asked", key, large, ZERO);

    // when
    assertRejected(Reason.INVALID_STATE, publish(-1, ZERO));
    publish(1, HOUR);
    partitions.deliver(2, 1, 1);
    partitions.deliver(1, 2, 1);
    partitions.deliver(2, 1, 1);
    partitions.deliver(1, 2, 1);
    publish(2, ZERO);
    partitions.settle();

    // then
    assertEquals(
        List.of(numbered(0), "large", "large", numbered(1), numbered(2)),
        received.getOrDefault(instance, List.of()).stream()
            .map(variables -> variables.equals(large) ? "large" : variables)
            .toList());
    finish(instance);
  }
}
