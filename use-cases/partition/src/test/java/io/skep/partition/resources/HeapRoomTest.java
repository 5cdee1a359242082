package io.skep.partition.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.policy.heap.PartitionHeap;
import io.skep.port.out.SimulatedTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapRoomTest {
  private final SimulatedTime time = new SimulatedTime();
  private final FakeDisk.Told told = new FakeDisk.Told();
  private final FakeHeap heap = new FakeHeap(time, told);
  private final HeapRoom room = heap.room;

  @Test
  void shouldTakeGarbageForGarbage() {
    // given: collections that find room each time, though late
    room.start();

    for (int i = 0; i < 20; i++) {
      // when
      heap.usedMb = i % HeapRoom.LOOKS == 0 ? 840 : 990;
      time.pass(HeapRoom.INTERVAL_MS);

      // then
      assertTrue(room.instances().isEnough());
    }
  }

  @Test
  void shouldNotRefuseAnythingForGarbageInALargeHeap() {
    // given
    room.start();

    // when: garbage fills the heap again and again
    for (int look = 0; look < 60; look++) {
      heap.garbageMb = 650;
      heap.usedMb = 950;
      time.pass(HeapRoom.INTERVAL_MS);

      // then
      assertTrue(room.instances().isEnough());
      assertTrue(room.messages().isEnough());
    }
    assertTrue(heap.collections <= 10, "collections: " + heap.collections);
  }

  @Test
  void shouldAcceptMessagesIfOnlyGarbageExceedsTheirLimit() {
    // given
    heap.usedMb = 860;
    room.start();
    time.pass(HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);
    assertEquals(HeapPressure.SHORT, room.pressure());

    // when
    heap.garbageMb = 100;
    heap.usedMb = 960;
    time.pass(2 * HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // then
    assertTrue(room.messages().isEnough());
  }

  @Test
  void shouldTellOperatorsOnce() {
    // given
    room.start();

    // when
    heap.usedMb = 860;
    time.pass(10 * HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);
    heap.usedMb = 750;
    time.pass(10 * HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // then
    assertFalse(room.instances().isEnough());
    assertEquals(
        List.of(
            "Expected at most 850 MB of a heap of 1000 MB to be in use, but there are 860: no instances are created until instances have ended or messages have expired. To allow more, increase SKEP_MEMORY"),
        told.warnings);

    // when
    heap.usedMb = 740;
    time.pass(10 * HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // then
    assertTrue(room.instances().isEnough());
    assertEquals(
        List.of("740 MB of a heap of 1000 MB are in use: instances are created again"), told.infos);
  }

  @Test
  void shouldNameWhatItWaitsForWhileTheHeapEmpties() {
    // given
    room.start();
    heap.usedMb = 860;
    time.pass(10 * HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // when
    heap.usedMb = 800;

    // then
    assertEquals(
        "Expected at most 750 MB of a heap of 1000 MB to be in use, but there are 800",
        room.instances().shortage());
  }

  @Test
  void shouldDivideASmallHeapAmongThePartitions() {
    assertEquals(68L << 20, PartitionHeap.of(68L << 20, 1));
    assertEquals(28L << 20, PartitionHeap.of(68L << 20, 3));
    assertEquals(82L << 20, PartitionHeap.of(292L << 20, 4));
    assertEquals(740L << 20, PartitionHeap.of(740L << 20, 3));
  }

  @Test
  void shouldLeaveSomeOfASmallHeap() {
    // given
    heap.maxMb = 64;
    heap.usedMb = 48;
    room.start();
    time.pass(HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);
    assertTrue(room.instances().isEnough());

    // when
    heap.usedMb = 49;
    time.pass(HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // then
    assertFalse(room.instances().isEnough());
  }

  @Test
  void shouldKeepAReserveForAddingReplicas() {
    // given
    heap.maxMb = 200;
    heap.usedMb = 152;
    room.start();
    time.pass(HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);
    assertTrue(room.instances().isEnough());

    // when
    heap.usedMb = 164;
    time.pass(HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // then
    assertFalse(room.instances().isEnough());
    assertTrue(room.messages().isEnough());

    // when
    heap.usedMb = 165;
    time.pass(HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // then
    assertFalse(room.messages().isEnough());
  }

  @Test
  void shouldEvictDefinitionsThatWereLoadedWhileTheHeapWasFull() {
    // given
    heap.usedMb = 950;
    room.start();
    time.pass(2 * HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);
    SharedDefinitions definitions = room.definitions();
    definitions.share(new Resource("large.txt", new byte[32 << 20]));
    long generation = definitions.generation();

    // when
    time.pass(HeapRoom.INTERVAL_MS);

    // then
    assertEquals(generation + 1, definitions.generation());
  }

  @Test
  void shouldHaveSomeLeftForMessages() {
    // given
    room.start();

    // when
    heap.usedMb = 900;
    time.pass(HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // then
    assertFalse(room.instances().isEnough());
    assertTrue(room.messages().isEnough());

    // when
    heap.usedMb = 901;
    time.pass(HeapRoom.LOOKS * HeapRoom.INTERVAL_MS);

    // then
    assertFalse(room.messages().isEnough());

    // when
    heap.usedMb = 799;
    time.pass(HeapRoom.INTERVAL_MS);

    // then
    assertTrue(room.messages().isEnough());
    assertFalse(room.instances().isEnough());
  }
}
