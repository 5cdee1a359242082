package io.skep.adapter.connector.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Redaction;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.port.out.CallSpan;
import io.skep.port.out.SpanSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.junit.jupiter.api.Test;

class CallSpansTest {
  private static final TraceContext SAMPLED = new TraceContext(1, 2, 3, 1, "");
  private static final CallSpan.Job JOB = new CallSpan.Job(7, "type", "tenant", 8, "task");

  private final List<CallSpan> spans = new ArrayList<>();
  private final Redaction redaction = new Redaction();
  private final SpanSink sink =
      new SpanSink() {
        @Override
        public Sampling sampling() {
          return Sampling.of(true, 1);
        }

        @Override
        public void accept(CallSpan span) {
          spans.add(span);
        }
      };

  private void call(TraceContext parent, Consumer<CallSpans.Span> request) {
    CallSpans.during(
        sink,
        parent,
        JOB,
        redaction,
        () -> {
          try (var span = CallSpans.begin("POST", "https", "private-name.example.com", 443)) {
            request.accept(span);
          }
          return true;
        });
  }

  @Test
  void shouldRecordNothingWithoutASampledTrace() {
    call(null, _ -> {});
    call(new TraceContext(1, 2, 3, 0, ""), _ -> {});
    CallSpans.begin("GET", "http", "example.com", 80).close();

    assertEquals(List.of(), spans);
  }

  @Test
  void shouldRecordTheTypeOfAFailureWithoutMessagesOrSecrets() {
    redaction.add("private-name");

    call(SAMPLED, span -> span.failed(new ConnectorException(GuardedHttp.NO_ANSWER, "private")));
    call(SAMPLED, span -> span.failed(new IOException("private")));
    call(
        SAMPLED,
        span -> {
          span.responded(503);
          span.failed(new ConnectorException(GuardedHttp.TOO_LARGE, "private"));
        });

    assertEquals(
        List.of("NO_RESPONSE", "IOException", "503"), spans.stream().map(CallSpan::error).toList());
    assertFalse(spans.toString().contains("private"), spans::toString);
  }

  @Test
  void shouldReplaceOnlyTheJobsOwnTraceparent() {
    var inherited = new BasicHttpRequest("GET", "/");
    inherited.addHeader("traceparent", SAMPLED.traceparent());
    var own = new BasicHttpRequest("GET", "/");
    own.addHeader("traceparent", "own");
    var none = new BasicHttpRequest("GET", "/");

    call(SAMPLED, span -> List.of(inherited, own, none).forEach(span::propagate));

    assertEquals(SAMPLED.spanId(), spans.getFirst().parentSpanId());
    assertEquals(
        spans.getFirst().context().traceparent(),
        inherited.getFirstHeader("traceparent").getValue());
    assertEquals("own", own.getFirstHeader("traceparent").getValue());
    assertNull(none.getFirstHeader("traceparent"));
  }
}
