package io.skep.partition;

import io.skep.port.out.HeapMemory;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;

/// A heap of 1000 MB that a test fills.
final class FakeHeap implements HeapMemory {
  private static final long MB = 1 << 20;

  final HeapRoom room;
  int maxMb = 1_000;
  int usedMb = 300;

  FakeHeap(Scheduler scheduler, OperatorLog log) {
    room = new HeapRoom(this, scheduler, log);
  }

  @Override
  public long maxBytes() {
    return maxMb * MB;
  }

  @Override
  public long usedBytes() {
    return usedMb * MB;
  }
}
