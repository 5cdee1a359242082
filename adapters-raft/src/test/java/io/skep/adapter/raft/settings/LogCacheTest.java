package io.skep.adapter.raft.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class LogCacheTest {
  private static final int MB = 1 << 20;

  @Test
  void shouldKeepTheConfiguredFilesWithTheUsualHeap() {
    assertEquals(new LogCache(16 * MB, 32 * MB, 2), LogCache.of(740 * MB, 4, 16 * MB, 4 * MB));
  }

  @Test
  void shouldShareAFifthOfTheHeapAmongManyPartitions() {
    assertEquals(new LogCache(5 * MB, 10 * MB, 2), LogCache.of(800 * MB, 16, 16 * MB, 4 * MB));
  }

  @Test
  void shouldKeepRoomForTheLargestAppend() {
    assertEquals(new LogCache(5 * MB, 5 * MB, 1), LogCache.of(292 * MB, 12, 16 * MB, 5 * MB));
  }

  @Test
  void shouldHaveSmallFilesWhereCommandsAreSmall() {
    assertEquals(new LogCache(MB, MB, 1), LogCache.of(68 * MB, 3, 16 * MB, 5 * MB));
  }

  @Test
  void shouldNeverMakeFilesLargerThanConfigured() {
    assertEquals(MB, LogCache.of(68 * MB, 3, MB, 2 * MB).segmentBytes());
  }
}
