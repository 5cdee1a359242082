package io.skep.domain.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChunkedArrayTest {
  private static final List<String> ITEMS =
      List.of("null", "7", "[]", "[1,[2]]", "\"],[\"", "{\"a\":\"ä,\"}", "\"\\\"\"");

  @Test
  void shouldGiveTheTextOfItsItemsAndLeaveFormerOnesAlone() {
    Seeds.of(
        200,
        random -> {
          // given
          var items = new ArrayList<String>();
          int size = random.nextBoolean() ? random.nextInt(300) : 128 * random.nextInt(3);
          for (int i = 0; i < size; i++) items.add(ITEMS.get(random.nextInt(ITEMS.size())));
          String before = textOf(items);
          ChunkedArray first = ChunkedArray.of(before.getBytes(UTF_8));

          // when
          ChunkedArray changed = first;
          for (int i = 0; i < Math.min(size, 20); i++) {
            int at = random.nextInt(size);
            items.set(at, ITEMS.get(random.nextInt(ITEMS.size())));
            changed = changed.with(at, items.get(at).getBytes(UTF_8));
          }

          // then
          assertEquals(textOf(items), new String(changed.text(), UTF_8));
          assertEquals(size, changed.size());
          assertEquals(before, new String(first.text(), UTF_8));
        });
  }

  private static String textOf(List<String> items) {
    return "[" + String.join(",", items) + "]";
  }
}
