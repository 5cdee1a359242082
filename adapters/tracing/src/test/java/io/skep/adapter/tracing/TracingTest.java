package io.skep.adapter.tracing;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Any;
import com.google.rpc.Code;
import com.google.rpc.RetryInfo;
import com.sun.net.httpserver.HttpServer;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.context.Context;
import io.opentelemetry.proto.collector.trace.v1.ExportTracePartialSuccess;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import io.opentelemetry.sdk.trace.samplers.SamplingDecision;
import io.skep.domain.Seeds;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.ModelBuilder;
import io.skep.domain.engine.admin.envelope.TracedCommand;
import io.skep.domain.engine.kernel.trace.ConfigureTracing;
import io.skep.domain.engine.kernel.trace.Sampling;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.trace.EndedSpan;
import io.skep.harness.Await;
import io.skep.port.out.SpanSink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(180)
class TracingTest {
  private static final InetSocketAddress LOCAL =
      new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);

  /// The start event, an incident, the task and the process.
  private static final List<EndedSpan> SPANS = spans();

  private final BlockingQueue<ResourceSpans> received = new LinkedBlockingQueue<>();

  /// The receiver takes its next status from here, and waits for it.
  private final BlockingQueue<Integer> statuses = new LinkedBlockingQueue<>();

  /// When each request has arrived, by [System#nanoTime].
  private final BlockingQueue<Long> arrivals = new LinkedBlockingQueue<>();

  private volatile byte[] responseBody = {};
  private volatile String retryAfter;
  private volatile String authorization;
  private HttpServer receiver;
  private SpanSink sink = SpanSink.OFF;

  private static List<EndedSpan> spans() {
    var engine = new EngineFixture();
    engine.process(new ConfigureTracing(Sampling.of(true, 1)));
    engine.deploy(ModelBuilder.process("order").start("start").task("pay"));
    engine.process(
        new TracedCommand(
            EngineFixture.createCommand("order", "{\"card\":\"private\"}"),
            new TraceContext(1, 2, 3, 1, "a=1,b=2")));
    var job = engine.activate("pay");
    engine.process(new FailJob(job.key(), 0, 0, "private", EngineFixture.json("{}")));
    engine.cancel(job.processInstanceKey());
    return engine.spans();
  }

  @BeforeEach
  void listen() throws IOException {
    receiver = HttpServer.create(LOCAL, 0);
    receiver.createContext(
        "/v1/traces",
        exchange -> {
          authorization = exchange.getRequestHeaders().getFirst("authorization");
          arrivals.add(System.nanoTime());
          boolean isGzip = "gzip".equals(exchange.getRequestHeaders().getFirst("content-encoding"));
          var body = exchange.getRequestBody();
          var request =
              ExportTraceServiceRequest.parseFrom(isGzip ? new GZIPInputStream(body) : body);
          int status = nextStatus();
          if (status == 200) received.addAll(request.getResourceSpansList());
          if (retryAfter != null) exchange.getResponseHeaders().add("Retry-After", retryAfter);
          exchange.sendResponseHeaders(status, 0);
          exchange.getResponseBody().write(responseBody);
          exchange.close();
        });
    receiver.start();
  }

  private int nextStatus() throws IOException {
    try {
      return statuses.take();
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  @AfterEach
  void stop() {
    statuses.add(400);
    sink.stop();
    receiver.stop(0);
  }

  /// @param properties each as `name=value`, without `otel.`
  private void start(String... properties) {
    start(
        new TracingSettings(null, null, null, Map.of("service.name", "skep"), 1 << 20), properties);
  }

  private void start(TracingSettings settings, String... properties) {
    var all = new HashMap<String, String>();
    all.put("otel.exporter.otlp.endpoint", "http://127.0.0.1:" + receiver.getAddress().getPort());
    all.put("otel.exporter.otlp.timeout", "2m");
    all.put("otel.bsp.schedule.delay", "0");
    for (String each : properties) all.put("otel." + each.split("=", 2)[0], each.split("=", 2)[1]);
    sink = Tracing.start(settings, all);
  }

  private SpanSink.Report await(Predicate<SpanSink.Report> condition) throws InterruptedException {
    return Await.within(Duration.ofMinutes(3))
        .every(5)
        .value(sink::report, condition, last -> "Expected another report than " + last);
  }

  private static Map<String, String> texts(List<KeyValue> attributes) {
    return attributes.stream()
        .collect(Collectors.toMap(KeyValue::getKey, each -> each.getValue().getStringValue()));
  }

  @Test
  void shouldSendSpansWithoutValuesOrMessages() throws Exception {
    // given
    start("service.name=orders", "exporter.otlp.headers=authorization=Bearer%20t");
    statuses.add(200);

    // when
    sink.accept(SPANS);

    // then
    ResourceSpans batch = received.poll(2, MINUTES);
    List<Span> spans = batch.getScopeSpans(0).getSpansList();
    assertEquals(
        List.of("start", "incident pay", "pay", "order"),
        spans.stream().map(Span::getName).toList());
    assertEquals("orders", texts(batch.getResource().getAttributesList()).get("service.name"));
    assertEquals("Bearer t", authorization);
    Span task = spans.get(2);
    assertEquals(Status.StatusCode.STATUS_CODE_ERROR, spans.get(1).getStatus().getCode());
    assertEquals(task.getSpanId(), spans.get(1).getParentSpanId());
    assertEquals("a=1,b=2", task.getTraceState());
    assertEquals(
        List.of("job.activated", "job.failed", "incident.created", "incident.resolved"),
        task.getEventsList().stream().map(Span.Event::getName).toList());
    Map<String, String> attributes = texts(task.getAttributesList());
    assertEquals("SERVICE_TASK", attributes.get("skep.element.type"));
    assertEquals("pay", attributes.get("skep.job.type"));
    assertEquals("terminated", attributes.get("skep.outcome"));
    assertFalse(batch.toString().contains("private"));
  }

  @Test
  void shouldSendByGrpcToWhereItsOwnKeysSay() throws Exception {
    // given
    var service =
        new TraceServiceGrpc.TraceServiceImplBase() {
          @Override
          public void export(
              ExportTraceServiceRequest request, StreamObserver<ExportTraceServiceResponse> to) {
            received.addAll(request.getResourceSpansList());
            to.onNext(ExportTraceServiceResponse.getDefaultInstance());
            to.onCompleted();
          }
        };
    Server server = NettyServerBuilder.forAddress(LOCAL).addService(service).build().start();
    try {
      String endpoint = "http://127.0.0.1:" + server.getPort();
      start(
          new TracingSettings(endpoint, "grpc", 0.5, Map.of(), 1 << 20),
          "traces.sampler=xray",
          "exporter.otlp.compression=gzip");

      // when
      sink.accept(SPANS);

      // then
      assertEquals(4, received.poll(2, MINUTES).getScopeSpans(0).getSpansCount());
      assertEquals(Sampling.of(true, 0.5), sink.sampling());
    } finally {
      server.shutdownNow();
    }
  }

  @Test
  @Tag("slow")
  void shouldKeepWhatFitsWhileTheReceiverIsAwayAndRecover() throws Exception {
    // given
    start("bsp.max.queue.size=6");
    statuses.add(503);
    sink.accept(SPANS);
    String problem = await(report -> !report.problem().isEmpty()).problem();

    // when: the receiver hangs meanwhile
    sink.accept(SPANS);
    SpanSink.Report full = sink.report();
    statuses.addAll(List.of(200, 200));

    // then
    assertTrue(problem.contains("it responded with status 503"), problem);
    assertEquals(List.of(6, 2L), List.of(full.queued(), full.dropped()));
    assertEquals(new SpanSink.Report(6, 2, 0, ""), await(report -> report.queued() == 0));
  }

  @Test
  void shouldBoundTheQueueByBytesAndSayThatTheReceiverIsSlow() {
    // given
    start(new TracingSettings(null, null, null, Map.of(), 10_000));

    // when
    for (int i = 0; i < 1_000; i++) sink.accept(SPANS);

    // then
    assertTrue(sink.report().queued() < 50, sink.report()::toString);
    assertTrue(sink.report().problem().contains("too slowly"), sink.report()::toString);
    statuses.add(200);
  }

  @Test
  void shouldDropWhatTheReceiverRefuses() throws Exception {
    // given
    start();
    statuses.add(401);

    // when
    sink.accept(SPANS);

    // then
    assertTrue(await(report -> report.dropped() == 4).problem().contains("401"));
  }

  private static ExportTraceServiceResponse partialSuccess(long rejected) {
    var partial =
        ExportTracePartialSuccess.newBuilder()
            .setRejectedSpans(rejected)
            .setErrorMessage("private");
    return ExportTraceServiceResponse.newBuilder().setPartialSuccess(partial).build();
  }

  @ParameterizedTest
  @CsvSource({"3, 3", "0, 0", "-1, 0", "99, 4"})
  void shouldCountTheSpansThatAPartialSuccessRejects(long rejected, long dropped) throws Exception {
    start();
    responseBody = partialSuccess(rejected).toByteArray();
    statuses.add(200);

    sink.accept(SPANS);

    SpanSink.Report report = await(last -> last.queued() == 0);
    assertEquals(List.of(4 - dropped, dropped), List.of(report.sent(), report.dropped()));
    assertEquals(dropped > 0, report.problem().contains("rejected %d of 4".formatted(dropped)));
    assertFalse(report.problem().contains("private"));
  }

  @Test
  void shouldTolerateAnyResponseBody() {
    Seeds.of(
        Integer.getInteger("seeds", 500),
        random -> {
          byte[] body = partialSuccess(random.nextLong()).toByteArray();
          body[random.nextInt(body.length)] = (byte) random.nextInt();
          Feedback feedback = Feedback.ofBody(body);
          assertTrue(feedback.rejected() >= 0 && !feedback.message().contains("\n"));
        });
  }

  @Test
  @Tag("slow")
  void shouldWaitAsLongAsRetryAfterAsks() throws Exception {
    start();
    retryAfter = "2";
    statuses.addAll(List.of(429, 200));

    sink.accept(SPANS);

    assertEquals(4, await(report -> report.queued() == 0).sent());
    long first = arrivals.take();
    assertTrue(arrivals.take() - first >= Duration.ofSeconds(2).toNanos());
    assertEquals(
        Duration.ofHours(1), Feedback.ofRetryAfter("Fri, 31 Dec 2100 23:59:59 GMT").pause());
    assertEquals(Feedback.NONE, Feedback.ofRetryAfter("soon"));
  }

  @Test
  @Tag("slow")
  void shouldFollowRetryInfoAndPartialSuccessOverGrpc() throws Exception {
    var delay = RetryInfo.newBuilder();
    delay.getRetryDelayBuilder().setSeconds(1);
    var exhausted =
        com.google.rpc.Status.newBuilder()
            .setCode(Code.RESOURCE_EXHAUSTED_VALUE)
            .addDetails(Any.pack(delay.build()))
            .build();
    var service =
        new TraceServiceGrpc.TraceServiceImplBase() {
          @Override
          public void export(
              ExportTraceServiceRequest request, StreamObserver<ExportTraceServiceResponse> to) {
            arrivals.add(System.nanoTime());
            if (arrivals.size() == 1) {
              to.onError(StatusProto.toStatusRuntimeException(exhausted));
            } else {
              to.onNext(partialSuccess(3));
              to.onCompleted();
            }
          }
        };
    Server server = NettyServerBuilder.forAddress(LOCAL).addService(service).build().start();
    try {
      start(
          "exporter.otlp.protocol=GRPC",
          "exporter.otlp.endpoint=http://127.0.0.1:" + server.getPort());

      sink.accept(SPANS);

      SpanSink.Report report = await(last -> last.queued() == 0);
      assertEquals(List.of(1L, 3L), List.of(report.sent(), report.dropped()));
      long first = arrivals.take();
      assertTrue(arrivals.take() - first >= Duration.ofSeconds(1).toNanos());
    } finally {
      server.shutdownNow();
    }
  }

  @Test
  void shouldAcceptEnumValuesInAnyCase() throws Exception {
    start(
        "traces.sampler=ALWAYS_ON",
        "traces.exporter=OTLP",
        "exporter.otlp.protocol=HTTP/Protobuf",
        "exporter.otlp.compression=GZIP");
    statuses.add(200);

    sink.accept(SPANS);

    assertEquals(Sampling.of(false, 1), sink.sampling());
    assertEquals(4, received.poll(2, MINUTES).getScopeSpans(0).getSpansCount());
  }

  @Test
  void shouldSendWhatWaitsWhenItStops() throws Exception {
    // given
    var sent = new LinkedBlockingQueue<QueuedSpan>();
    var target =
        new SpanQueue.Target() {
          @Override
          public SpanQueue.Failure send(List<QueuedSpan> spans) {
            sent.addAll(spans);
            return null;
          }

          @Override
          public void close() {}
        };
    var limits = new SpanQueue.Limits(100, 1 << 20, 100, Duration.ofDays(1));
    SpanQueue queue = SpanQueue.start(Sampling.of(true, 1), limits, target);
    queue.accept(SPANS);

    // when
    queue.stop();

    // then
    assertEquals(new QueuedSpan.OfElement(SPANS.getFirst()), sent.take());
  }

  @ParameterizedTest
  @CsvSource({"sdk.disabled=true", "traces.exporter=none"})
  void shouldStayOffIfTheVariablesSaySo(String property) {
    start(property);

    assertSame(SpanSink.OFF, sink);
  }

  @ParameterizedTest
  @CsvSource({
    "traces.sampler=xray, OTEL_TRACES_SAMPLER",
    "traces.exporter=zipkin, OTEL_TRACES_EXPORTER",
    "exporter.otlp.protocol=http/json, http/json",
    "exporter.otlp.endpoint=collector, endpoint",
    "exporter.otlp.headers=Bearer private, otel.exporter.otlp.headers",
    "bsp.max.queue.size=0, OTEL_BSP_MAX_QUEUE_SIZE"
  })
  void shouldRefuseWhatItCannotUse(String property, String named) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> start(property)).getMessage();

    assertTrue(message.contains(named) && !message.contains("private"), message);
  }

  @Test
  void shouldSampleTheTracesThatTheSdkDoes() {
    start("traces.sampler=traceidratio", "traces.sampler.arg=0.3");
    Sampler sdk = Sampler.traceIdRatioBased(0.3);

    Seeds.of(
        Integer.getInteger("seeds", 500),
        random -> {
          var parent = new TraceContext(1, random.nextLong(), 1, random.nextInt(2), "");
          var result =
              sdk.shouldSample(
                  Context.root(),
                  parent.traceId(),
                  "",
                  SpanKind.INTERNAL,
                  Attributes.empty(),
                  List.of());
          assertEquals(
              result.getDecision() == SamplingDecision.RECORD_AND_SAMPLE,
              sink.sampling().takes(parent.traceLow(), parent));
        });
  }
}
