package io.skep.adapter.history.store.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.history.StoreFixture;
import io.skep.adapter.history.store.Item;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableValueFields;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DifferenceTest {

  private static final int[] CHARACTERS = "ab\"{},0123456789ä€😀\0".codePoints().toArray();

  @TempDir private Path directory;
  private final long seed = Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private final SplittableRandom random = new SplittableRandom(seed);
  private final String hint = "repeat with -Dseed=" + seed;

  private String text(int most) {
    var text = new StringBuilder();
    int variety = 1 + random.nextInt(CHARACTERS.length);
    for (int left = random.nextInt(most + 1); left > 0; left--)
      text.appendCodePoint(CHARACTERS[random.nextInt(variety)]);
    return text.toString();
  }

  private int offset(String text) {
    int offset = random.nextInt(text.length() + 1);
    return offset < text.length() && Character.isLowSurrogate(text.charAt(offset))
        ? offset - 1
        : offset;
  }

  private String edited(String text) {
    int one = offset(text);
    int other = offset(text);
    String start = text.substring(0, Math.min(one, other));
    String middle = text.substring(start.length(), Math.max(one, other));
    String end = text.substring(Math.max(one, other));
    return switch (random.nextInt(text.length() > 4_000 ? 7 : 9)) {
      case 0 -> text + text(40);
      case 1 -> text(40) + text;
      case 2 -> start + text(20) + middle + text(20) + end;
      case 3 -> middle + start + end;
      case 4 -> end + middle + start;
      case 5 -> text;
      case 6 -> start + end;
      case 7 -> start + middle + middle + end;
      default -> start + text(2_000) + end;
    };
  }

  @Test
  void shouldRestoreEachTextOfAChain() {
    int differences = 0;
    for (int round = 0; round < 100; round++) {
      String value = text(3_000);
      byte[] whole = value.getBytes(UTF_8);
      var chain = new ArrayList<Difference>();
      for (int i = 0; i < 30; i++) {
        // given
        byte[] base = value.getBytes(UTF_8);
        value = edited(value);
        byte[] text = value.getBytes(UTF_8);

        // when
        byte[] cell = DifferenceSearch.between(base, text, 1 + random.nextLong(1L << 51), i + 1);

        // then
        if (cell == null) {
          whole = text;
          chain.clear();
          continue;
        }
        differences++;
        assertTrue(cell.length <= text.length / 2, hint);
        var patch = new Patch(new Difference(cell));
        chain.reversed().forEach(patch::apply);
        assertArrayEquals(text, patch.finish(whole), hint);
        chain.add(new Difference(cell));
      }
    }
    assertTrue(differences > 1_000, hint);
  }

  @Test
  void shouldStoreLittleForScatteredChangesAmongSimilarItems() {
    // given
    String list =
        IntStream.range(0, 1_000)
            .mapToObj(
                "{\"id\":%d,\"state\":\"open\",\"note\":\"the same words in each of these items\"}"
                    ::formatted)
            .collect(Collectors.joining(",", "[", "]"));
    String changed = list.replaceAll("(\"id\":\\d50,\"state\":)\"open\"", "$1\"shipped\"");

    // when
    byte[] cell = DifferenceSearch.between(list.getBytes(UTF_8), changed.getBytes(UTF_8), 1, 1);

    // then
    assertTrue(cell.length < 300, cell.length + " bytes");
  }

  /// Stores the former values of two variables, and returns their items.
  private List<Item> write(StoreFixture store, List<String> values, int perBatch) throws Exception {
    for (int i = 0; i < values.size(); i++) {
      store
          .batch
          .begin(Entity.VARIABLE_VALUE, (1L << 51) + 3L * i)
          .set(VariableValueFields.VARIABLE_KEY, 1 + i % 2)
          .set(VariableValueFields.PROCESS_INSTANCE_KEY, 7)
          .set(VariableValueFields.VALUE, values.get(i));
      if (random.nextInt(perBatch) > 0) continue;
      if (random.nextInt(20) == 0) store.store(random);
      else store.show();
    }
    store.show();
    return IntStream.range(0, values.size())
        .mapToObj(i -> store.contents().open().find(Entity.VARIABLE_VALUE, (1L << 51) + 3L * i))
        .toList();
  }

  @Test
  void shouldStoreShortChainsWhereverTransactionsEnd() throws Exception {
    // given: one variable changes at random, and the other counts in a long text
    var values = new ArrayList<String>();
    String changing = text(3_000);
    for (int i = 0; i < 1_100; i++) {
      changing = edited(changing);
      values.add(changing);
      values.add("x".repeat(600) + i);
    }
    for (int perBatch : List.of(3, 700)) {
      try (var store = new StoreFixture(directory.resolve(perBatch + ".db"))) {
        // when
        List<Item> items = write(store, values, perBatch);

        // then
        assertEquals(
            values,
            items.stream().map(item -> FormerValues.text(item, store.contents().open())).toList(),
            hint);
        var depths = new HashMap<Long, Integer>();
        for (int i = 1; i < items.size(); i += 2) {
          Item item = items.get(i);
          depths.put(
              item.id(),
              item.cell(FormerValues.VALUE) instanceof Difference link
                  ? 1 + depths.get(item.id() - link.distance())
                  : 0);
        }
        assertEquals(1, depths.values().stream().filter(depth -> depth == 0).count());
        assertEquals(2 * 31, depths.values().stream().mapToInt(depth -> depth).max().orElseThrow());
      }
    }
  }
}
