package io.skep.spring.transaction;

import static io.skep.spring.FakeGateway.Response.OK;
import static io.skep.spring.FakeGateway.Response.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WaitingMessagesTest extends OutboxFixture {
  private void storeWaitingMessages(int count, int waits) {
    gateway.handler = request -> request.path().endsWith("correlation") ? problem(404, "no") : OK;
    transaction.executeWithoutResult(
        _ -> {
          for (int i = 0; i < count; i++) outbox.send(Command.correlate("paid", "k" + i, Map.of()));
        });
    jdbc.update("update skep_outbox set due_ms = 10000 - seq_no, waits = ?", waits);
  }

  @Test
  @Tag("slow")
  void shouldSendANewCommandWhileThousandsOfMessagesAreDue() {
    // given
    storeWaitingMessages(3_000, 10);
    commit(Command.start("order", Map.of("n", 1)));

    // when
    outbox.start();
    AWAIT.until("the start", () -> !gateway.executed.isEmpty());
    List<String> paths = gateway.received.stream().map(each -> each.path()).toList();

    // then
    assertTrue(paths.indexOf("/v2/process-instances") < 1_000);
    jdbc.update("delete from skep_outbox");
  }

  @Test
  void shouldRepeatTheMessageFirstThatHasBeenDueLongest() {
    storeWaitingMessages(3, 10);

    Row first = outbox.tables.row(outbox.tables.repeats(1).getFirst().id());

    assertEquals("k2", first.command().businessId());
  }

  @Test
  void shouldLengthenThePauseAndCountItTowardTheWait() {
    // given a message that has waited for about ten minutes
    storeWaitingMessages(1, 120);
    long beforeMs = clock.millis();

    // when
    outbox.start();
    AWAIT.until("an attempt", () -> count("skep_outbox where waits = 126") == 1);

    // then
    assertEquals(1, count("skep_outbox where due_ms >= " + (beforeMs + 30_000)));
  }
}
