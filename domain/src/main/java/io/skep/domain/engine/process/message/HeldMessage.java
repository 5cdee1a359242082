package io.skep.domain.engine.process.message;

import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A message that has reached a subscription during a catch-up or a delay, and is neither accepted
/// nor rejected yet. For the correlation key's partition it is still in transit.
///
/// @param publishedAtMs epoch milliseconds; the arrival time until a report supplies the real one
/// @param request as in [MessageSubscriptions#correlate]
/// @param isQueued whether it waits among the causes of its instance, and not for a catch-up
@NullMarked
public record HeldMessage(
    long messageKey,
    long publishedAtMs,
    JsonObject variables,
    long request,
    @Nullable TraceContext trace,
    boolean isQueued) {

  HeldMessage queued() {
    return new HeldMessage(messageKey, publishedAtMs, variables, request, trace, true);
  }

  HeldMessage publishedAt(long atMs) {
    return new HeldMessage(messageKey, atMs, variables, request, trace, isQueued);
  }
}
