package io.skep.gateway.replay;

import io.skep.domain.access.MaskedVariables;
import java.time.Duration;

/// What the runs of one instance may see, and how long they may take together.
///
/// @param deadlineNanos by [System#nanoTime]
record Allowance(MaskedVariables masked, long deadlineNanos) {
  private static final Duration PER_INSTANCE = Duration.ofSeconds(15);

  static Allowance fromNow(MaskedVariables masked) {
    return new Allowance(masked, System.nanoTime() + PER_INSTANCE.toNanos());
  }

  boolean isLate() {
    return System.nanoTime() - deadlineNanos > 0;
  }
}
