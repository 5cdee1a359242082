package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.client.CamundaClient;
import io.camunda.client.CredentialsProvider;
import io.camunda.client.api.response.ActivatedJob;
import io.camunda.client.api.search.response.ProcessInstance;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Ada belongs to the tenant `blue`, Bob to `green`. They use one cluster and the same names.
@Tag("slow")
@Tag("access")
class TenantsIT {
  // Starts Skep itself: it runs `skep user` with a password on standard input.

  @TempDir static Path directory;
  @AutoClose private static SkepProcess broker;

  @BeforeAll
  static void start() throws IOException {
    String users = user("ada", "blue") + user("bob", "green");
    Path file = Files.writeString(directory.resolve("users"), users);
    broker =
        new ProcessCluster(ClusterSpec.in(directory))
            .broker(0)
            .with("ZEEBE_BROKER_GATEWAY_MULTITENANCY_ENABLED", true)
            .with("SKEP_ACCESS_USERS", file.toAbsolutePath())
            .start();
  }

  private static String user(String name, String tenantId) throws IOException {
    Path skep = SkepProcess.home().resolve("bin/skep").toAbsolutePath();
    var command =
        new ProcessBuilder(
                skep.toString(), "user", name, "--roles", "operate", "--tenants", tenantId)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var password = command.getOutputStream()) {
      password.write("secret\n".getBytes(UTF_8));
    }
    return new String(command.getInputStream().readAllBytes(), UTF_8);
  }

  private static CamundaClient client(String name, String tenantId, boolean rest) {
    return CamundaClient.newClientBuilder()
        .restAddress(URI.create("http://127.0.0.1:" + broker.ports.rest()))
        .grpcAddress(URI.create("http://127.0.0.1:" + broker.ports.gateway()))
        .preferRestOverGrpc(rest)
        .credentialsProvider(
            CredentialsProvider.newBasicAuthCredentialsProviderBuilder()
                .applyEnvironmentOverrides(false)
                .username(name)
                .password("secret")
                .build())
        .defaultRequestTimeout(Duration.ofSeconds(60))
        .defaultTenantId(tenantId)
        .defaultJobWorkerTenantIds(List.of(tenantId))
        .build();
  }

  private static BpmnModelInstance model(String id) {
    return Bpmn.createExecutableProcess(id)
        .startEvent()
        .serviceTask("work", task -> task.zeebeJobType(id))
        .endEvent()
        .done();
  }

  private static long start(CamundaClient client, String id) {
    var deployed =
        client.newDeployResourceCommand().addProcessModel(model(id), id + ".bpmn").send().join();
    assertEquals(1, deployed.getProcesses().getFirst().getVersion());
    return client
        .newCreateInstanceCommand()
        .bpmnProcessId(id)
        .latestVersion()
        .send()
        .join()
        .getProcessInstanceKey();
  }

  private static List<ActivatedJob> activate(CamundaClient client, String type) {
    return client
        .newActivateJobsCommand()
        .jobType(type)
        .maxJobsToActivate(10)
        .timeout(Duration.ofMinutes(1))
        .requestTimeout(Duration.ofSeconds(1))
        .send()
        .join()
        .getJobs();
  }

  private static void assertRefused(String reason, Runnable call) {
    var failure = assertThrows(RuntimeException.class, call::run);
    assertTrue(failure.toString().contains(reason), failure::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepTenantsApart(boolean rest) throws InterruptedException {
    String id = rest ? "order-rest" : "order-grpc";
    try (var ada = client("ada", "blue", rest);
        var bob = client("bob", "green", rest)) {
      // given
      long hers = start(ada, id);
      long his = start(bob, id);

      // then
      List<ActivatedJob> jobs = activate(ada, id);
      assertEquals(List.of(hers), jobs.stream().map(ActivatedJob::getProcessInstanceKey).toList());
      assertEquals("blue", jobs.getFirst().getTenantId());
      long job = jobs.getFirst().getKey();
      assertRefused("NOT_FOUND", () -> bob.newCompleteCommand(job).send().join());
      assertRefused("NOT_FOUND", () -> bob.newCancelInstanceCommand(hers).send().join());
      assertRefused(
          "tenant is not authorized",
          () ->
              bob.newPublishMessageCommand()
                  .messageName("m")
                  .correlationKey("k")
                  .tenantId("blue")
                  .send()
                  .join());
      assertRefused(
          "tenant is not authorized",
          () ->
              bob.newActivateJobsCommand()
                  .jobType(id)
                  .maxJobsToActivate(1)
                  .tenantIds(List.of("blue"))
                  .send()
                  .join());

      // Whether they wait for jobs or have them pushed: of what others do they hear nothing.
      BlockingQueue<String> heard = new LinkedBlockingQueue<>();
      try (var _ =
          bob.newWorker()
              .jobType(id)
              .handler((_, one) -> heard.add(one.getTenantId()))
              .streamEnabled(!rest)
              .open()) {
        assertEquals("green", heard.poll(60, TimeUnit.SECONDS));
        ada.newCreateInstanceCommand().bpmnProcessId(id).latestVersion().send().join();
        bob.newCreateInstanceCommand().bpmnProcessId(id).latestVersion().send().join();
        assertEquals("green", heard.poll(60, TimeUnit.SECONDS));
      }
      assertEquals(1, activate(ada, id).size());

      assertEquals(
          List.of("green"),
          bob
              .newProcessInstanceSearchRequest()
              .filter(filter -> filter.processDefinitionId(id))
              .send()
              .join()
              .items()
              .stream()
              .map(ProcessInstance::getTenantId)
              .distinct()
              .toList());
      assertRefused("404", () -> bob.newProcessInstanceGetRequest(hers).send().join());
      assertEquals(
          his, bob.newProcessInstanceGetRequest(his).send().join().getProcessInstanceKey());
      ada.newCompleteCommand(job).send().join();
    }
  }
}
