package io.skep.domain.engine.element;

/// What a process instance and all that it has called have done since they last waited.
///
/// @param steps how many they have taken
/// @param keys how many were given out since it was last measured
/// @param bytes of variables that were made since then
/// @param first what it held when it was first measured, `null` if it has not been
public record Effort(long steps, long keys, long bytes, Extent first) {
  static final Effort NONE = new Effort(0, 0, 0, null);

  Effort plus(long moreSteps, long moreKeys, long moreBytes) {
    return new Effort(steps + moreSteps, keys + moreKeys, bytes + moreBytes, first);
  }

  Effort measured(Extent extent) {
    return new Effort(steps, 0, 0, first == null ? extent : first);
  }

  long[] numbers() {
    return first == null
        ? new long[] {steps, keys, bytes}
        : new long[] {steps, keys, bytes, first.elements(), first.bytes()};
  }

  /// @param stored as from [#numbers]
  static Effort of(long[] stored) {
    Extent first = stored.length > 3 ? new Extent(stored[3], stored[4]) : null;
    return new Effort(stored[0], stored[1], stored[2], first);
  }
}
