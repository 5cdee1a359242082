package io.skep.domain.engine.admin.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseItems;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseResponses;
import io.skep.domain.engine.admin.erasure.StateSearch.Cursor;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.ReserveKey;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand.StoreResponse;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.admin.idempotency.StoredResponses;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StateSearchTest {
  private static final SearchedValues ADA = new SearchedValues(List.of("Ada King"));

  private final EngineFixture partition = new EngineFixture();
  private int pages;

  @Test
  @Tag("slow")
  void shouldFindMessagesOnAllPagesAfterARestartUntilTheyAreErased() {
    // given
    var hers = new ArrayList<Long>();
    for (int i = 0; i < 600; i++) {
      long key = publish(i % 100 == 99 ? "Ada King" : "Bob King", "<default>");
      if (i % 100 == 99) hers.add(key);
    }
    partition.restart();

    // then
    assertEquals(hers, find(List.of()));
    assertTrue(pages > 2, "pages: " + pages);

    // when: one key is unknown
    hers.add(hers.getLast() + 1_000);
    partition.process(new EraseItems(hers, List.of(), List.of()));

    // then
    assertEquals(List.of(), find(List.of()));
    assertEquals(594, partition.state().messages().count());
  }

  @Test
  void shouldSearchOnlyTheMessagesOfTheCallersTenants() {
    publish("Ada King", "red");
    long blue = publish("Ada King", "blue");

    assertEquals(List.of(blue), find(List.of("blue")));
  }

  @Test
  void shouldEraseAStoredRejectionFromAPageOnDiskAndKeepTheOthers() {
    // given: the lengths of some messages are encoded as letters
    var hers = new ArrayList<Long>();
    for (long id = 1; id <= 70; id++) {
      String message = (id % 10 == 0 ? "Ada King" : "Ada Kingsley") + " ".repeat((int) id);
      byte[] response = StoredResponses.encode(new Rejection(Rejection.Reason.NOT_FOUND, message));
      partition.process(new StoreResponse(request(id), 0, response));
      if (id % 10 == 0) hers.add(id);
    }
    partition.restart();

    // when
    List<Long> found = responsesWithAda();
    partition.process(new EraseResponses(found));
    partition.restart();

    // then
    assertEquals(hers, found);
    assertEquals(List.of(), responsesWithAda());
    assertTrue(repeat(10).contains("it was erased"));
    assertTrue(repeat(11).contains("Ada Kingsley"));
  }

  private static KeyedRequest request(long id) {
    return new KeyedRequest(id, id, id, 60_000, false);
  }

  private String repeat(long id) {
    Answer answer = partition.process(new ReserveKey(request(id), 0)).answer();
    return assertInstanceOf(Rejection.class, answer).message();
  }

  private List<Long> responsesWithAda() {
    return StateSearch.responses(partition.state(), ADA, List.of(), List.of(), Cursor.RESPONSES)
        .found()
        .stream()
        .filter(StateSearch.Found::isWord)
        .map(StateSearch.Found::key)
        .toList();
  }

  private long publish(String name, String tenantId) {
    var variables = JsonObject.parse("{\"name\":\"%s\"}".formatted(name).getBytes(UTF_8));
    var publish = new PublishMessage("paid", "key", 60_000, "", variables, tenantId);
    return assertInstanceOf(Answer.Done.class, partition.process(publish).answer()).key();
  }

  private List<Long> find(List<String> tenantIds) {
    var keys = new ArrayList<Long>();
    for (Cursor from = Cursor.START; from != null; pages++) {
      StateSearch.Page page = StateSearch.page(partition.state(), ADA, tenantIds, from);
      page.found().forEach(found -> keys.add(found.key()));
      from = page.next();
    }
    return keys;
  }
}
