package io.skep.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.model.Job;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SearchTest {
  private final Search search = new Search("jobs");
  private final List<String> cursors = new ArrayList<>();

  /// Has jobs with the keys from 0, and reports the total that it is given.
  private Search.Client server(int jobs, int maxPageSize, int total, boolean isCapped) {
    return (_, body) -> {
      JsonNode after = body.at("/page/after");
      cursors.add(after.asText(""));
      int from = after.asInt(0);
      int to = Math.min(jobs, from + Math.min(maxPageSize, body.at("/page/limit").asInt()));
      ObjectNode response = Json.object();
      var items = response.putArray("items");
      for (int key = from; key < to; key++) items.addObject().put("jobKey", Integer.toString(key));
      response
          .putObject("page")
          .put("totalItems", total)
          .put("hasMoreTotalItems", isCapped)
          .put("endCursor", from < to ? Integer.toString(to) : null);
      return response;
    };
  }

  @Test
  void shouldReadShortPagesUpToTheTotal() {
    List<Job> jobs = search.all(server(5, 2, 5, false), Job::new);

    assertEquals(
        IntStream.range(0, 5).mapToObj(Integer::toString).toList(),
        jobs.stream().map(Job::jobKey).toList());
    assertEquals(List.of("", "2", "4"), cursors);
  }

  @Test
  void shouldReadBeyondACappedTotal() {
    assertEquals(5, search.all(server(5, 2, 2, true), Job::new).size());
    assertEquals(1_001, search.all(server(1_001, 1_000, 1_000, false), Job::new).size());
  }

  @Test
  void shouldStreamLazilyUntilAPageIsEmpty() {
    var jobs = search.stream(server(5, 2, 1, false), Job::new).iterator();

    assertEquals("0", jobs.next().jobKey());
    assertEquals(List.of(""), cursors);

    jobs.forEachRemaining(_ -> {});
    assertEquals(List.of("", "2", "4", "5"), cursors);
  }

  @Test
  void shouldCountAndFindTheFirst() {
    assertEquals(5, search.count(server(5, 2, 5, false)));
    assertEquals(-1, search.count(server(5, 2, 2, true)));
    assertEquals("0", search.first(server(5, 2, 5, false), Job::new).jobKey());
    assertNull(search.first(server(0, 2, 0, false), Job::new));
  }
}
