package io.skep.spring.transaction;

import static io.skep.spring.FakeGateway.Response.OK;
import static io.skep.spring.FakeGateway.Response.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.spring.FakeGateway.Request;
import io.skep.spring.FakeGateway.Response;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Stored messages and signals whose receivers Skep finds.
class ReceiverLookupTest extends OutboxFixture {
  private static final String CORRELATION = "/v2/messages/correlation";
  private static final String BROADCAST = "/v2/signals/broadcast";
  private static final String LOOKUP = "/v2/signals/pending-receivers/search";
  private static final Response NOBODY = new Response(200, "{\"messages\":[]}");
  private static final Response WAITING =
      new Response(200, "{\"messages\":[{\"correlationKey\":\"k\",\"businessId\":\"b\"}]}");

  private List<Request> sentTo(String path) {
    return gateway.received.stream().filter(each -> each.path().equals(path)).toList();
  }

  @Test
  void shouldSendOneMessageWhenItsReceiverWaitsEvenIfTheResponseIsLost() {
    // given
    gateway.handler =
        request ->
            request.path().equals(CORRELATION)
                ? OK
                : gateway.received.size() < 3 ? NOBODY : WAITING;
    gateway.loses =
        request -> request.path().equals(CORRELATION) && sentTo(CORRELATION).size() == 1;
    commit(Command.deliver("paid", Map.of("businessId", "b"), Map.of("n", 1)));

    // when
    outbox.start();
    awaitIdle();

    // then
    List<Request> sent = sentTo(CORRELATION);
    assertEquals(List.of(sent.getFirst(), sent.getFirst()), sent);
    JsonNode message = sent.getFirst().json();
    assertEquals("k", message.path("correlationKey").asText());
    assertFalse(message.has("filter"));
    assertEquals(5, gateway.received.size());
  }

  @Test
  void shouldRejectAMessageThatHasBecomeAmbiguous() {
    gateway.handler = _ -> problem(409, "several");
    commit(Command.deliver("paid", Map.of(), Map.of()));

    outbox.start();
    awaitIdle();

    assertEquals("400: several", outbox.rejected().getFirst().reason());
  }

  @Test
  void shouldBroadcastSignalsInOrderAfterEarlierCommandsAndDelegates() {
    // given
    var busy = new Response(200, "{\"processInstanceKeys\":[\"" + KEY + "\"]}");
    gateway.handler =
        request -> {
          if (request.path().equals(LOOKUP)) return request.body().contains(KEY) ? OK : busy;
          return sentTo("/v2/process-instances").size() < 3 ? problem(503, "no leader") : OK;
        };
    commit(Command.start("p", Map.of("n", 1)));
    commit(Command.signalAfterDelegates("a", Map.of("n", 2), false));
    commit(Command.signalAfterDelegates("b", Map.of("n", 3), true));

    // when
    outbox.start();
    awaitIdle();

    // then
    assertEquals(List.of(1, 2, 3), executedNumbers());
    assertEquals(2, sentTo(LOOKUP).stream().filter(each -> each.body().contains(KEY)).count());
    assertFalse(sentTo(BROADCAST).getFirst().json().has("wait"));
  }

  @Test
  void shouldNotUseUpTheWaitOfASignalWhileSkepIsDown() {
    gateway.handler = _ -> problem(503, "no leader");
    commit(Command.start("p", Map.of()));
    String id = commit(Command.signalAfterDelegates("a", Map.of(), false));

    outbox.start();
    AWAIT.until("three attempts", () -> outbox.tables.row(id).attempts() >= 3);

    assertEquals(0, outbox.tables.row(id).waits());
  }

  @Test
  void shouldNotLetASignalOvertakeTheOneThatItFollows() {
    // given a signal that has used up its wait behind one that is not due
    String first = commit(Command.signalAfterDelegates("a", Map.of("n", 1), false));
    String second = commit(Command.signalAfterDelegates("b", Map.of("n", 2), true));
    String update = "update skep_outbox set waits = 64, due_ms = ? where command_id = ?";
    jdbc.update(update, Long.MAX_VALUE, first);
    jdbc.update(update, 1, second);

    // when
    outbox.start();
    AWAIT.until("an attempt", () -> !outbox.tables.row(second).outcome().isEmpty());
    jdbc.update(update, 1, first);
    awaitIdle();

    // then
    assertEquals(List.of(1, 2), executedNumbers());
  }
}
