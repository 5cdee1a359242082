package io.skep.port.in.admin;

import io.skep.domain.problem.ProblemCode;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Lets tests control the engine's clock on all partitions. Timers, job timeouts and backoffs
/// follow this clock. Each call returns the resulting time in epoch milliseconds, and fails with a
/// [NotAllowedException] or an [UnreachableException].
public interface ClusterClock {

  /// Whether the configuration allows moving the clock.
  boolean isControlled();

  /// Reads the clock, which is always allowed.
  CompletionStage<Long> nowMs();

  /// Stops the clock at the given time.
  ///
  /// @param epochMs may be earlier than the current time
  CompletionStage<Long> pin(long epochMs);

  /// Advances the clock, whether or not it is pinned.
  ///
  /// @param spanMs negative to move the clock back
  CompletionStage<Long> add(long spanMs);

  /// Returns to the machines' clocks. Due dates that are later than that time do not change.
  CompletionStage<Long> reset();

  /// The configuration forbids the call. The message says what to set.
  final class NotAllowedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NotAllowedException(String message) {
      super(message);
    }
  }

  /// A partition did not respond, so only some partitions may have applied the call. The caller
  /// should retry.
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
