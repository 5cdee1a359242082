package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.camunda.client.CamundaClient;
import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.command.ClientStatusException;
import io.grpc.Status;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Workers of the published clients are opened once, and recover by themselves from any restart.
@Tag("slow")
@Tag("api")
class WorkersIT {
  // Without ClusterSpec: it tests the connection between a broker and a separate gateway.

  private static final Duration PATIENCE = Duration.ofSeconds(40);

  /// Polls and streams over gRPC, with the client of 8.6 and that of 8.9, and polls over REST.
  private static final List<String> TYPES =
      List.of("zeebe-poll", "zeebe-stream", "camunda-poll", "camunda-stream", "camunda-rest");

  @TempDir Path directory;

  /// The instances that each worker has had a part in.
  private final Map<String, Set<Long>> done = new ConcurrentHashMap<>();

  @Test
  void shouldKeepWorkingAfterARestartOfGatewayAndBroker() {
    try (var broker =
            SkepProcess.broker(directory.resolve("broker"))
                .with("ZEEBE_BROKER_GATEWAY_ENABLE", false)
                .start();
        var gateway = SkepProcess.gateway(directory.resolve("gateway"), broker).start();
        var zeebe = gateway.client();
        var camunda = camunda(gateway, false);
        var rest = camunda(gateway, true)) {
      // given
      for (String type : TYPES) {
        Models.deploy(zeebe, Models.oneTask(type, type));
        done.put(type, ConcurrentHashMap.newKeySet());
      }
      for (boolean isStream : new boolean[] {false, true}) {
        String kind = isStream ? "-stream" : "-poll";
        work(zeebe, "zeebe" + kind, isStream);
        work(camunda, "camunda" + kind, isStream);
      }
      work(rest, "camunda-rest", false);
      assertAllWork(zeebe);

      // when
      gateway.terminate();
      gateway.start();

      // then
      assertAllWork(zeebe);

      // when
      broker.terminate();
      broker.start();

      // then
      assertAllWork(zeebe);

      // when
      broker.kill();
      gateway.kill();
      broker.start();
      gateway.start();

      // then
      assertAllWork(zeebe);
    }
  }

  private static CamundaClient camunda(SkepProcess gateway, boolean isRest) {
    return CamundaClient.newClientBuilder()
        .grpcAddress(URI.create(gateway.grpcAddress()))
        .restAddress(URI.create("http://127.0.0.1:" + gateway.ports.rest()))
        .preferRestOverGrpc(isRest)
        .numJobWorkerExecutionThreads(2)
        .build();
  }

  private void work(ZeebeClient client, String type, boolean isStream) {
    client
        .newWorker()
        .jobType(type)
        .handler(
            (jobs, job) -> {
              jobs.newCompleteCommand(job).send().join();
              done.get(type).add(job.getProcessInstanceKey());
            })
        .streamEnabled(isStream)
        .open();
  }

  private void work(CamundaClient client, String type, boolean isStream) {
    client
        .newWorker()
        .jobType(type)
        .handler(
            (jobs, job) -> {
              jobs.newCompleteCommand(job).send().join();
              done.get(type).add(job.getProcessInstanceKey());
            })
        .streamEnabled(isStream)
        .open();
  }

  private void assertAllWork(ZeebeClient client) {
    var created = new TreeMap<String, Set<Long>>();
    for (String type : TYPES) {
      created.put(type, new TreeSet<>());
      for (int i = 0; i < 3; i++) created.get(type).add(create(client, type));
    }
    Await.within(PATIENCE).every(50).isMet(() -> done.equals(created));
    assertEquals(created, new TreeMap<>(done));
    done.values().forEach(Set::clear);
  }

  /// What was answered with UNAVAILABLE has not been run.
  private static long create(ZeebeClient client, String process) {
    return Await.within(PATIENCE)
        .every(50)
        .retry(
            () -> Models.create(client, process),
            e ->
                e instanceof ClientStatusException refusal
                    && refusal.getStatusCode() == Status.Code.UNAVAILABLE);
  }
}
