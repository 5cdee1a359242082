package io.skep.port.out;

import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.process.trace.EndedSpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Where the spans of process instances go.
public interface SpanSink {
  /// Of a broker that does not trace.
  SpanSink OFF = new SpanSink() {};

  /// How this broker is configured to sample, `null` if it does not trace.
  default @Nullable Sampling sampling() {
    return null;
  }

  default boolean isOn() {
    return sampling() != null;
  }

  /// Takes the spans of a committed turn, or drops those that there is no room for. Called on any
  /// thread, and never waits.
  default void accept(List<EndedSpan> spans) {}

  /// Takes the span of a connector's request, or drops it if the queue is full. Never waits.
  default void accept(CallSpan span) {}

  /// How the delivery goes.
  default Report report() {
    return new Report(0, 0, 0, "");
  }

  /// Sends what it has within a few seconds, and ends.
  default void stop() {}

  /// Counts of spans since the start.
  ///
  /// @param dropped for want of room, or because the receiver has refused them
  /// @param queued that wait now
  /// @param problem why the last request has failed; empty if it has not
  record Report(long sent, long dropped, int queued, String problem) {}
}
