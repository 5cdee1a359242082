package io.skep.domain.engine.kernel.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.Seeds;
import java.util.HashMap;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class OwnersTest {
  private static final int STEPS = 60_000;

  @Test
  void shouldHoldWhatAMapHolds() {
    Seeds.of(20, OwnersTest::compareWithMap);
  }

  private static void compareWithMap(SplittableRandom random) {
    // given: owners right before their keys, some way before them, and behind them
    var owners = new Owners();
    var map = new HashMap<Long, Long>();
    long first = random.nextLong(1L << 54);
    int keys = 1 << 4 + random.nextInt(12);

    for (int step = 0; step < STEPS; step++) {
      // when: it grows, then shrinks
      long key = first + 1_000 + random.nextInt(keys);
      long before = map.getOrDefault(key, 0L);
      assertEquals(before, owners.get(key));
      if (random.nextInt(STEPS) > step) {
        long distance = 1 + random.nextInt(random.nextBoolean() ? 0xFF : 1_000);
        long owner = random.nextInt(8) == 0 ? key + distance : key - distance;
        if (before != 0) owners.remove(key);
        map.put(key, owner);
        owners.put(key, owner);
      } else {
        map.remove(key);
        owners.remove(key);
      }

      // then
      assertEquals(map.getOrDefault(key, 0L), owners.get(key));
    }
    for (long key = first; key < first + 1_000 + keys; key++)
      assertEquals(map.getOrDefault(key, 0L), owners.get(key));
  }
}
