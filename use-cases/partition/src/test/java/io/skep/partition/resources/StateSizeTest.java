package io.skep.partition.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.port.out.HeapMemory;
import org.junit.jupiter.api.Test;

class StateSizeTest {
  private static final long MB = 1 << 20;
  private static final long MOST = 85 * MB;

  private long live = 20 * MB;
  private long used = live;

  private final StateSize state =
      new StateSize(
          new HeapMemory() {
            @Override
            public long maxBytes() {
              return 100 * MB;
            }

            @Override
            public long usedBytes() {
              return used;
            }

            @Override
            public void collect() {
              used = live;
            }
          });

  @Test
  void shouldDetectFreedHeapWhileRefusingCommands() {
    // given
    live = 90 * MB;
    used = live;
    assertEquals(live, state.look(0, MOST, Long.MAX_VALUE));

    // when
    live = 20 * MB;
    for (int look = 1; look < StateSize.LOOKS_WHILE_REFUSING; look++) {
      state.refusing();
      assertEquals(90 * MB, state.look(0, MOST, Long.MAX_VALUE));
    }
    state.refusing();

    // then
    assertEquals(live, state.look(0, MOST, Long.MAX_VALUE));
  }

  @Test
  void shouldNotCountALargeCommandAsState() {
    // given
    used = 90 * MB;

    // then
    assertEquals(50 * MB, state.look(40 * MB, MOST, Long.MAX_VALUE));
    assertEquals(live, state.look(0, MOST, Long.MAX_VALUE));
  }

  @Test
  void shouldCollectGarbageBeforeARefusalIfLargeCommandsNeverPause() {
    // given
    used = 95 * MB;
    for (int look = 1; look < HeapRoom.LOOKS; look++)
      assertEquals(90 * MB, state.look(5 * MB, MOST, Long.MAX_VALUE));

    // then
    assertEquals(live - 5 * MB, state.look(5 * MB, MOST, MOST));
  }

  @Test
  void shouldNotCountTheGarbageOfAnExpressionAsState() {
    used = 90 * MB;
    assertEquals(live, state.look(0, MOST, Long.MAX_VALUE));
  }

  @Test
  void shouldCollectGarbageOnlyOnceWhileTheStateIsTooLarge() {
    // given
    used = 95 * MB;
    live = 90 * MB;
    assertEquals(live, state.look(0, MOST, Long.MAX_VALUE));

    // when
    used = 92 * MB;

    // then
    for (int look = 0; look < 10; look++)
      assertEquals(92 * MB, state.look(0, MOST, Long.MAX_VALUE));
  }

  @Test
  void shouldRefuseCommandsThatDoNotFitBesideDefinitionsUntilTheHeapIsMeasured() {
    // given
    state.look(0, MOST, Long.MAX_VALUE);
    state.deployed(50 * MB);
    live = 30 * MB;

    // then
    assertNotNull(state.refusal(40 * MB));
    assertNull(state.refusal(MB));
    state.look(0, MOST, Long.MAX_VALUE);
    assertNull(state.refusal(40 * MB));
    assertNotNull(state.refusal(70 * MB));
  }
}
