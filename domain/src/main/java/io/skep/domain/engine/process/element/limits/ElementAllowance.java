package io.skep.domain.engine.process.element.limits;

/// How far a large process instance may grow. See [ElementLimit].
///
/// @param baseline the number of active elements that do not count toward the limit
/// @param limit the limit when the instance last entered an element
/// @param isExhausted whether the limit has stopped a step, and the incident is still open
public record ElementAllowance(int baseline, int limit, boolean isExhausted) {
  public long[] numbers() {
    return new long[] {baseline, limit, isExhausted ? 1 : 0};
  }

  /// Reads the result of [#numbers].
  public static ElementAllowance of(long[] stored) {
    return new ElementAllowance((int) stored[0], (int) stored[1], stored[2] != 0);
  }
}
