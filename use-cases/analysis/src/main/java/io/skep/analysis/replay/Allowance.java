package io.skep.analysis.replay;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.NotReplayable;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.HeapLimits;
import java.time.Duration;

/// What the runs of one instance may see, and how much time and memory they may take together.
/// Closing it gives its memory back.
///
/// @param deadlineNanos by [System#nanoTime]
record Allowance(MaskedVariables masked, long deadlineNanos, Share memory)
    implements Sandbox.Room, AutoCloseable {
  static final Duration PER_INSTANCE = Duration.ofSeconds(15);

  /// @param memory of which it takes a part
  static Allowance fromNow(MaskedVariables masked, Share memory) {
    return new Allowance(masked, System.nanoTime() + PER_INSTANCE.toNanos(), memory.part());
  }

  /// For work whose memory is free earlier.
  Allowance part() {
    return new Allowance(masked, deadlineNanos, memory.part());
  }

  /// @throws NotReplayable if the time is used up
  @Override
  public HeapLimits limits() {
    take(0);
    return memory.workLimits();
  }

  /// @throws NotReplayable if the memory or the time is used up
  @Override
  public void take(long bytes) {
    if (System.nanoTime() - deadlineNanos > 0)
      throw NotReplayable.exceeds(PER_INSTANCE.toSeconds(), "seconds");
    if (!memory.tryTake(bytes)) throw tooLarge();
  }

  @Override
  public NotReplayable tooLarge() {
    return NotReplayable.tooLarge();
  }

  @Override
  public void close() {
    memory.close();
  }
}
