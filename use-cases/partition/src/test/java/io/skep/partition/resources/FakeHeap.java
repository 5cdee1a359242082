package io.skep.partition.resources;

import io.skep.port.out.HeapMemory;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;

/// A heap of 1000 MB that a test fills.
public final class FakeHeap implements HeapMemory {
  private static final long MB = 1 << 20;

  public final HeapRoom room;
  public int maxMb = 1_000;
  public int usedMb = 300;

  /// The part of `usedMb` that a full collection frees.
  public int garbageMb;

  public int collections;

  public FakeHeap(Scheduler scheduler, OperatorLog log) {
    room = new HeapRoom(this, scheduler, log);
  }

  @Override
  public long maxBytes() {
    return maxMb * MB;
  }

  @Override
  public void collect() {
    collections++;
    usedMb -= garbageMb;
    garbageMb = 0;
  }

  @Override
  public long usedBytes() {
    return usedMb * MB;
  }
}
