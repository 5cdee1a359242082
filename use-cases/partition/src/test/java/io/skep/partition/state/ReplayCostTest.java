package io.skep.partition.state;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ReplayCostTest {
  private final ReplayCost cost = new ReplayCost();

  @Test
  void shouldBeHighAfterManyRecordsUntilTheNextCheckpoint() {
    // given
    cost.applied((int) ReplayCost.MAX_RECORDS - 1, 0);
    assertFalse(cost.isHigh());

    // when
    cost.applied(1, 0);

    // then
    assertTrue(cost.isHigh());
    cost.reset();
    cost.applied(1, 1);
    assertFalse(cost.isHigh());
  }

  @Test
  void shouldBeHighAfterFewSlowCommands() {
    // when
    cost.applied(1, ReplayCost.MAX_NANOS / 2);
    cost.applied(1, ReplayCost.MAX_NANOS / 2);

    // then
    assertTrue(cost.isHigh());
  }
}
