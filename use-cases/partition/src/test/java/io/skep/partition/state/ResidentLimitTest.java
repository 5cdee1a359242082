package io.skep.partition.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ResidentLimitTest {
  private final ResidentLimit limit = new ResidentLimit(20_000);
  private int left;
  private int returned;

  private void checkpoint(int leave, int comeBack) {
    left += leave;
    returned += comeBack;
    limit.adjust(left, returned);
  }

  @Test
  void shouldStayLowWhileWhatLeavesStaysAway() {
    // when
    for (int i = 0; i < 50; i++) checkpoint(3_000, 100);

    // then
    assertEquals(2_500, limit.current());
  }

  @Test
  void shouldRiseWhileWhatLeavesComesBackAndFallSlowlyAfterwards() {
    // when
    for (int i = 0; i < 3; i++) checkpoint(3_000, 2_500);

    // then
    assertEquals(20_000, limit.current());

    // and
    checkpoint(3_000, 3_000);
    assertEquals(20_000, limit.current());

    // when
    checkpoint(3_000, 0);

    // then
    assertEquals(17_500, limit.current());

    // when
    for (int i = 0; i < 20; i++) checkpoint(3_000, 0);

    // then
    assertEquals(2_500, limit.current());
  }

  @Test
  void shouldStayWhereItIsWhileNothingLeaves() {
    // given
    for (int i = 0; i < 3; i++) checkpoint(3_000, 2_500);

    // when
    for (int i = 0; i < 50; i++) checkpoint(0, 0);

    // then
    assertEquals(20_000, limit.current());
  }

  @Test
  void shouldGoOnWhenCountsOverflow() {
    // given
    left = Integer.MAX_VALUE - 1_000;
    returned = left;
    limit.adjust(left, returned);
    int before = limit.current();

    // when
    checkpoint(3_000, 3_000);

    // then
    assertTrue(left < 0);
    assertEquals(2 * before, limit.current());
  }

  @Test
  void shouldLetNobodyStayIfNobodyMay() {
    // given
    var none = new ResidentLimit(0);

    // when
    none.adjust(5, 5);

    // then
    assertEquals(0, none.current());
  }
}
