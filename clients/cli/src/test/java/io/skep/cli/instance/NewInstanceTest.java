package io.skep.cli.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Json;
import io.skep.api.Search;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NewInstanceTest {
  private static final String DATE = "2030-01-02T03:04:05.000Z";

  private final List<String> keys = new ArrayList<>(List.of("1"));
  private JsonNode lastRequest;

  @Test
  void shouldFindTheOnlyNewInstanceInTheSecondSearch() {
    var created = new NewInstance(this::search, new Search("process-instances"));
    assertNull(created.look());

    keys.add("2");

    assertNull(created.look());
    assertEquals("2", created.look());
  }

  @Test
  void shouldNotGuessAmongSeveralEvenIfOneIsDeleted() {
    var created = new NewInstance(this::search, new Search("process-instances"));
    keys.add("2");
    assertNull(created.look());

    keys.remove("2");
    keys.add("3");

    assertNull(created.look());
    assertTrue(created.isAmbiguous());
  }

  @Test
  void shouldExcludeInstancesThatAreOlderThanAFullPage() {
    while (keys.size() < NewInstance.PAGE) keys.add("1" + keys.size());

    new NewInstance(this::search, new Search("process-instances")).look();

    assertEquals(DATE, lastRequest.at("/filter/startDate/$gt").asText());
  }

  private JsonNode search(String path, JsonNode request) {
    lastRequest = request;
    var page = Json.object();
    var items = page.putArray("items");
    keys.forEach(key -> items.addObject().put("processInstanceKey", key).put("startDate", DATE));
    return page;
  }
}
