package io.skep.adapter.raft.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LogCacheTest {
  private static final int MB = 1 << 20;

  @Test
  void shouldKeepTheConfiguredFilesWithTheUsualHeap() {
    assertEquals(
        new LogCache(16 * MB, 32 * MB, 2), LogCache.of(740 * MB, 4, true, 16 * MB, 4 * MB));
  }

  @Test
  void shouldShareAFifthOfTheHeapAmongManyPartitions() {
    assertEquals(
        new LogCache(5 * MB, 10 * MB, 2), LogCache.of(800 * MB, 16, true, 16 * MB, 4 * MB));
  }

  @Test
  void shouldKeepRoomForTheLargestAppend() {
    assertEquals(new LogCache(5 * MB, 5 * MB, 1), LogCache.of(292 * MB, 12, true, 16 * MB, 5 * MB));
  }

  @Test
  void shouldHaveSmallFilesWhereCommandsAreSmall() {
    assertEquals(new LogCache(MB, MB, 1), LogCache.of(68 * MB, 3, true, 16 * MB, 5 * MB));
  }

  @Test
  void shouldLeaveAFullBrokerRoomForItsFirstReplicas() {
    assertEquals(new LogCache(MB, MB, 1), LogCache.of(194 * MB, 2, false, 16 * MB, 4 * MB));
    assertEquals(
        new LogCache(8 * MB, 16 * MB, 2), LogCache.of(800 * MB, 2, false, 16 * MB, 4 * MB));
  }

  @Test
  void shouldNeverMakeFilesLargerThanConfigured() {
    assertEquals(MB, LogCache.of(68 * MB, 3, true, MB, 2 * MB).segmentBytes());
  }
}
