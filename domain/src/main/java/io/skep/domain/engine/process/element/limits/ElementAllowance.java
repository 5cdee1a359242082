package io.skep.domain.engine.process.element.limits;

/// How far a large process instance may grow. See [MemoryLimit], and [ElementLimit] for the first
/// two components.
///
/// @param baseline the number of active elements that do not count toward the limit
/// @param limit the limit of active elements when the instance last entered an element
/// @param isExhausted whether the limit has stopped a step, and the incident is still open
/// @param limitBytes the memory limit when a root instance was last compared with it; 0 if never
/// @param allowedBytes the weight up to which its tree may grow: that limit or more
public record ElementAllowance(
    int baseline, int limit, boolean isExhausted, long limitBytes, long allowedBytes) {
  static final ElementAllowance NONE = new ElementAllowance(0, 0, false);

  ElementAllowance(int baseline, int limit, boolean isExhausted) {
    this(baseline, limit, isExhausted, 0, 0);
  }

  ElementAllowance withExhausted(boolean is) {
    return new ElementAllowance(baseline, limit, is, limitBytes, allowedBytes);
  }

  ElementAllowance withBytes(long newLimit, long allowed) {
    return new ElementAllowance(0, 0, isExhausted, newLimit, allowed);
  }

  public long[] numbers() {
    return limitBytes == 0
        ? new long[] {baseline, limit, isExhausted ? 1 : 0}
        : new long[] {baseline, limit, isExhausted ? 1 : 0, limitBytes, allowedBytes};
  }

  /// Reads the result of [#numbers].
  public static ElementAllowance of(long[] stored) {
    var counted = new ElementAllowance((int) stored[0], (int) stored[1], stored[2] != 0);
    return stored.length > 3 ? counted.withBytes(stored[3], stored[4]) : counted;
  }
}
