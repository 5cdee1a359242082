package io.skep.domain.engine.process.queue;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.setting.SettingCommand.SetProcessPaused;
import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.message.CorrelationCommand.CorrelateAtOnce;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.message.MessageQueues;
import io.skep.domain.engine.process.queue.QueueCommand.HoldProcesses;
import io.skep.domain.problem.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Messages and signals reach an instance that a delay has kept from waiting for them.
class KeptForDelaysTest {
  private static final ProcessName ORDER = new ProcessName(TENANT, "order");

  private final Partitions partitions = new Partitions(3);
  private final EngineFixture home = partitions.get(2);
  private String key;

  /// Deploys and starts a request with its answer, and returns the job that sends the request.
  private ActivatedJob ask(EventDefinition answer, int partitionOfKey) {
    key = partitions.correlationKeyOf(partitionOfKey);
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("ask")
            .pass("log")
            .waitFor("answer", answer)
            .task("next"));
    home.create("order", "{\"id\":\"%s\"}".formatted(key));
    return home.activate("ask");
  }

  private void setPaused(boolean isPaused) {
    partitions.get(1).process(new SetProcessPaused(ORDER, isPaused));
    partitions.settle();
  }

  private void completeWhilePaused(ActivatedJob job) {
    setPaused(true);
    home.complete(job, "{}");
    partitions.settle();
    pass(Duration.ofMillis(1));
  }

  private void pass(Duration span) {
    for (int id = 1; id <= partitions.count(); id++) partitions.get(id).pass(span);
  }

  private Answer correlate() {
    return partitions
        .ofCorrelationKey(key)
        .process(new CorrelateAtOnce("answer", key, json("{}"), TENANT))
        .answer();
  }

  @ParameterizedTest
  @CsvSource({"18, 2, 1000, 0", "19, 2, 1000, 1", "19, 2, 0, 1", "19, 3, 1000, 1", "19, 3, 0, 1"})
  void shouldDeliverAReplyWhoseTimeToLiveEndsDuringAPause(
      int logic, int partitionOfKey, long timeToLiveMs, int delivered) {
    // given
    for (int id = 1; id <= 3; id++) partitions.get(id).follow(logic);
    completeWhilePaused(ask(Events.message("answer", "id"), partitionOfKey));

    // when
    partitions.publish("answer", key, "{}", Duration.ofMillis(timeToLiveMs));
    pass(Duration.ofMinutes(2));
    setPaused(false);

    // then
    assertEquals(delivered, home.elements("next").size());
    pass(Duration.ofMinutes(2));
    assertEquals(0, partitions.ofCorrelationKey(key).state().messages().count());
  }

  @Test
  void shouldDeliverAReplyWhoseTimeToLiveEndsDuringAHold() {
    // given
    key = partitions.correlationKeyOf(3);
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("answer", Events.message("answer", "id"))
            .task("next"));
    home.process(new HoldProcesses(List.of(new Hold(ORDER, 0, 0))));
    home.create("order", "{\"id\":\"%s\"}".formatted(key));
    partitions.settle();
    pass(Duration.ofMillis(1));

    // when
    partitions.publish("answer", key, "{}", Duration.ZERO);
    pass(Duration.ofSeconds(10));
    home.process(new HoldProcesses(List.of()));
    partitions.settle();

    // then
    assertEquals(1, home.elements("next").size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDeliverAReplyFromAnotherBrokerBehindATimerThatSafeModeStops(boolean isSignal) {
    // given
    key = partitions.correlationKeyOf(3);
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .waitFor("first", Events.after("PT4S"))
            .waitFor("answer", isSignal ? Events.signal("answer") : Events.message("answer", "id"))
            .task("next"));
    home.create("order", "{\"id\":\"%s\"}".formatted(key));
    home.process(new QueueCommand.EnterSafeMode(Long.MAX_VALUE));
    partitions.settle();
    pass(Duration.ofSeconds(5));

    // when
    if (isSignal) partitions.get(3).broadcast("answer", "{}");
    else partitions.publish("answer", key, "{}", Duration.ZERO);
    partitions.settle();
    pass(Duration.ofSeconds(5));
    home.process(new QueueCommand.EndSafeMode());
    partitions.settle();
    pass(Duration.ofSeconds(1));
    partitions.settle();

    // then
    assertEquals(1, home.elements("next").size());
    for (int id = 1; id <= 3; id++)
      assertEquals(List.of(), Lags.of(partitions.get(id).state()).all());
  }

  @Test
  void shouldGiveARetainedMessageToNoInstanceThatWouldHaveMissedIt() {
    // given: the message is retained for one instance, and is over before the other is ready
    ActivatedJob other = ask(Events.message("answer", "id"), 3);
    home.create("order", "{\"id\":\"unrelated\"}");
    completeWhilePaused(home.activate("ask"));
    partitions.publish("answer", key, "{}", Duration.ofSeconds(1));
    pass(Duration.ofSeconds(5));

    // when
    home.complete(other, "{}");
    setPaused(false);

    // then
    assertEquals(2, home.elements("answer").size());
  }

  @Test
  void shouldAcceptTheIdOfARetainedMessageAgain() {
    // given
    completeWhilePaused(ask(Events.message("answer", "id"), 3));
    var message = new PublishMessage("answer", key, 1_000, "id", json("{}"), TENANT);
    partitions.get(3).process(message);
    assertRejected(Rejection.Reason.ALREADY_EXISTS, partitions.get(3).process(message).answer());

    // when
    pass(Duration.ofSeconds(2));

    // then
    assertInstanceOf(Answer.Done.class, partitions.get(3).process(message).answer());
  }

  @Test
  void shouldKeepAMessageThatMovesWithItsSlot() {
    // given
    completeWhilePaused(ask(Events.message("answer", "id"), 3));
    partitions.activate();
    partitions.settle();
    for (int i = 0; i < 20; i++) partitions.publish("answer", "key" + i, "{}", Duration.ZERO);

    // when
    partitions.moveSlots(4);
    pass(Duration.ofSeconds(5));

    // then
    int kept =
        IntStream.rangeClosed(1, 4).map(id -> partitions.get(id).state().messages().count()).sum();
    assertEquals(20, kept);
    assertTrue(partitions.get(4).state().messages().count() > 0);
    setPaused(false);
    assertEquals(1, home.elements("next").size());
  }

  @Test
  void shouldAskForACorrelationLaterInsteadOfDenyingItsReceiver() {
    // given
    completeWhilePaused(ask(Events.message("answer", "id"), 3));

    // when
    Answer answer = correlate();

    // then
    assertEquals(ProblemCode.PROCESS_PAUSED, assertInstanceOf(Rejection.class, answer).code());
    setPaused(false);
    correlate();
    partitions.settle();
    assertRejected(Rejection.Reason.NOT_FOUND, correlate());
    assertEquals(1, home.elements("next").size());
  }

  @Test
  void shouldOpenASubscriptionThatDirectlyFollowsTheWorkDuringAPause() {
    // given
    key = partitions.correlationKeyOf(2);
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("ask")
            .waitFor("answer", Events.message("answer", "id"))
            .task("next"));
    home.create("order", "{\"id\":\"%s\"}".formatted(key));
    completeWhilePaused(home.activate("ask"));

    // when
    correlate();

    // then
    assertInstanceOf(Answer.MessageTaken.class, home.replies().getLast().answer());
    assertEquals(0, home.state().jobs().size());
  }

  @Test
  void shouldRefuseAMessageThatAStoppedInstanceCannotQueue() {
    // given
    key = partitions.correlationKeyOf(2);
    partitions.deploy(
        ModelBuilder.process("order")
            .start("start")
            .task("open")
            .accompaniedBy("paid", Events.message("answer", "id"))
            .task("next"));
    home.create("order", "{\"id\":\"%s\"}".formatted(key));
    setPaused(true);
    String large = "{\"text\":\"%s\"}".formatted("x".repeat(MessageQueues.MAX_BYTES / 4));

    // when
    int accepted = 0;
    Answer answer = home.publish("answer", key, large, Duration.ofSeconds(1));
    while (answer instanceof Answer.Done && accepted < 20) {
      accepted++;
      answer = home.publish("answer", key, large, Duration.ofSeconds(1));
    }
    pass(Duration.ofSeconds(3));
    setPaused(false);

    // then
    assertEquals(ProblemCode.MESSAGE_QUEUE_FULL, assertInstanceOf(Rejection.class, answer).code());
    assertEquals(accepted, home.elements("next").size());
  }

  @ParameterizedTest
  @CsvSource({"18, 0", "19, 1"})
  void shouldDeliverASignalThatWasBroadcastDuringAPause(int logic, int delivered) {
    // given
    for (int id = 1; id <= 3; id++) partitions.get(id).follow(logic);
    completeWhilePaused(ask(Events.signal("answer"), 1));

    // when
    partitions.get(3).broadcast("answer", "{}");
    partitions.settle();
    setPaused(false);

    // then
    assertEquals(delivered, home.elements("next").size());
    assertEquals(List.of(), KeptSignals.of(home.state()).all());
  }

  @Test
  void shouldRefuseASignalOnEveryPartitionOnceOneCannotKeepIt() {
    // given
    completeWhilePaused(ask(Events.signal("answer"), 1));
    partitions.deploy(
        ModelBuilder.process("thrower").start("start").broadcast("throw", Events.signal("answer")));
    home.broadcast("answer", "{\"text\":\"%s\"}".formatted("x".repeat(KeptSignals.MAX_BYTES)));
    partitions.settle();

    // when
    Answer answer = partitions.get(3).broadcast("answer", "{}");
    partitions.get(1).create("thrower");

    // then
    assertEquals(ProblemCode.MESSAGE_QUEUE_FULL, assertInstanceOf(Rejection.class, answer).code());
    assertFalse(partitions.get(3).broadcast("other", "{}") instanceof Rejection);
    long incidentKey = partitions.get(1).incident().key();
    setPaused(false);
    partitions.get(1).resolve(incidentKey);
    assertEquals(List.of(), partitions.get(1).elements("thrower"));
  }
}
