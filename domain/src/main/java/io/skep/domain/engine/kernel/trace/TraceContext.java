package io.skep.domain.engine.kernel.trace;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Identifies a span across services, as [W3C Trace Context](https://www.w3.org/TR/trace-context/)
/// defines.
///
/// @param traceHigh the first eight bytes of the trace ID
/// @param traceLow its last eight bytes; at least one of the two halves is not 0
/// @param spanId never 0
/// @param flags the bits [#SAMPLED] and [#RANDOM]
/// @param state the header `tracestate`, empty if there is none
public record TraceContext(long traceHigh, long traceLow, long spanId, int flags, String state) {
  /// The name of the header with ids and flags.
  public static final String PARENT_HEADER = "traceparent";

  /// The name of the header with vendors' entries.
  public static final String STATE_HEADER = "tracestate";

  static final int SAMPLED = 1;

  /// The flag by which the creator of the trace ID declares that the ID is random.
  static final int RANDOM = 2;

  private static final int LENGTH = 55;

  /// Parses the trace headers of a request.
  ///
  /// @param tracestate all `tracestate` headers, joined by commas; ignored if malformed
  /// @return `null` if `traceparent` is missing or malformed
  public static @Nullable TraceContext parse(
      @Nullable String traceparent, @Nullable String tracestate) {
    if (traceparent == null) return null;
    String text = traceparent.strip();
    if (!isWellFormed(text)) return null;
    long high = HexFormat.fromHexDigitsToLong(text, 3, 19);
    long low = HexFormat.fromHexDigitsToLong(text, 19, 35);
    long spanId = HexFormat.fromHexDigitsToLong(text, 36, 52);
    if ((high | low) == 0 || spanId == 0) return null;
    int flags = HexFormat.fromHexDigits(text, 53, LENGTH) & (SAMPLED | RANDOM);
    return new TraceContext(high, low, spanId, flags, VendorState.clean(tracestate));
  }

  private static boolean isWellFormed(String text) {
    if (text.length() < LENGTH || text.startsWith("ff")) return false;
    for (int i = 0; i < LENGTH; i++) {
      char c = text.charAt(i);
      boolean isHex = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
      if ((i == 2 || i == 35 || i == 52) ? c != '-' : !isHex) return false;
    }
    // Later versions may have more fields. A comma means that the header was sent twice.
    return text.length() == LENGTH
        || (!text.startsWith("00") && text.charAt(LENGTH) == '-' && text.indexOf(',') < 0);
  }

  /// Whether the spans of this trace are recorded.
  public boolean isSampled() {
    return (flags & SAMPLED) != 0;
  }

  /// The trace id as 32 hex digits.
  public String traceId() {
    return HexFormat.of().toHexDigits(traceHigh) + HexFormat.of().toHexDigits(traceLow);
  }

  /// The value of the header `traceparent`, in version 00.
  public String traceparent() {
    return "00-" + traceId() + "-" + HexFormat.of().toHexDigits(spanId) + "-0" + flags;
  }

  /// Another span of the same trace.
  public TraceContext withSpan(long otherSpanId) {
    return new TraceContext(traceHigh, traceLow, otherSpanId, flags, state);
  }
}
