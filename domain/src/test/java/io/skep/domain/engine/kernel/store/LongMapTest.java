package io.skep.domain.engine.kernel.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import java.util.Arrays;
import java.util.HashMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LongMapTest {
  private static final int STEPS = 60_000;

  @Test
  @Tag("slow")
  void shouldHoldWhatAMapHolds() {
    Seeds.of(20, LongMapTest::compareWithMap);
  }

  private static void compareWithMap(SplittableRandom random) {
    // given: so few keys that shards have several, and removed keys come back
    long missing = random.nextBoolean() ? 0 : -1;
    var numbers = new LongMap(missing);
    var map = new HashMap<Long, Long>();
    long keys = 1L << 4 + random.nextInt(14);
    long factor = random.nextBoolean() ? 1 : random.nextLong();

    for (int step = 0; step < STEPS; step++) {
      // when: it grows, then shrinks
      long key = random.nextLong(keys) * factor;
      long before = map.getOrDefault(key, missing);
      boolean adding = random.nextInt(STEPS) > step;

      // then
      assertEquals(before, numbers.get(key));
      if (adding) {
        long value = 1 + random.nextLong(1_000);
        map.put(key, value);
        if (random.nextBoolean()) numbers.put(key, value);
        else numbers.load(key, value);
      } else {
        map.remove(key);
        assertEquals(before, numbers.remove(key));
      }
      assertEquals(map.size(), numbers.size());
    }
    map.forEach((key, value) -> assertEquals(value, numbers.get(key)));
    long[] all = numbers.keys();
    Arrays.sort(all);
    assertArrayEquals(map.keySet().stream().mapToLong(Long::longValue).sorted().toArray(), all);
  }

  @Test
  void shouldHoldKeysThatAreLoadedInOrder() {
    // given
    var numbers = new LongMap(0);

    // when: dense ranges, then sparse ones
    for (long key = 1; key < 200_000; key += key < 100_000 ? 3 : 3_000) numbers.load(key, -key);
    numbers.trim();

    // then
    for (long key = 1; key < 200_000; key += key < 100_000 ? 3 : 3_000) {
      assertEquals(0, numbers.get(key + 1));
      assertEquals(-key, numbers.remove(key));
    }
    assertEquals(0, numbers.size());
  }

  @Test
  void shouldTakeAllOfAnother() {
    // given
    var numbers = new LongMap(0);
    numbers.put(1, 10);
    numbers.put(2, 20);
    var other = new LongMap(0);
    other.put(2, 21);
    for (int key = 10; key < 2_000; key++) other.put(key, key);

    // when
    numbers.putAll(other);

    // then
    assertEquals(1_992, numbers.size());
    assertEquals(10, numbers.get(1));
    assertEquals(21, numbers.get(2));
    for (int key = 10; key < 2_000; key++) assertEquals(key, numbers.get(key));
  }
}
