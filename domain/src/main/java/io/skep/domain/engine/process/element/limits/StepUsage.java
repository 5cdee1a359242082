package io.skep.domain.engine.process.element.limits;

import org.jspecify.annotations.Nullable;

/// The steps, keys and bytes that a process instance and its called instances have used since it
/// last waited.
///
/// @param steps the number of steps taken
/// @param keys the number of keys generated since the instance was last measured
/// @param bytes the size of the variables created since then
/// @param first the size at the first measurement, `null` if there has been none
public record StepUsage(long steps, long keys, long bytes, @Nullable InstanceSize first) {
  static final StepUsage NONE = new StepUsage(0, 0, 0, null);

  StepUsage plus(long moreSteps, long moreKeys, long moreBytes) {
    return new StepUsage(steps + moreSteps, keys + moreKeys, bytes + moreBytes, first);
  }

  StepUsage measured(InstanceSize extent) {
    return new StepUsage(steps, 0, 0, first == null ? extent : first);
  }

  public long[] numbers() {
    return first == null
        ? new long[] {steps, keys, bytes}
        : new long[] {steps, keys, bytes, first.elements(), first.bytes()};
  }

  /// Reads what [#numbers] has given.
  public static StepUsage of(long[] stored) {
    InstanceSize first = stored.length > 3 ? new InstanceSize(stored[3], stored[4]) : null;
    return new StepUsage(stored[0], stored[1], stored[2], first);
  }
}
