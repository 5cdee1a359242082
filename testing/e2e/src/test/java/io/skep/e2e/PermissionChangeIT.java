package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.camunda.client.CamundaClient;
import io.camunda.client.CredentialsProvider;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.grpc.Status;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What one gateway takes away, the other one refuses too. Prints how long that takes.
@Tag("slow")
@Tag("access")
class PermissionChangeIT {
  // Without ClusterSpec: it tests the connection between a broker and a separate gateway.

  private static final String INITIAL = "CAMUNDA_SECURITY_INITIALIZATION_";
  private static final String MEMBER = "/v2/roles/connectors/users/worker";
  private static final String MESSAGES = "/v2/messages/publication";
  private static final String MESSAGE = "{\"name\":\"paid\"}";

  /// Below the 30 seconds after which a stream's credentials are looked at in any case.
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @TempDir Path directory;

  @Test
  void shouldTakeAPermissionAwayOnAllGatewaysAndEndTheJobStream() throws Exception {
    // given: only the broker lists the users
    var broker =
        SkepProcess.broker(directory.resolve("broker"))
            .with(INITIAL + "USERS_0_USERNAME", "boss")
            .with(INITIAL + "USERS_0_PASSWORD", "of boss")
            .with(INITIAL + "USERS_1_USERNAME", "worker")
            .with(INITIAL + "USERS_1_PASSWORD", "of worker")
            .with(INITIAL + "DEFAULTROLES_ADMIN_USERS", "boss")
            .with(INITIAL + "DEFAULTROLES_CONNECTORS_USERS", "worker");
    var gateway =
        SkepProcess.gateway(directory.resolve("gateway"), broker)
            .with("CAMUNDA_SECURITY_AUTHENTICATION_METHOD", "basic");
    try (var _ = broker.launch();
        var _ = gateway.launch();
        var worker = client(gateway.awaitReady(), "worker")) {
      RestApi admin = new RestApi(broker.awaitReady().ports.rest()).as("boss", "of boss");
      RestApi near = admin.as("worker", "of worker");
      RestApi far = new RestApi(gateway.ports.rest()).as("worker", "of worker");
      awaitStatus(far, 200);
      assertEquals(200, publish(near));
      var job = new CompletableFuture<Object>();
      var stream = worker.newStreamJobsCommand().jobType("pack").consumer(job::complete).send();
      var _ =
          stream.exceptionally(
              failure -> {
                job.completeExceptionally(failure);
                return null;
              });
      byte[] model = Bpmn.convertToString(Models.oneTask("order", "pack")).getBytes(UTF_8);
      admin.upload("/v2/deployments", "resources", "order.bpmn", model);
      // A stream gets no job that was created before it has reached the broker.
      Await.within(Duration.ofMinutes(1))
          .every(500)
          .until(
              () -> {
                admin.post("/v2/process-instances", "{\"processDefinitionId\":\"order\"}");
                return job.isDone();
              },
              () -> "Expected a job on the stream\n" + gateway.log() + broker.log());
      job.get();

      // when
      assertEquals(204, admin.send("DELETE", MEMBER, "").status());
      long changedNanos = System.nanoTime();

      // then
      assertEquals(403, publish(near));
      awaitStatus(far, 403);
      var end =
          assertThrows(ExecutionException.class, () -> stream.get(LIMIT.toSeconds(), SECONDS));
      System.out.printf(
          "A permission was gone everywhere after %d ms%n",
          (System.nanoTime() - changedNanos) / 1_000_000);
      assertEquals(Status.Code.UNAUTHENTICATED, Status.fromThrowable(end).getCode());

      // and a password that both gateways know counts no more
      assertEquals(204, admin.send("DELETE", "/v2/users/worker", "").status());
      assertEquals(401, publish(near));
      awaitStatus(far, 401);
    }
  }

  private static int publish(RestApi api) {
    return RestApi.patiently(() -> api.send("POST", MESSAGES, MESSAGE)).status();
  }

  private static void awaitStatus(RestApi api, int status) {
    Await.within(LIMIT)
        .every(10)
        .value(
            () -> publish(api),
            now -> now == status,
            now -> "Expected %d, but it stays %d".formatted(status, now));
  }

  private static CamundaClient client(SkepProcess process, String name) {
    return CamundaClient.newClientBuilder()
        .grpcAddress(URI.create("http://127.0.0.1:" + process.ports.gateway()))
        .restAddress(URI.create("http://127.0.0.1:" + process.ports.rest()))
        .preferRestOverGrpc(false)
        .credentialsProvider(
            CredentialsProvider.newBasicAuthCredentialsProviderBuilder()
                .applyEnvironmentOverrides(false)
                .username(name)
                .password("of " + name)
                .build())
        .defaultRequestTimeout(Duration.ofSeconds(60))
        .build();
  }
}
