package io.skep.partition.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OfferedJobsTest {
  private final OfferedJobs offered = new OfferedJobs();

  @BeforeEach
  void offer() {
    int[] priorities = {-1, 0, 7, 0, 7, 2};
    for (int key = 0; key < priorities.length; key++) offered.add(key, priorities[key]);
  }

  @Test
  void shouldReturnTheHighestPriorityFirstThenTheOldest() {
    assertEquals(List.of(2L, 4L, 5L, 1L), offered.take(4).keys());
    assertEquals(List.of(3L, 0L), offered.take(4).keys());
    assertTrue(offered.isEmpty());
  }

  @Test
  void shouldHaveEachJobOnceAtItsLatestPriority() {
    // when
    offered.add(2, 0);
    offered.add(1, 9);
    offered.reorder(0, 8);
    offered.reorder(99, 8);

    // then
    assertEquals(List.of(1L, 0L, 4L, 5L, 3L, 2L), offered.take(10).keys());
  }

  @Test
  void shouldPutBackJobsThatDidNotFitBeforeOthersOfTheirPriority() {
    // given
    OfferedJobs.Taken taken = offered.take(4);
    offered.add(6, 7);

    // when
    offered.putBack(taken, Set.of(2L));

    // then
    assertEquals(List.of(4L, 6L, 5L, 1L, 3L, 0L), offered.take(10).keys());
  }
}
