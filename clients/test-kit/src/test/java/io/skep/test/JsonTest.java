package io.skep.test;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class JsonTest {

  @Test
  void shouldWriteArraysWithNull() {
    assertEquals("{\"items\":[1,null]}", Json.write(Map.of("items", new Object[] {1, null})));
  }

  @Test
  void shouldReadWhatItWrites() {
    long firstSeed = Long.getLong("seed", Long.getLong("firstSeed", 1));
    for (long seed = firstSeed; seed < firstSeed + 2_000; seed++) {
      // given
      Object value = value(new SplittableRandom(seed), 4);

      // when
      String text = Json.write(value);

      // then
      assertEquals(value, Json.read(text), "seed " + seed + ": " + text);
    }
  }

  private static Object value(SplittableRandom random, int depth) {
    return switch (random.nextInt(depth > 0 ? 6 : 4)) {
      case 0 -> null;
      case 1 -> random.nextBoolean();
      case 2 -> BigDecimal.valueOf(random.nextLong(), random.nextInt(-5, 20));
      case 3 -> text(random);
      case 4 -> {
        var items = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) items.add(value(random, depth - 1));
        yield items;
      }
      default -> {
        var members = new LinkedHashMap<String, Object>();
        for (int i = random.nextInt(4); i > 0; i--)
          members.put(text(random), value(random, depth - 1));
        yield members;
      }
    };
  }

  private static String text(SplittableRandom random) {
    String characters = "ab \"\\/{}[],:\n\t\b\u0000\u001f\u00e9\u20ac";
    var text = new StringBuilder();
    for (int i = random.nextInt(6); i > 0; i--)
      text.append(characters.charAt(random.nextInt(characters.length())));
    return text.toString();
  }
}
