package io.skep.port.in.admin;

import io.skep.domain.problem.ProblemCode;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The time of processes on all partitions, which tests may move: timers fire, jobs time out and
/// back-offs pass accordingly. Each call gives the time that holds afterwards, epoch milliseconds,
/// and fails with [NotAllowedException] or with [UnreachableException].
public interface ClusterClock {

  /// Whether the configuration allows moving the clock.
  boolean isControlled();

  /// Always allowed.
  CompletionStage<Long> nowMs();

  /// Has time stand still.
  ///
  /// @param epochMs the time, which may be an earlier one
  CompletionStage<Long> pin(long epochMs);

  /// Moves time on, whether it stands still or not.
  ///
  /// @param spanMs back if it is negative
  CompletionStage<Long> add(long spanMs);

  /// Has processes go by the machines' clocks again. What is due later than that stays so.
  CompletionStage<Long> reset();

  /// The configuration forbids it. The message says what to set.
  final class NotAllowedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotAllowedException(String message) {
      super(message);
    }
  }

  /// A partition did not answer, so that some may have done it and others not. To repeat the call
  /// helps.
  final class UnreachableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final @Nullable ProblemCode code;

    public UnreachableException(String message) {
      this(message, null);
    }

    public UnreachableException(String message, @Nullable ProblemCode code) {
      super(message);
      this.code = code;
    }

    /// The specific code of the rejection or refusal, if it has one.
    public @Nullable ProblemCode code() {
      return code;
    }
  }
}
