package io.skep.domain.engine.operation.restart;

import static io.skep.domain.engine.EngineFixture.TENANT;
import static io.skep.domain.engine.EngineFixture.assertRejected;
import static io.skep.domain.engine.EngineFixture.json;
import static io.skep.domain.expression.FakeExpression.mapping;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.AlreadyRestarted;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.Outcome;
import io.skep.domain.engine.Partitions;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.admin.envelope.AttributedCommand;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.operation.restart.RestartCommand.RestartProcessInstance;
import io.skep.domain.engine.process.businessid.BusinessIdCommand.ConfigureUniqueness;
import io.skep.domain.engine.process.job.JobKind;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Restarts on three partitions. The commands have what a gateway reads from the history.
class RestartsTest {
  private final Partitions partitions = new Partitions(3);
  private final String keyOn3 = partitions.correlationKeyOf(3);
  private final String idOn2 = partitions.correlationKeyOf(2);

  /// A restart with the latest version of the process `order`.
  private final class Call {
    long endedKey = Routing.key(1, 1_000);
    String eventId = "start";
    long originalDefinition;
    String correlationKey = "";
    String businessId = "";
    String variables = "{}";
    String payload = "{}";
    List<String> elementIds = List.of();
    boolean isAgain;

    RestartProcessInstance command() {
      var start = new OriginalStart(eventId, originalDefinition, correlationKey, json(payload));
      return new RestartProcessInstance(
          endedKey,
          TENANT,
          "order",
          -1,
          originalDefinition,
          json(variables),
          elementIds,
          List.of(),
          businessId,
          start,
          isAgain);
    }

    EngineFixture partition() {
      var destination = (Destination.OfHash) command().destination();
      return partitions.ofCorrelationKey(destination.text());
    }

    /// `null` if the answer comes later.
    Answer send() {
      return partition().process(command()).answer();
    }

    /// Waits for the answer and follows a redirection, as a gateway does.
    Answer answer() {
      Answer answer = send();
      partitions.settle();
      if (answer == null) answer = partition().replies().getLast().answer();
      return answer instanceof Answer.Redirected ? send() : answer;
    }

    long restart() {
      return assertInstanceOf(Answer.InstanceCreated.class, answer()).processInstanceKey();
    }
  }

  private final Call call = new Call();

  private static ModelBuilder onMessage() {
    return ModelBuilder.process("order").startOnMessage("start", "go");
  }

  private int count(String elementId) {
    return IntStream.rangeClosed(1, 3)
        .map(id -> partitions.get(id).elements(elementId).size())
        .sum();
  }

  private void cancel(long key) {
    partitions.ofKey(key).cancel(key);
    partitions.settle();
  }

  private void pass(Duration span) {
    for (int id = 1; id <= 3; id++) partitions.get(id).pass(span);
    partitions.settle();
  }

  @Test
  void shouldRestartOnceAndKeepTheReceiptForAYear() {
    partitions.deploy(ModelBuilder.process("order").start("start").task("work"));
    long key = call.restart();
    assertEquals(new AlreadyRestarted(key), call.answer());

    cancel(key);
    pass(Duration.ofDays(365));
    call.partition().restart();

    assertEquals(new AlreadyRestarted(key), call.answer());
    pass(Duration.ofDays(2));
    partitions.assertNothingLeft();
    assertEquals(0, call.partition().state().receipts().count());
  }

  @Test
  void shouldRestartAgainOnRequestAndNameTheLatestRestart() {
    partitions.deploy(onMessage().task("work"));
    long first = call.restart();

    call.isAgain = true;
    long second = call.restart();
    call.isAgain = false;

    assertNotEquals(first, second);
    assertEquals(new AlreadyRestarted(second), call.answer());
    assertEquals(1, call.partition().state().receipts().count());
  }

  @Test
  void shouldRestartAnInstanceOfARemovedPartitionAndAllowARetryAfterARejection() {
    call.endedKey = Routing.key(7, 1);
    assertRejected(Reason.NOT_FOUND, call.answer());
    partitions.deploy(onMessage().task("work"));

    long key = call.restart();

    assertEquals(new AlreadyRestarted(key), call.answer());
  }

  @Test
  void shouldBeginAtEveryKindOfStartEventWithItsListenersAndMappings() {
    List<ModelBuilder> starts =
        List.of(
            onMessage(),
            ModelBuilder.process("order").start("start"),
            ModelBuilder.process("order").startOnSignal("start", "go"),
            ModelBuilder.process("order").startOnTimer("start", Events.every("R/P1D")),
            ModelBuilder.process("order")
                .startOnCondition("start", Events.condition("net", _ -> false)));
    call.variables = "{\"net\":5}";
    call.isAgain = true;
    for (ModelBuilder start : starts) {
      partitions.deploy(
          start
              .outputs(mapping("gross", visible -> 2 * visible.number("net")))
              .heardBy(JobKind.END_LISTENER, "listen")
              .task("work"));

      long key = call.restart();
      assertEquals(0, count("work"));
      call.partition().work("listen");

      assertEquals(1, count("work"));
      assertEquals("{\"net\":5,\"gross\":10}", call.partition().variables(key));
      cancel(key);
    }
  }

  @Test
  void shouldMapTheOriginalPayload() {
    partitions.deploy(
        onMessage().outputs(mapping("amount", each -> 100 * each.number("amount"))).task("work"));
    call.payload = "{\"amount\":3,\"secret\":1}";
    call.variables = "{\"amount\":300}";

    assertEquals("{\"amount\":300}", call.partition().variables(call.restart()));
  }

  @Test
  void shouldPreferTheFinalValuesToAPayloadThatIsNotMapped() {
    partitions.deploy(onMessage().processHeardBy(JobKind.START_LISTENER, "listen").task("work"));
    call.payload = "{\"a\":1,\"b\":1}";
    call.variables = "{\"a\":2}";

    long key = call.restart();
    call.partition().work("listen");

    assertEquals(1, count("work"));
    assertEquals("{\"a\":2,\"b\":1}", call.partition().variables(key));
  }

  @Test
  void shouldFindARenamedStartEventByItsTrigger() {
    call.originalDefinition = partitions.deploy(onMessage().task("work"));
    partitions.deploy(
        ModelBuilder.process("order")
            .startOnMessage("other", "stop")
            .task("wrong")
            .startOnMessage("renamed", "go")
            .task("right"));

    call.restart();

    assertEquals(List.of(0, 1), List.of(count("wrong"), count("right")));
  }

  @Test
  void shouldRejectAVersionInWhichTheStartEventIsAmbiguous() {
    call.originalDefinition = partitions.deploy(onMessage().task("work"));
    partitions.deploy(
        ModelBuilder.process("order").start("a").task("one").startOnSignal("b", "go").task("two"));

    Rejection rejection = assertInstanceOf(Rejection.class, call.answer());
    call.elementIds = List.of("two");
    call.restart();

    assertTrue(rejection.message().contains("'start' of instance"), rejection.message());
    assertTrue(rejection.message().contains("it has a, b"), rejection.message());
    assertEquals(1, count("two"));
  }

  @Test
  void shouldHoldTheCorrelationKeyWhereverItBegins() {
    partitions.deploy(onMessage().task("work"));
    call.correlationKey = keyOn3;
    for (List<String> elementIds : List.of(List.<String>of(), List.of("work"))) {
      call.endedKey++;
      call.elementIds = elementIds;
      long key = call.restart();
      partitions.get(3).restart();

      partitions.publish("go", keyOn3, "{}", Duration.ofHours(1));
      assertEquals(1, count("work"));
      cancel(key);

      assertEquals(1, count("work"), "the buffered message starts the next instance");
      partitions.get(3).work("work");
    }
  }

  @Test
  void shouldReleaseTheCorrelationKeyOfAnInstanceThatEndsAtOnce() {
    partitions.deploy(onMessage().end("end"));
    call.correlationKey = keyOn3;
    call.isAgain = true;

    call.restart();
    call.elementIds = List.of("end");
    call.restart();

    assertEquals(0, partitions.get(3).state().startLocks().count());
    assertEquals(0, partitions.get(3).state().elements().size());
  }

  @Test
  void shouldRejectARestartWhileAnotherInstanceHasTheCorrelationKey() {
    partitions.deploy(onMessage().task("work"));
    partitions.publish("go", keyOn3, "{}", Duration.ZERO);
    call.correlationKey = keyOn3;

    assertRejected(Reason.INVALID_STATE, call.answer());
    partitions.get(3).work("work");

    assertEquals(3, Routing.ofKey(call.restart()));
  }

  private void requireUniqueIds(String correlationKey) {
    partitions.deploy(onMessage().task("work"));
    partitions.get(1).process(new ConfigureUniqueness(true));
    call.businessId = idOn2;
    call.correlationKey = correlationKey;
  }

  @Test
  void shouldKeepABusinessIdUniqueOnWhicheverPartitionItRuns() {
    requireUniqueIds("");
    partitions.settle();
    var other = new Call();
    other.endedKey = Routing.key(2, 1);
    other.businessId = idOn2;
    other.correlationKey = keyOn3;

    long atHome = call.restart();
    assertRejected(Reason.ALREADY_EXISTS, other.answer());
    cancel(atHome);
    long elsewhere = other.restart();
    call.isAgain = true;
    assertRejected(Reason.ALREADY_EXISTS, call.answer());
    cancel(elsewhere);

    assertEquals(List.of(2, 3), List.of(Routing.ofKey(atHome), Routing.ofKey(elsewhere)));
    assertEquals(0, partitions.get(2).state().claims().count());
  }

  @Test
  void shouldRestartOnceIfConcurrentCallsWaitForTheBusinessId() {
    requireUniqueIds(keyOn3);
    partitions.settle();

    assertNull(call.send());
    assertNull(call.send());
    partitions.settle();
    partitions.get(3).restart();
    long key = assertInstanceOf(Answer.InstanceCreated.class, call.send()).processInstanceKey();

    assertEquals(
        List.of(new Answer.Redirected(3), new Answer.Redirected(3)),
        partitions.get(3).replies().stream().map(Outcome.Reply::answer).toList());
    assertEquals(new AlreadyRestarted(key), call.send());
    pass(Duration.ofMinutes(2));
    assertEquals(1, partitions.get(2).state().claims().count());
  }

  @Test
  void shouldReleaseAReservationThatArrivesAfterTheRestart() {
    requireUniqueIds(keyOn3);
    partitions.settle();
    call.send();
    call.send();
    partitions.deliver(3, 2, 1);
    partitions.deliver(2, 3, 1);
    long key = call.restart();
    cancel(key);

    assertEquals(new AlreadyRestarted(key), call.send());
    assertEquals(0, partitions.get(2).state().claims().count());
  }

  @Test
  void shouldReleaseTheBusinessIdIfTheGatewayDoesNotComeBack() {
    requireUniqueIds(keyOn3);
    partitions.settle();
    call.send();
    partitions.settle();
    assertEquals(1, partitions.get(2).state().claims().count());

    pass(Duration.ofMinutes(1));

    partitions.assertNothingLeft();
  }

  @Test
  void shouldWaitUntilTheHomeKnowsThatIdsAreUnique() {
    requireUniqueIds(keyOn3);
    partitions.get(1).settle();
    partitions.deliver(1, 3, Integer.MAX_VALUE);

    assertNull(call.send());
    partitions.deliver(3, 2, Integer.MAX_VALUE);
    partitions.settle();

    assertEquals(0, partitions.get(2).state().claims().count());
    assertEquals(new Answer.Redirected(3), partitions.get(3).replies().getLast().answer());
    call.restart();
    assertEquals(1, partitions.get(2).state().claims().count());
  }

  @Test
  void shouldAuditTheRestartButNotARepetition() {
    partitions.deploy(onMessage().task("work"));
    var byAda = new AttributedCommand(call.command(), "ada", false, Subject.ALL);

    EngineFixture.Step first = call.partition().process(byAda);
    EngineFixture.Step repeated = call.partition().process(byAda);

    long key = ((Answer.InstanceCreated) first.answer()).processInstanceKey();
    assertEquals(
        List.of(Act.on(Subject.PROCESS_INSTANCE, Verb.CREATE, key).described("restart")),
        first.events().stream()
            .filter(AuditEvent.class::isInstance)
            .map(event -> ((AuditEvent) event).attempt().act())
            .toList());
    assertFalse(repeated.events().stream().anyMatch(AuditEvent.class::isInstance));
  }
}
