package io.skep.adapter.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.history.retention.EndedMessages;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.process.message.MessageContent;
import io.skep.domain.engine.process.message.MessageEvent;
import io.skep.domain.engine.process.message.MessageMoveCommand;
import io.skep.domain.engine.process.message.QueuedMessage;
import io.skep.domain.engine.process.message.Waiting;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.MessageState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What has become of published messages, and for how long that is known.
@Timeout(120)
class MessagesTest {
  @TempDir private Path directory;

  private static List<String> messages(HistoryFixture fixture) {
    return fixture.all(Entity.MESSAGE).stream()
        .map(
            each ->
                "%s %s%s"
                    .formatted(
                        each.get("correlationKey"),
                        each.get("state"),
                        each.containsKey("endDate") ? "" : " stays"))
        .toList();
  }

  private static MessageContent content(String key) {
    return new MessageContent(
        "payment",
        key,
        0,
        EngineFixture.START_MS,
        "",
        EngineFixture.json("{}"),
        EngineFixture.TENANT,
        "",
        null);
  }

  @Test
  void shouldShowAMessageThatHasComeWithItsSlotUnderItsOwnKey() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      long key = Routing.key(2, 7);
      long deadlineMs = EngineFixture.START_MS + 1_000;
      var content =
          new MessageContent(
              "payment",
              "a",
              1_000,
              deadlineMs,
              "",
              EngineFixture.json("{}"),
              EngineFixture.TENANT,
              "",
              null);

      // when
      fixture.engine.process(
          new MessageMoveCommand.TakeOverMessage(key, content, List.of("order"), key));

      // then
      assertEquals(List.of("a CORRELATED stays"), messages(fixture));
      assertEquals(
          "" + key, String.valueOf(fixture.all(Entity.MESSAGE).getFirst().get("messageKey")));
      fixture.engine.pass(Duration.ofSeconds(1));
      assertEquals(List.of("a CORRELATED"), messages(fixture));
    }
  }

  @Test
  void shouldShowBufferedCorrelatedAndExpiredMessages() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      EngineFixture engine = fixture.engine;
      engine.deploy(
          ModelBuilder.process("order")
              .start("start")
              .waitFor("paid", Events.message("payment", "id"))
              .end("end"));
      engine.create("order", "{\"id\":\"a\"}");

      // when
      engine.publish("payment", "a", "{}", Duration.ZERO);
      engine.publish("payment", "b", "{}", Duration.ZERO);
      engine.publish("payment", "c", "{}", Duration.ofHours(1));
      engine.publish("payment", "d", "{}", Duration.ofHours(1));

      // then
      assertEquals(
          List.of("a CORRELATED", "b EXPIRED", "c KEPT stays", "d KEPT stays"), messages(fixture));

      // and when
      engine.create("order", "{\"id\":\"c\"}");

      // then
      assertEquals("c CORRELATED stays", messages(fixture).get(2));

      // and when
      engine.pass(Duration.ofHours(1));

      // then
      assertEquals(
          List.of("a CORRELATED", "b EXPIRED", "c CORRELATED", "d EXPIRED"), messages(fixture));
      assertEquals(
          2, fixture.all(Entity.MESSAGE, MessageFields.STATE.equalTo(MessageState.EXPIRED)).size());
    }
  }

  @Test
  void shouldKnowThatASubscriptionWhichDoesNotInterruptStaysOpen() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      Condition isOpen = MessageSubscriptionFields.IS_OPEN.equalTo(true);
      fixture.engine.deploy(
          ModelBuilder.process("order")
              .start("start")
              .receive("paid", Events.message("payment", "id"))
              .accompaniedBy("asked", Events.message("question", "id"))
              .end("end"));
      fixture.engine.create("order", "{\"id\":\"a\"}");

      // when
      fixture.engine.publish("question", "a", "{}", Duration.ZERO);

      // then
      assertEquals(2, fixture.all(Entity.MESSAGE_SUBSCRIPTION, isOpen).size());
      fixture.engine.publish("payment", "a", "{}", Duration.ZERO);
      assertEquals(List.of(), fixture.all(Entity.MESSAGE_SUBSCRIPTION, isOpen));
    }
  }

  @Test
  void shouldNotCountAMessageAsCorrelatedThatItsInstanceHasRefused() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      MessageContent content = content("a");
      var waiting = new Waiting(5, 3, 4, "order", content.address(), true, "");
      fixture
          .history()
          .accept(
              1,
              10,
              EngineFixture.START_MS,
              List.of(
                  new MessageEvent.MessagePublished(7, content),
                  new MessageEvent.MessageCorrelating(6, waiting, 7, content.variables(), false),
                  new MessageEvent.MessageExpired(7, content)));
      fixture.history().whenSecured(1, 10).toCompletableFuture().join();
      assertEquals(List.of("a CORRELATED"), messages(fixture));

      // when
      fixture
          .history()
          .accept(
              1,
              20,
              EngineFixture.START_MS,
              List.of(new MessageEvent.MessageRejected(6, waiting, 7)));
      fixture.history().whenSecured(1, 20).toCompletableFuture().join();

      // then
      assertEquals(List.of("a EXPIRED"), messages(fixture));
    }
  }

  @Test
  void shouldCountAQueuedMessageAsCorrelatedUnlessItLeavesTheQueueUndelivered() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      MessageContent content = content("a");
      var waiting = new Waiting(5, 3, 4, "order", content.address(), false, "");
      var queued = new QueuedMessage(7, content.variables(), false, 0, null);
      List<Event> published =
          List.of(
              new MessageEvent.MessagePublished(7, content),
              new MessageEvent.MessageQueued(6, waiting, queued),
              new MessageEvent.MessageExpired(7, content));
      fixture.history().accept(1, 10, EngineFixture.START_MS, published);
      fixture.history().whenSecured(1, 10).toCompletableFuture().join();
      assertEquals(List.of("a CORRELATED"), messages(fixture));

      // when
      List<Event> dequeued = List.of(new MessageEvent.MessageDequeued(6, waiting, 7));
      fixture.history().accept(1, 20, EngineFixture.START_MS, dequeued);
      fixture.history().whenSecured(1, 20).toCompletableFuture().join();

      // then
      assertEquals(List.of("a EXPIRED"), messages(fixture));
    }
  }

  @Test
  void shouldDropThemAfterTheirEndAndNotWhileTheyAreKept() {
    try (var fixture =
        new HistoryFixture(new HistorySettings(true, directory, Duration.ofHours(1), 1_000))) {
      // given
      fixture.engine.publish("payment", "long", "{}", Duration.ofDays(1));
      fixture.engine.publish("payment", "old", "{}", Duration.ZERO);
      fixture.engine.pass(Duration.ofMinutes(30));
      fixture.engine.publish("payment", "new", "{}", Duration.ZERO);

      // when
      fixture.engine.pass(Duration.ofMinutes(31));
      fixture.expire();

      // then
      assertEquals(List.of("long KEPT stays", "new EXPIRED"), messages(fixture));
    }
  }

  @Test
  @Tag("slow")
  void shouldDropTheOldestOfTooManyAlsoAfterARestart() {
    try (var fixture = new HistoryFixture(directory)) {
      // given
      MessageContent content = content("a");
      fixture.history().accept(1, 1, 1, List.of(new MessageEvent.MessagePublished(1, content)));
      long key = 2;

      // when
      for (; key <= EndedMessages.MOST + 3; key++) {
        if (key == 10) fixture.restart();
        fixture
            .history()
            .accept(
                1,
                2 * key,
                1,
                List.of(
                    new MessageEvent.MessagePublished(key, content),
                    new MessageEvent.MessageExpired(key, content)));
      }
      fixture.history().whenSecured(1, 2 * (key - 1)).toCompletableFuture().join();

      // then
      var first = fixture.all(Entity.MESSAGE, MessageFields.MESSAGE_KEY.compare(Operator.LESS, 6L));
      assertEquals(
          List.of(1L, 4L, 5L), first.stream().map(each -> each.get("messageKey")).toList());
    }
  }
}
