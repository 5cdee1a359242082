package io.skep.domain.engine.kernel.trace;

import org.jspecify.annotations.Nullable;

/// The position of a process instance in a trace. The span IDs of its elements are derived from it,
/// so every replica computes the same IDs.
///
/// @param context the instance's own span
/// @param parentSpanId 0 if the instance is the root of its trace
/// @param isCalled whether the parent span is a call activity, not a span of another service
public record InstanceTrace(TraceContext context, long parentSpanId, boolean isCalled) {
  private static final long GAMMA = 0x9e3779b97f4a7c15L;

  /// Starts the trace of an instance that was not created by a call activity.
  ///
  /// @param parent `null` for a new trace
  /// @param seed the log entry's random seed, which keeps the IDs of different clusters distinct
  public static InstanceTrace begin(
      @Nullable TraceContext parent, Sampling sampling, long seed, long key, long timeMs) {
    long high = parent == null ? draw(seed, key, timeMs, 1) : parent.traceHigh();
    long low = parent == null ? draw(seed, key, timeMs, 2) : parent.traceLow();
    int flags = parent == null ? 0 : parent.flags() & TraceContext.RANDOM;
    if (sampling.takes(low, parent)) flags |= TraceContext.SAMPLED;
    var context =
        new TraceContext(
            high, low, draw(seed, key, timeMs, 3), flags, parent == null ? "" : parent.state());
    return new InstanceTrace(context, parent == null ? 0 : parent.spanId(), false);
  }

  /// Returns the trace of an instance that one of this instance's call activities has created.
  public InstanceTrace call(long callerKey, long calledKey) {
    return new InstanceTrace(context.withSpan(spanOf(calledKey)), spanOf(callerKey), true);
  }

  /// The span id of an element instance or an incident in this process instance.
  public long spanOf(long key) {
    return notZero(mix(context.spanId() + GAMMA * key));
  }

  /// Derives an ID as the sum of two mixes. A single mix could be inverted to reveal the seed,
  /// which FEEL also uses for random numbers.
  private static long draw(long seed, long key, long timeMs, int which) {
    long own = mix(seed + GAMMA * which);
    return notZero(mix(own ^ key) + mix(mix(own) + timeMs));
  }

  /// The finalizer of SplitMix64, a bijection.
  private static long mix(long value) {
    long z = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }

  private static long notZero(long id) {
    return id == 0 ? GAMMA : id;
  }
}
