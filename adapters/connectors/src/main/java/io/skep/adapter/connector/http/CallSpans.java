package io.skep.adapter.connector.http;

import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.Redaction;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.port.out.CallSpan;
import io.skep.port.out.SpanSink;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpRequest;
import org.jspecify.annotations.Nullable;

/// Records a client span for each request that a job's thread sends. [GuardedHttp] does this for
/// HTTP. A connector with another protocol calls [#begin] itself.
public final class CallSpans {
  private static final ScopedValue<Scope> SCOPE = ScopedValue.newInstance();

  private record Scope(SpanSink sink, TraceContext parent, CallSpan.Job job, Redaction redaction) {}

  private CallSpans() {}

  /// Runs a job's work, and records its requests if the job's trace is sampled.
  ///
  /// @param parent the span of the job's element; `null` if the job has no trace
  public static <T> T during(
      SpanSink sink,
      @Nullable TraceContext parent,
      CallSpan.Job job,
      Redaction redaction,
      Supplier<T> work) {
    if (!sink.isOn() || parent == null || !parent.isSampled()) return work.get();
    return ScopedValue.where(SCOPE, new Scope(sink, parent, job, redaction)).call(work::get);
  }

  /// Begins the span of a request. Outside a traced job, the span records nothing.
  ///
  /// @param operation the span's name, such as `POST` or `SMTP`
  /// @param scheme in lower case, such as `https` or `smtp`
  public static Span begin(String operation, String scheme, String host, int port) {
    Scope scope = SCOPE.isBound() ? SCOPE.get() : null;
    return new Span(scope, new CallSpan.Request(operation, scheme, host, port));
  }

  /// A request in progress. Closing it ends the span.
  public static final class Span implements AutoCloseable {
    private final @Nullable Scope scope;
    private final CallSpan.Request request;
    private final long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final long startMs = Instant.now().toEpochMilli();
    private final long startNanos = System.nanoTime();
    private int status;
    private @Nullable String error;

    private Span(@Nullable Scope scope, CallSpan.Request request) {
      this.scope = scope;
      this.request = request;
    }

    /// If the request passes on the job's trace, makes this span the parent of the server's span.
    void propagate(HttpRequest outgoing) {
      Header header = outgoing.getFirstHeader(TraceContext.PARENT_HEADER);
      if (scope != null && header != null && scope.parent().traceparent().equals(header.getValue()))
        outgoing.setHeader(TraceContext.PARENT_HEADER, scope.parent().withSpan(id).traceparent());
    }

    void responded(int httpStatus) {
      status = httpStatus;
      if (httpStatus >= 400) error = Integer.toString(httpStatus);
    }

    /// Marks the request as failed, with the exception's code or else its class. The message is not
    /// recorded.
    ///
    /// @return the exception
    public <E extends Exception> E failed(E exception) {
      if (error != null) return exception;
      String code = exception instanceof ConnectorException known ? known.code() : null;
      if (code == null) error = exception.getClass().getSimpleName();
      // In a span, the number would look like a status that the server has sent.
      else error = code.equals(GuardedHttp.NO_ANSWER) ? "NO_RESPONSE" : code;
      return exception;
    }

    @Override
    public void close() {
      if (scope == null) return;
      Redaction redaction = scope.redaction();
      String host = redaction.of(request.host());
      scope
          .sink()
          .accept(
              new CallSpan(
                  scope.parent().withSpan(id),
                  scope.parent().spanId(),
                  scope.job(),
                  new CallSpan.Request(request.operation(), request.scheme(), host, request.port()),
                  startMs,
                  startMs + (System.nanoTime() - startNanos) / 1_000_000,
                  status,
                  error == null ? null : redaction.of(error)));
    }
  }
}
