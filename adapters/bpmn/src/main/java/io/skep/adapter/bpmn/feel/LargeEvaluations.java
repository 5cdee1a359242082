package io.skep.adapter.bpmn.feel;

import io.skep.domain.engine.HeapLimits;
import java.util.concurrent.Semaphore;

/// Has evaluations that take much memory wait for each other. The limit of one is a share of the
/// whole heap, and each partition of a broker evaluates on a thread of its own, as a follower too.
///
/// Waiting changes no result, so this may follow the heap of the broker on which it runs.
final class LargeEvaluations {
  /// From how many bytes on an evaluation is large.
  static final long BYTES = 1 << 19;

  /// The heap is one for all engines of a JVM.
  static final Semaphore PLACES = new Semaphore(placesIn(Runtime.getRuntime().maxMemory()), true);

  private LargeEvaluations() {}

  /// Of one evaluation, with its restarts and all that it evaluates in turn. Used by one thread at
  /// a time.
  static final class Place {
    private boolean isTaken;

    /// Waits for room, unless it has it.
    void take() {
      if (isTaken) return;
      PLACES.acquireUninterruptibly();
      isTaken = true;
    }

    void leave() {
      if (isTaken) PLACES.release();
      isTaken = false;
    }
  }

  private static int placesIn(long heapBytes) {
    int megabytes = Math.clamp(heapBytes >> 20, 1, HeapLimits.MAX_HEAP_MEGABYTES);
    return new HeapLimits(megabytes).evaluationsAtOnce();
  }
}
