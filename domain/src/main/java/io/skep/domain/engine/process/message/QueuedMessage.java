package io.skep.domain.engine.process.message;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A message in the queue of a subscription. It has all that its delivery needs, because the
/// published message can expire in the meantime.
///
/// @param isNarrowed whether the message has a business ID, which is then the subscription's
/// @param request the request of a sender who waits for the result, or 0
/// @param trace the span that published the message, if it is known
@NullMarked
public record QueuedMessage(
    long messageKey,
    JsonObject variables,
    boolean isNarrowed,
    long request,
    @Nullable TraceContext trace) {

  /// Whether this message is older than another message or a subscription of the same slot.
  boolean isOlderThan(long key) {
    return Routing.counterOf(messageKey) < Routing.counterOf(key);
  }

  static QueuedMessage of(long messageKey, MessageContent content, long request) {
    return new QueuedMessage(
        messageKey, content.variables(), !content.businessId().isEmpty(), request, content.trace());
  }
}
