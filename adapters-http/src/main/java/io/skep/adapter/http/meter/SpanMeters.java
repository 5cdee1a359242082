package io.skep.adapter.http.meter;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.skep.port.out.SpanSink;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;

/// Meters of the delivery of spans. A process that does not trace has none.
@Singleton
public final class SpanMeters {
  private final SpanSink sink;

  @Inject
  public SpanMeters(MeterRegistry registry, Optional<SpanSink> spans) {
    sink = spans.orElse(SpanSink.OFF);
    if (!sink.isOn()) return;
    FunctionCounter.builder("skep_spans_sent", sink, its -> (double) its.report().sent())
        .description("Spans that the OTLP receiver has accepted")
        .register(registry);
    FunctionCounter.builder("skep_spans_dropped", sink, its -> (double) its.report().dropped())
        .description("Spans dropped because the queue was full or the receiver rejected them")
        .register(registry);
    Gauge.builder("skep_spans_queued", sink, its -> its.report().queued())
        .description("Spans waiting to be sent")
        .register(registry);
    Gauge.builder("skep_spans_failing", sink, its -> its.report().problem().isEmpty() ? 0 : 1)
        .description(
            "1 while the OTLP receiver is unreachable, rejects spans or is too slow, else 0")
        .register(registry);
  }

  /// Why spans do not get to the receiver, empty if they do.
  public String problem() {
    return sink.report().problem();
  }
}
