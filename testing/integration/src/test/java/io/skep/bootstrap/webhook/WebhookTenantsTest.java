package io.skep.bootstrap.webhook;

import static io.skep.bootstrap.webhook.Models.noneStart;
import static io.skep.bootstrap.webhook.Models.process;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.FailJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.SetVariablesRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.skep.domain.cluster.Routing;
import io.skep.harness.Await;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tenants of one broker: their webhooks, and their rate limit of one request per second over REST,
/// gRPC and webhooks. Each test has its own tenants, with users of the same names.
@Tag("slow")
@Tag("connectors")
class WebhookTenantsTest {
  private static final String PASSWORD = "secret-1";
  private static final long NO_JOB = Routing.key(1, 999_999);

  private static WebhookBroker broker;
  private static ManagedChannel channel;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
    var users = new ArrayList<String>();
    for (String name :
        List.of("rest", "grpc", "hook", "free", "quiet", "blue", "green", "stream", "mcp"))
      users.add(user(name));
    broker =
        new WebhookBroker(
            directory,
            "skep.connectors.enabled=true",
            "camunda.mcp.enabled=true",
            "skep.broker.data.inMemory=true",
            "zeebe.gateway.multiTenancy.enabled=true",
            "skep.gateway.tenantRateLimit.requestsPerSecond=1",
            "skep.gateway.tenantRateLimit.overrides=free=0,blue=0,green=0",
            "skep.access.users=" + Files.write(directory.resolve("users"), users));
    channel =
        ManagedChannelBuilder.forAddress("127.0.0.1", broker.embedded().gatewayPort())
            .proxyDetector(_ -> null)
            .usePlaintext()
            .build();
  }

  @AfterAll
  static void stop() {
    channel.shutdownNow();
    broker.close();
  }

  /// Sends requests until one is rejected.
  private static void flood(BooleanSupplier isRejected) {
    Await.within(Duration.ofMinutes(1))
        .until("a rejection", () -> IntStream.range(0, 5).anyMatch(_ -> isRejected.getAsBoolean()));
  }

  private static HttpResponse<String> flood(int status, Supplier<HttpResponse<String>> request) {
    var responses = new ArrayList<HttpResponse<String>>();
    flood(() -> responses.add(request.get()) && responses.getLast().statusCode() == status);
    return responses.getLast();
  }

  private static HttpResponse<String> publish(String tenantId) {
    return broker.send(
        "POST /v2/messages/publication", "{'name':'m','tenantId':'%s'}".formatted(tenantId));
  }

  /// A tenant's lines of the metric.
  private static List<String> counts(String tenantId) {
    return broker
        .metrics()
        .lines()
        .filter(line -> line.startsWith("skep_tenant_requests_total"))
        .filter(line -> line.contains("tenant=\"" + tenantId + "\""))
        .toList();
  }

  private static void assertNamesTheLimit(String message, String tenantId, String what) {
    String limit =
        "tenant '%s' to stay within its rate limit of 1 %s per second".formatted(tenantId, what);
    assertTrue(message.contains(limit), message);
    assertTrue(message.contains("skep.gateway.tenantRateLimit.requestsPerSecond"), message);
  }

  @Test
  void shouldKeepAnAddressWithItsTenantAndNotRevealTheOwnerToOthers() {
    // given
    String model = process("shop", noneStart("start", "orders"));
    broker.signIn("blue", PASSWORD);
    broker.deploy(model, "blue");

    // when
    broker.signIn("green", PASSWORD);
    String warning = broker.deploy(model, "green").warnings().getFirst();

    // then
    assertEquals("blue", broker.json("POST /inbound/orders", "").path("tenantId").asText());
    assertTrue(warning.contains("another tenant"), warning);
    String listed = broker.json("GET /v2/webhooks", "").toString();
    assertTrue(listed.contains("CONTEXT_TAKEN"), listed);
    assertFalse(listed.contains("blue"), listed);
    assertEquals(404, broker.send("GET /inbound/../v2/webhooks", "").statusCode());
  }

  @Test
  void shouldRejectNewWorkOverRestButLetJobsFinish() {
    // given
    broker.signIn("rest", PASSWORD);
    String poll =
        "{'type':'a','timeout':1000,'maxJobsToActivate':1,'requestTimeout':-1,'tenantIds':['rest']}";

    // when
    var message = flood(503, () -> publish("rest"));
    var search = flood(503, () -> broker.send("POST /v2/process-definitions/search", "{}"));
    var activation = flood(503, () -> broker.send("POST /v2/jobs/activation", poll));

    // then
    assertEquals("RESOURCE_EXHAUSTED", WebhookBroker.parse(message.body()).path("title").asText());
    assertEquals("1", message.headers().firstValue("retry-after").orElseThrow());
    assertNamesTheLimit(message.body(), "rest", "requests");
    assertNamesTheLimit(search.body(), "rest", "requests");
    assertNamesTheLimit(activation.body(), "rest", "job activation requests");
    List<String> before = counts("rest");
    assertEquals(4, before.size());
    assertFalse(before.stream().anyMatch(line -> line.endsWith(" 0.0")), before::toString);
    String job = "/v2/jobs/" + NO_JOB;
    assertEquals(404, broker.send("POST " + job + "/completion", "{}").statusCode());
    assertEquals(404, broker.send("POST " + job + "/failure", "{}").statusCode());
    assertEquals(404, broker.send("POST " + job + "/error", "{'errorCode':'e'}").statusCode());
    assertEquals(404, broker.send("PATCH " + job, "{'changeset':{'timeout':9}}").statusCode());
    assertEquals(before, counts("rest"));
  }

  @Test
  void shouldNotCountForAnotherOrAnUnlimitedTenant() {
    // given
    broker.signIn("free", PASSWORD);

    // when
    for (int i = 0; i < 3; i++) {
      assertEquals(200, publish("free").statusCode());
      assertEquals(403, publish("quiet").statusCode());
      assertEquals(
          Status.Code.PERMISSION_DENIED, statusOf(() -> publish("free", "quiet")).getCode());
    }

    // then
    assertEquals(List.of(), counts("quiet"));
    assertEquals(List.of(), counts("free"));
  }

  @Test
  void shouldRejectNewWorkOverGrpcButLetJobsFinish() {
    // given
    var client = client("grpc");
    var variables =
        SetVariablesRequest.newBuilder().setElementInstanceKey(NO_JOB).setVariables("{}").build();
    var poll =
        ActivateJobsRequest.newBuilder()
            .setType("a")
            .setTimeout(1_000)
            .setMaxJobsToActivate(1)
            .setRequestTimeout(-1)
            .addTenantIds("grpc")
            .build();

    // when
    String message = floodGrpc(() -> publish("grpc", "grpc"));
    String byKey = floodGrpc(() -> client.setVariables(variables));
    String activation = floodGrpc(() -> client.activateJobs(poll).hasNext());

    // then
    assertNamesTheLimit(message, "grpc", "requests");
    assertNamesTheLimit(byKey, "grpc", "requests");
    assertNamesTheLimit(activation, "grpc", "job activation requests");
    List<String> before = counts("grpc");
    var complete = CompleteJobRequest.newBuilder().setJobKey(NO_JOB).build();
    var fail = FailJobRequest.newBuilder().setJobKey(NO_JOB).build();
    assertEquals(Status.Code.NOT_FOUND, statusOf(() -> client.completeJob(complete)).getCode());
    assertEquals(Status.Code.NOT_FOUND, statusOf(() -> client.failJob(fail)).getCode());
    assertEquals(before, counts("grpc"));
  }

  @Test
  void shouldCountANewJobStreamAsAnActivation() {
    // given
    var stream =
        StreamActivatedJobsRequest.newBuilder()
            .setType("a")
            .setWorker("w")
            .setTimeout(1_000)
            .addTenantIds("stream")
            .build();

    // when: an accepted stream stays open until its deadline
    String message =
        floodGrpc(
            () ->
                client("stream")
                    .withDeadlineAfter(300, TimeUnit.MILLISECONDS)
                    .streamActivatedJobs(stream)
                    .hasNext());

    // then
    assertNamesTheLimit(message, "stream", "job activation requests");
    assertEquals(Status.Code.OK, statusOf(() -> publish("stream", "stream")).getCode());
  }

  @Test
  void shouldCountTheCallsOfAnMcpToolButNotTheListOfTools() {
    // given
    broker.signIn("mcp", PASSWORD);
    for (int i = 0; i < 3; i++) assertFalse(mcp("tools/list", "{}").path("tools").isEmpty());
    assertEquals(List.of(), counts("mcp"));

    // when
    var results = new ArrayList<JsonNode>();
    String search = "{'name':'searchProcessDefinitions','arguments':{}}";
    flood(
        () ->
            results.add(mcp("tools/call", search))
                && results.getLast().toString().contains("RESOURCE_EXHAUSTED"));

    // then
    assertNamesTheLimit(results.getLast().at("/content/0/text").asText(), "mcp", "requests");
  }

  private static JsonNode mcp(String method, String parameters) {
    String body =
        "{'jsonrpc':'2.0','id':1,'method':'%s','params':%s}".formatted(method, parameters);
    return broker.json("POST /mcp/cluster", body).path("result");
  }

  @Test
  void shouldCountOnlyWebhookRequestsWithCredentials() {
    // given
    broker.signIn("hook", PASSWORD);
    String[] guard = {
      "inbound.auth.type APIKEY",
      "inbound.auth.apiKey k",
      "inbound.auth.apiKeyLocator =request.body.key"
    };
    broker.deploy(process("shop", noneStart("start", "keyed", guard)), "hook");
    List<String> before = counts("hook");

    // when
    for (int i = 0; i < 3; i++) assertEquals(401, broker.status("keyed", "{'key':'wrong'}"));
    List<String> after = counts("hook");
    var rejected = flood(429, () -> broker.send("POST /inbound/keyed", "{'key':'k'}"));

    // then
    assertEquals(before, after);
    assertNamesTheLimit(rejected.body(), "hook", "requests");
  }

  private static GatewayGrpc.GatewayBlockingStub client(String user) {
    byte[] credentials = (user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8);
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        "Basic " + Base64.getEncoder().encodeToString(credentials));
    return GatewayGrpc.newBlockingStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static Object publish(String user, String tenantId) {
    return client(user)
        .publishMessage(
            PublishMessageRequest.newBuilder().setName("m").setTenantId(tenantId).build());
  }

  private static Status statusOf(Supplier<?> call) {
    try {
      var _ = call.get();
      return Status.OK;
    } catch (StatusRuntimeException e) {
      return e.getStatus();
    }
  }

  private static String floodGrpc(Supplier<?> call) {
    var statuses = new ArrayList<Status>();
    flood(
        () ->
            statuses.add(statusOf(call))
                && statuses.getLast().getCode() == Status.Code.RESOURCE_EXHAUSTED);
    return statuses.getLast().getDescription();
  }

  /// A line of the users' file for the tenant of that name, with a hash that takes no time.
  private static String user(String name) throws GeneralSecurityException {
    byte[] salt = new byte[16];
    byte[] hash =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
            .generateSecret(new PBEKeySpec(PASSWORD.toCharArray(), salt, 1, 256))
            .getEncoded();
    var base64 = Base64.getEncoder();
    return "%s:operate:%s:pbkdf2-sha256$1$%s$%s"
        .formatted(name, name, base64.encodeToString(salt), base64.encodeToString(hash));
  }
}
