package io.skep.analysis.replay;

import io.skep.analysis.replay.Payloads.Payload;
import io.skep.domain.json.JsonObject;
import java.util.function.Supplier;

/// An input that a run waits for, and of which the history shows an effect.
///
/// @param atMs when the history shows that effect, epoch milliseconds
/// @param holder the element instance that waits
/// @param effectKey the key of the first element, job or incident that it creates; 0 if it may
///   create none
/// @param maxGap how far that key can be from the last variable that the input creates
record Cause(
    Kind kind,
    long atMs,
    Past.Element holder,
    long effectKey,
    long maxGap,
    Supplier<Payload> payload,
    InputFactory input) {
  static final long ANY_GAP = Long.MAX_VALUE;

  enum Kind {
    /// The history has its time.
    EXACT,
    /// It terminates elements, whose listeners can delay the effect.
    INTERRUPTION,
    /// The history does not have the time at which an incident was resolved.
    RESOLUTION,
    CANCELLATION,
    /// The history does not contradict it, but shows no effect either.
    GUESS,
    /// The same for the resolution of an incident.
    GUESSED_RESOLUTION;

    boolean isGuess() {
      return this == GUESS || this == GUESSED_RESOLUTION;
    }

    boolean isResolution() {
      return this == RESOLUTION || this == GUESSED_RESOLUTION;
    }
  }

  @FunctionalInterface
  interface InputFactory {
    Input create(long atMs, JsonObject variables);
  }

  /// A cause without variables.
  static Cause of(Kind kind, long atMs, Past.Element holder, long effectKey, InputFactory input) {
    return new Cause(kind, atMs, holder, effectKey, ANY_GAP, () -> Payload.NONE, input);
  }
}
