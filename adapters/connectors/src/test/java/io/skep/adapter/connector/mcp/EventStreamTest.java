package io.skep.adapter.connector.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.mcp.EventStream.Event;
import io.skep.domain.Seeds;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EventStreamTest {
  private static final List<String> LINES = List.of("{\"a\": 1}", " ü: x", "data: y", ":");

  private static EventStream streamOf(String text, int maxBytes) {
    return new EventStream(new ByteArrayInputStream(text.getBytes(UTF_8)), maxBytes);
  }

  @Test
  void shouldReadCompleteEventsWithAnyLineEnding() {
    long firstSeed = Seeds.first();
    for (long seed = firstSeed; seed < firstSeed + 500; seed++) {
      // given
      var random = new Random(seed);
      String end = List.of("\n", "\r\n", "\r").get(random.nextInt(3));
      var text = new StringBuilder();
      var events = new ArrayList<Event>();
      for (int count = random.nextInt(5); count > 0; count--) {
        if (random.nextBoolean()) text.append(":ping|event: empty|id: 1|data:||".replace("|", end));
        boolean isNamed = random.nextBoolean();
        if (isNamed) text.append("event:endpoint").append(end);
        List<String> data = random.ints(1 + random.nextInt(3), 0, 4).mapToObj(LINES::get).toList();
        data.forEach(line -> text.append("data: ").append(line).append(end));
        text.append(end);
        events.add(new Event(isNamed ? "endpoint" : "message", String.join("\n", data)));
      }

      // when
      EventStream stream = streamOf(text + "data: unfinished" + end, 10_000);

      // then
      for (Event event : events) assertEquals(event, stream.next(), "seed " + seed);
      assertNull(stream.next(), "seed " + seed);
    }
  }

  @Test
  void shouldRefuseStreamBeyondLimit() {
    assertEquals(new Event("message", "a"), streamOf("data: a\n\n", 9).next());
    assertThrows(ConnectorException.class, () -> streamOf("data: a\n\n", 8).next());
  }
}
