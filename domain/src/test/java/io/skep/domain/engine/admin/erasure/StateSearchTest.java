package io.skep.domain.engine.admin.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.admin.erasure.ErasureCommand.EraseItems;
import io.skep.domain.engine.admin.erasure.StateSearch.Cursor;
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
