package io.skep.adapter.tracing;

import static java.util.Objects.requireNonNullElse;

import io.opentelemetry.exporter.internal.FailedExportException.GrpcExportException;
import io.opentelemetry.exporter.internal.FailedExportException.HttpExportException;
import io.opentelemetry.exporter.internal.RetryUtil;
import io.opentelemetry.exporter.otlp.internal.OtlpSpanExporterProvider;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.GrpcResponse;
import io.opentelemetry.sdk.common.export.GrpcStatusCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// An OTLP receiver, reached by the SDK's exporter. For one thread.
final class Receiver implements SpanQueue.Target {
  static final String HTTP = "http/protobuf";

  /// The exporter would write a stack trace for each try. Held, so that its level stays.
  private static final Logger EXPORTER_LOG = Logger.getLogger("io.opentelemetry.exporter");

  /// Limits the wait for a receiver that sends response headers and then stalls. The SDK's timeout
  /// no longer applies at that point.
  private static final long LONGEST_WAIT_SECONDS = 120;

  private static final int PROXY_AUTHENTICATION_REQUIRED = 407;

  private final SpanExporter exporter;
  private final Senders senders;
  private final SpanMapper mapper;

  private Receiver(SpanExporter exporter, Senders senders, SpanMapper mapper) {
    this.exporter = exporter;
    this.senders = senders;
    this.mapper = mapper;
  }

  /// @param senders the component loader of the configuration
  static Receiver of(ConfigProperties config, Senders senders, SpanMapper mapper) {
    EXPORTER_LOG.setLevel(Level.OFF);
    senders.use(config);
    return new Receiver(new OtlpSpanExporterProvider().createExporter(config), senders, mapper);
  }

  static String protocol(ConfigProperties config) {
    return requireNonNullElse(property(config, "protocol"), HTTP);
  }

  /// A property of the exporter: that for traces, else that for all signals.
  static @Nullable String property(ConfigProperties config, String name) {
    String own = config.getString("otel.exporter.otlp.traces." + name);
    return own != null ? own : config.getString("otel.exporter.otlp." + name);
  }

  @Override
  public SpanQueue.@Nullable Failure send(List<QueuedSpan> spans) throws InterruptedException {
    senders.reconnect();
    CompletableResultCode result =
        exporter.export(spans.stream().map(span -> span.map(mapper)).toList());
    var done = new CountDownLatch(1);
    result.whenComplete(done::countDown);
    if (!done.await(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS))
      return new SpanQueue.Failure("its response timed out", true);
    Feedback feedback = senders.takeFeedback();
    if (!result.isSuccess()) return failure(result.getFailureThrowable(), feedback);
    if (feedback.rejected() == 0) return null;
    String reason =
        "it rejected %d of %d spans"
            .formatted(Math.min(feedback.rejected(), spans.size()), spans.size());
    return new SpanQueue.Failure(reason, false, feedback);
  }

  /// Includes neither the receiver's text nor its address, because `/health` is public.
  private static SpanQueue.Failure failure(@Nullable Throwable thrown, Feedback feedback) {
    HttpResponse http = thrown instanceof HttpExportException e ? e.getResponse() : null;
    if (http != null) {
      int status = http.getStatusCode();
      if (status == PROXY_AUTHENTICATION_REQUIRED)
        return new SpanQueue.Failure(Obstacles.refusal("407"), true);
      return new SpanQueue.Failure(
          "it responded with status " + status,
          RetryUtil.retryableHttpResponseCodes().contains(status),
          feedback);
    }
    GrpcResponse grpc = thrown instanceof GrpcExportException e ? e.getResponse() : null;
    String obstacle = grpc == null ? Obstacles.of(thrown) : feedback.message();
    if (obstacle != null && !obstacle.isEmpty()) return new SpanQueue.Failure(obstacle, true);
    if (grpc != null) {
      GrpcStatusCode code = grpc.getStatusCode();
      boolean isPassing =
          switch (code) {
            case CANCELLED, DEADLINE_EXCEEDED, ABORTED, OUT_OF_RANGE, UNAVAILABLE, DATA_LOSS ->
                true;
            // Without a pause it can mean that the request is too large, which would block the
            // queue.
            case RESOURCE_EXHAUSTED -> feedback.pause() != null;
            default -> false;
          };
      return new SpanQueue.Failure("the call failed with " + code, isPassing, feedback);
    }
    Throwable cause = thrown == null ? null : requireNonNullElse(thrown.getCause(), thrown);
    while (cause != null && cause.getCause() != null && !(cause instanceof IOException))
      cause = cause.getCause();
    String kind = cause == null ? "no answer" : cause.getClass().getSimpleName();
    return new SpanQueue.Failure("it cannot be reached (%s)".formatted(kind), true);
  }

  @Override
  public void close() {
    var _ = exporter.shutdown();
  }
}
