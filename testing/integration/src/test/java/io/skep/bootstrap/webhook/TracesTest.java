package io.skep.bootstrap.webhook;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.sun.net.httpserver.HttpServer;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.skep.harness.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A whole broker with two partitions that sends to a receiver of this test.
@Timeout(300)
@Tag("slow")
@Tag("connectors")
class TracesTest {
  private static final String CALLERS_SPAN = "b7ad6b7169203331";

  private static final String CALLING =
      """
      <serviceTask id='call'><extensionElements>
        <zeebe:taskDefinition type='io.camunda:http-json:1'/>
        <zeebe:ioMapping>
          <zeebe:input target='method' source='GET'/><zeebe:input target='url' source='ADDRESS/shop'/>
        </zeebe:ioMapping>
      </extensionElements></serviceTask>
      <sequenceFlow id='a' sourceRef='hook' targetRef='call'/>
      <sequenceFlow id='b' sourceRef='call' targetRef='send'/>
      <intermediateThrowEvent id='send'><extensionElements>
        <zeebe:taskDefinition type='io.camunda:sendMessage:1'/>
        <zeebe:ioMapping><zeebe:input target='messageName' source='told'/></zeebe:ioMapping>
      </extensionElements><messageEventDefinition/></intermediateThrowEvent>""";

  private static final String TOLD =
      """
      <message id='m' name='told'></message>
      <startEvent id='on'><messageEventDefinition messageRef='m'/></startEvent>""";

  /// By trace id and name.
  private static final Map<String, CompletableFuture<Span>> SPANS = new ConcurrentHashMap<>();

  private static final CompletableFuture<List<String>> SEEN_BY_SHOP = new CompletableFuture<>();

  @TempDir static Path directory;
  private static HttpServer receiver;
  private static WebhookBroker broker;

  @BeforeAll
  static void start() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    receiver.createContext(
        "/v1/traces",
        exchange -> {
          var request = ExportTraceServiceRequest.parseFrom(exchange.getRequestBody());
          for (Span span : request.getResourceSpans(0).getScopeSpans(0).getSpansList())
            slot(hex(span.getTraceId()), span.getName()).complete(span);
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    receiver.createContext(
        "/shop",
        exchange -> {
          var headers = exchange.getRequestHeaders();
          SEEN_BY_SHOP.complete(
              List.of("" + headers.getFirst("traceparent"), "" + headers.getFirst("tracestate")));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    receiver.start();
    broker =
        new WebhookBroker(
            directory,
            "zeebe.broker.cluster.partitionsCount=2",
            "skep.broker.history.enabled=true",
            "skep.broker.recordLog.file=" + directory.resolve("records.jsonl"),
            "skep.connectors.enabled=true",
            "skep.connectors.http.allowedHosts=127.0.0.1",
            "skep.tracing.enabled=true",
            "skep.tracing.endpoint=" + address(),
            "skep.tracing.link=https://traces.example/{traceId}");
  }

  @AfterAll
  static void stop() {
    broker.close();
    receiver.stop(0);
  }

  private static String address() {
    return "http://127.0.0.1:" + receiver.getAddress().getPort();
  }

  private static String hex(ByteString id) {
    return HexFormat.of().formatHex(id.toByteArray());
  }

  private static CompletableFuture<Span> slot(String traceId, String name) {
    return SPANS.computeIfAbsent(traceId + name, _ -> new CompletableFuture<>());
  }

  private static Span span(String traceId, String name) throws Exception {
    return slot(traceId, name).get(2, MINUTES);
  }

  private static String parent(String traceId) {
    return "00-%s-%s-01".formatted(traceId, CALLERS_SPAN);
  }

  private static void deployTask(String id) {
    broker.deploy(
        Models.process(
            id,
            "<startEvent id='start'/><sequenceFlow id='a' sourceRef='start' targetRef='work'/>",
            Models.task("work", id)));
  }

  /// The span that a worker with OpenTelemetry's SDK makes for a job, as the receiver has it.
  private static Span workersSpan(JsonNode headers) throws Exception {
    var getter =
        new TextMapGetter<JsonNode>() {
          @Override
          @SuppressWarnings("deprecation") // the interface has no default for it
          public Iterable<String> keys(JsonNode carrier) {
            return carrier::fieldNames;
          }

          @Override
          public String get(JsonNode carrier, String key) {
            return carrier.path(key).asText(null);
          }
        };
    Context job = W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, getter);
    var exporter = OtlpHttpSpanExporter.builder().setEndpoint(address() + "/v1/traces").build();
    try (var tracers =
        SdkTracerProvider.builder()
            .addSpanProcessor(SimpleSpanProcessor.create(exporter))
            .build()) {
      var span = tracers.get("worker").spanBuilder("charge").setParent(job).startSpan();
      span.end();
      return span(span.getSpanContext().getTraceId(), "charge");
    }
  }

  @Test
  void shouldPutAWorkersSpanBeneathItsTaskAndTheInstanceBeneathTheGrpcCall() throws Exception {
    // given
    String traceId = "1".repeat(32);
    deployTask("called");
    var metadata = new Metadata();
    metadata.put(Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER), parent(traceId));
    metadata.put(Metadata.Key.of("tracestate", Metadata.ASCII_STRING_MARSHALLER), "shop=7");
    ManagedChannel channel =
        ManagedChannelBuilder.forAddress("127.0.0.1", broker.embedded().gatewayPort())
            .usePlaintext()
            .build();
    Span worker;

    // when
    try {
      var gateway = GatewayGrpc.newBlockingStub(channel);
      gateway
          .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
          .createProcessInstance(
              CreateProcessInstanceRequest.newBuilder()
                  .setBpmnProcessId("called")
                  .setVersion(-1)
                  .setOperationReference(7)
                  .build());
      var poll =
          ActivateJobsRequest.newBuilder()
              .setType("called")
              .setWorker("w")
              .setMaxJobsToActivate(1)
              .setTimeout(600_000)
              .setRequestTimeout(100_000);
      ActivatedJob job = gateway.activateJobs(poll.build()).next().getJobs(0);
      worker = workersSpan(WebhookBroker.parse(job.getCustomHeaders()));
      gateway.completeJob(CompleteJobRequest.newBuilder().setJobKey(job.getKey()).build());
    } finally {
      channel.shutdownNow();
    }

    // then
    assertEquals(traceId, hex(worker.getTraceId()));
    assertEquals("shop=7", worker.getTraceState());
    assertEquals(span(traceId, "work").getSpanId(), worker.getParentSpanId());
    assertEquals(span(traceId, "called").getSpanId(), span(traceId, "work").getParentSpanId());
    assertEquals(CALLERS_SPAN, hex(span(traceId, "called").getParentSpanId()));
  }

  @Test
  void shouldShowTheSameTraceIdEverywhereAndIgnoreAMalformedHeader() throws Exception {
    // given
    deployTask("polled");

    // when
    String key =
        broker
            .json(
                "POST /v2/process-instances",
                "{'processDefinitionId':'polled'}",
                "traceparent: " + parent("0".repeat(32)))
            .path("processInstanceKey")
            .asText();
    JsonNode job =
        broker
            .json(
                "POST /v2/jobs/activation",
                "{'type':'polled','timeout':600000,'maxJobsToActivate':1,'requestTimeout':100000}")
            .at("/jobs/0");
    broker.send("POST /v2/process-instances/%s/cancellation".formatted(key), "");

    // then
    String traceId = hex(workersSpan(job.path("customHeaders")).getTraceId());
    assertEquals(ByteString.EMPTY, span(traceId, "polled").getParentSpanId());
    assertEquals(
        "{\"traceId\":\"%s\",\"url\":\"https://traces.example/%s\"}".formatted(traceId, traceId),
        broker.json("GET /v2/process-instances/%s/trace".formatted(key), "").toString());
    JsonNode found =
        broker.json(
            "POST /v2/process-instances/search", "{'filter':{'traceId':'%s'}}".formatted(traceId));
    assertEquals(List.of(key), found.path("items").findValuesAsText("processInstanceKey"));
    assertNotNull(record(traceId, "\"ELEMENT_ACTIVATING\"", "\"PROCESS\""));
    assertTrue(broker.metrics().contains("skep_spans_dropped_total 0"));
    assertTrue(broker.metrics().contains("\nskep_spans_failing 0"));
  }

  private static String record(String... parts) throws Exception {
    return Await.within(Duration.ofMinutes(4))
        .every(10)
        .value(
            () ->
                Files.readAllLines(directory.resolve("records.jsonl")).stream()
                    .filter(line -> List.of(parts).stream().allMatch(line::contains))
                    .findFirst(),
            Optional::isPresent,
            _ -> "Expected a record with " + List.of(parts))
        .orElseThrow();
  }

  @Test
  void shouldGoFromAWebhookThroughConnectorsToTheInstanceThatAMessageStarts() throws Exception {
    // given
    String traceId = "2".repeat(32);
    String hook = "<startEvent id='hook'>%s</startEvent>".formatted(Models.webhook("traced"));
    broker.deploy(Models.process("told", TOLD));
    broker.deploy(Models.process("hooked", hook, CALLING.replace("ADDRESS", address())));

    // when
    int status =
        broker.status("traced", "{}", "traceparent: " + parent(traceId), "tracestate: a=1");

    // then
    assertEquals(200, status);
    assertEquals(CALLERS_SPAN, hex(span(traceId, "hooked").getParentSpanId()));
    assertEquals(span(traceId, "call").getSpanId(), span(traceId, "GET").getParentSpanId());
    assertEquals(
        List.of("00-%s-%s-01".formatted(traceId, hex(span(traceId, "GET").getSpanId())), "a=1"),
        SEEN_BY_SHOP.get());
    assertEquals(span(traceId, "send").getSpanId(), span(traceId, "told").getParentSpanId());
  }

  @Test
  void shouldContinueTheTraceOfARestCall() throws Exception {
    // given
    String traceId = "3".repeat(32);
    broker.deploy(Models.process("plain", "<startEvent id='start'/>"));

    // when
    broker.json(
        "POST /v2/process-instances",
        "{'processDefinitionId':'plain'}",
        "traceparent: " + parent(traceId));

    // then
    assertEquals(CALLERS_SPAN, hex(span(traceId, "plain").getParentSpanId()));
  }
}
