package io.skep.domain.engine.process.message;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.json.JsonObject;

/// What was published.
///
/// @param correlationKey empty if it is for no particular instance: then it can only start some
/// @param timeToLiveMs how long it is kept for those who do not wait yet; 0 or less if it is not
/// @param deadlineMs the end of that, epoch milliseconds
/// @param messageId unique for the name and correlation key as long as it is kept, or empty
/// @param businessId only instances with it take the message, and it starts such ones; or empty
/// @param trace the span that has published it, `null` if that is not known
public record MessageContent(
    String name,
    String correlationKey,
    long timeToLiveMs,
    long deadlineMs,
    String messageId,
    JsonObject variables,
    String tenantId,
    String businessId,
    TraceContext trace) {

  MessageContent with(String otherBusinessId, TraceContext otherTrace) {
    return new MessageContent(
        name,
        correlationKey,
        timeToLiveMs,
        deadlineMs,
        messageId,
        variables,
        tenantId,
        otherBusinessId,
        otherTrace);
  }

  /// Who may wait for it.
  public Address address() {
    return new Address(tenantId, name, correlationKey);
  }

  /// Epoch milliseconds, by the clock of the correlation key's partition.
  long publishedAtMs() {
    return deadlineMs - Math.max(0, timeToLiveMs);
  }

  boolean isKept() {
    return timeToLiveMs > 0;
  }

  void write(StateWriter out) {
    out.writeText(name)
        .writeText(correlationKey)
        .writeLong(timeToLiveMs)
        .writeLong(deadlineMs)
        .writeText(messageId)
        .writeBytes(variables.text())
        .writeText(tenantId);
  }

  static MessageContent read(StateReader in) {
    return new MessageContent(
        in.readText(),
        in.readText(),
        in.readLong(),
        in.readLong(),
        in.readText(),
        JsonObject.ofCanonical(in.readBytes()),
        in.readText(),
        "",
        null);
  }
}
