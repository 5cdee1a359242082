package io.skep.domain.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SlotsTest {
  @Test
  void shouldRouteAsBeforeWithTheInitialPartitions() {
    Seeds.of(
        1_000,
        random -> {
          int count = 1 + random.nextInt(random.nextBoolean() ? 8 : Routing.MAX_PARTITIONS);
          var slots = new Slots(count);
          String key = "ä" + random.nextLong();

          int slot = slots.of(key);

          assertTrue(slot >= 1 && slot <= slots.count());
          assertEquals(new Routing(count).ofCorrelationKey(key), slots.owner(slot, count));
        });
  }

  @Test
  void shouldMoveSlotsOnlyToAddedPartitions() {
    Seeds.of(
        10_000,
        random -> {
          var slots = new Slots(1 + random.nextInt(5));
          int before = slots.initialPartitions() + random.nextInt(50);
          int after = before + random.nextInt(300);
          int slot = 1 + random.nextInt(slots.count());

          int owner = slots.owner(slot, after);

          assertTrue(owner == slots.owner(slot, before) || (owner > before && owner <= after));
        });
  }

  @Test
  void shouldGiveEachPartitionItsShare() {
    for (int[] counts : new int[][] {{1, 2}, {1, 8}, {3, 4}, {3, 30}}) {
      var slots = new Slots(counts[0]);
      double even = (double) slots.count() / counts[1];
      for (int share : slots.shares(counts[1])) assertEquals(even, share, even * 0.07);
    }
  }

  @Test
  void shouldSpreadSimilarKeys() {
    var slots = new Slots(1);
    int[] keys = new int[8];

    for (int i = 0; i < 8_000; i++) keys[slots.owner(slots.of("order-" + i), 8) - 1]++;

    for (int count : keys) assertEquals(1_000, count, 150);
  }

  /// Stored messages and subscriptions are where these numbers say.
  @Test
  void shouldNeverChange() {
    var slots = new Slots(3);

    assertEquals(
        List.of(1, 3176, 47259, 28228), Stream.of("", "a", "order-1", "€").map(slots::of).toList());
    assertEquals(List.of(13061, 13138, 13088, 13152, 13099), slots.shares(5));
  }
}
