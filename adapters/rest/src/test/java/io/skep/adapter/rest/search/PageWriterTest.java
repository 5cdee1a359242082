package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.CursorText;
import io.skep.domain.search.Hits;
import io.skep.domain.search.MadeUpSearches;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Use;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PageWriterTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static Search search(Entity entity, Order... orders) {
    return new Search(entity, Condition.ALWAYS, List.of(orders), Page.first(2), false);
  }

  private static Hit empty(Entity entity) {
    return new Hit(5, Arrays.asList(new Object[entity.fields().size()]));
  }

  @ParameterizedTest
  @EnumSource(Entity.class)
  void shouldWriteEachFieldOfAnItemAlsoWithoutValue(Entity entity) throws IOException {
    // given
    Hit full = new MadeUpSearches(new SplittableRandom(1)).item(entity, 3);
    List<String> names =
        entity.fields().stream()
            .filter(field -> field.is(Use.SHOW) && !field.is(Use.DETAIL))
            .map(Field::name)
            .toList();

    // when
    byte[] json = PageWriter.response(search(entity), new Hits(List.of(full), 1, false)).body();
    JsonNode item = JSON.readTree(json).path("items").path(0);

    // then
    assertEquals(names, item.propertyStream().map(each -> each.getKey()).toList());
  }

  @Test
  void shouldWriteKeysAsTextsAndTimesByIso8601() throws IOException {
    // given
    Hit hit = empty(Entity.JOB);
    var values = new ArrayList<>(hit.values());
    values.set(Entity.JOB.field("jobKey").index(), 1L << 51);
    values.set(Entity.JOB.field("deadline").index(), 0L);
    values.set(Entity.JOB.field("retries").index(), 3L);
    values.set(Entity.JOB.field("customHeaders").index(), "{\"a\":\"1\"}");

    // when
    JsonNode item = JSON.readTree(PageWriter.item(Entity.JOB, new Hit(1, values)));

    // then
    assertEquals("\"2251799813685248\"", item.get("jobKey").toString());
    assertEquals("\"1970-01-01T00:00:00.000Z\"", item.get("deadline").toString());
    assertEquals("3", item.get("retries").toString());
    assertEquals("{\"a\":\"1\"}", item.get("customHeaders").toString());
    assertTrue(item.get("endTime").isNull());
  }

  @Test
  void shouldWriteKeysThatClientsTakeForNumbersUnseen() throws IOException {
    JsonNode item =
        JSON.readTree(PageWriter.item(Entity.DECISION_INSTANCE, empty(Entity.DECISION_INSTANCE)));
    assertEquals("-1", item.get("processInstanceKey").textValue());
  }

  @Test
  void shouldGiveCursorsOfTheFirstAndTheLastHit() throws IOException {
    // given
    var byType = new Order(Entity.JOB.field("type"), false);
    var madeUp = new MadeUpSearches(new SplittableRandom(3));
    var hits = new Hits(List.of(madeUp.item(Entity.JOB, 1), madeUp.item(Entity.JOB, 2)), 9, true);

    // when
    JsonNode page =
        JSON.readTree(PageWriter.response(search(Entity.JOB, byType), hits).body()).path("page");

    // then
    assertEquals(9, page.get("totalItems").intValue());
    assertTrue(page.get("hasMoreTotalItems").booleanValue());
    assertEquals(
        Cursor.of(hits.hits().get(1), List.of(byType)),
        CursorText.read(page.get("endCursor").textValue(), List.of(byType)));
  }

  @Test
  void shouldWriteAnEmptyPageWithoutCursors() {
    assertEquals(
        "{\"items\":[],\"page\":{\"totalItems\":0,\"hasMoreTotalItems\":false,\"startCursor\":null,\"endCursor\":null}}",
        new String(PageWriter.response(search(Entity.JOB), Hits.NONE).body(), UTF_8));
  }
}
