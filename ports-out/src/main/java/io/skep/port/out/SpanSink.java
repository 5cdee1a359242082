package io.skep.port.out;

import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.process.trace.EndedSpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Receives the finished tracing spans of process instances and connectors, and exports them.
public interface SpanSink {
  /// The sink of a broker that does not trace.
  SpanSink OFF = new SpanSink() {};

  /// The configured sampling, `null` if this broker does not trace.
  default @Nullable Sampling sampling() {
    return null;
  }

  default boolean isOn() {
    return sampling() != null;
  }

  /// Queues the spans of a committed turn, and drops those that do not fit. Called on any thread,
  /// and never blocks.
  default void accept(List<EndedSpan> spans) {}

  /// Queues the span of a connector's request, or drops it if the queue is full. Never blocks.
  default void accept(CallSpan span) {}

  /// Returns the status of the export.
  default Report report() {
    return new Report(0, 0, 0, "");
  }

  /// Sends the queued spans for at most a few seconds, and stops.
  default void stop() {}

  /// Counts of spans since the start.
  ///
  /// @param dropped because the queue was full, or because the receiver has refused them
  /// @param queued currently in the queue
  /// @param problem why the last request has failed; empty if it has not
  record Report(long sent, long dropped, int queued, String problem) {}
}
