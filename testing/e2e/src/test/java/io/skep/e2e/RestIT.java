package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.client.CamundaClient;
import io.camunda.client.api.command.ProblemException;
import io.camunda.client.api.response.ActivatedJob;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The ordinary life of a worker with the client that speaks REST.
@Tag("slow")
@Tag("api")
class RestIT {
  private static final Path ROOT = Path.of("../..");

  @TempDir static Path directory;
  @AutoClose private static SkepProcess broker;
  @AutoClose private static CamundaClient client;

  @BeforeAll
  static void start() {
    broker = new ProcessCluster(ClusterSpec.in(directory)).start().broker(0);
    client =
        CamundaClient.newClientBuilder()
            .restAddress(URI.create("http://127.0.0.1:" + broker.ports.rest()))
            .preferRestOverGrpc(true)
            .build();
  }

  private static void deploy(String id) {
    client
        .newDeployResourceCommand()
        .addProcessModel(
            Bpmn.createExecutableProcess(id)
                .startEvent()
                .serviceTask("work", task -> task.zeebeJobType(id))
                .endEvent()
                .done(),
            id + ".bpmn")
        .send()
        .join();
  }

  @Test
  void shouldWorkOffAnInstanceAndAnswerWithItsResult() {
    // given
    deploy("paid");
    var worker =
        client
            .newWorker()
            .jobType("paid")
            .handler(
                (jobs, job) ->
                    jobs.newCompleteCommand(job)
                        .variables(Map.of("paid", job.getVariablesAsMap().get("amount")))
                        .send()
                        .join())
            .open();

    // when
    var result =
        client
            .newCreateInstanceCommand()
            .bpmnProcessId("paid")
            .latestVersion()
            .variables(Map.of("amount", 20))
            .withResult()
            .requestTimeout(Duration.ofSeconds(20))
            .send()
            .join();
    worker.close();

    // then
    assertEquals(Map.of("amount", 20, "paid", 20), result.getVariablesAsMap());
  }

  @Test
  void shouldGiveAFailedJobToTheNextWhoAsks() {
    // given
    deploy("failing");
    client.newCreateInstanceCommand().bpmnProcessId("failing").latestVersion().send().join();
    ActivatedJob first = activate("failing").getFirst();

    // when
    client.newFailCommand(first).retries(2).errorMessage("not yet").send().join();

    // then
    ActivatedJob second = activate("failing").getFirst();
    assertEquals(first.getKey(), second.getKey());
    assertEquals(2, second.getRetries());
    client.newCompleteCommand(second).send().join();
    var done =
        assertThrows(ProblemException.class, () -> client.newCompleteCommand(second).send().join());
    assertEquals(404, done.details().getStatus());
  }

  private static List<ActivatedJob> activate(String type) {
    return client
        .newActivateJobsCommand()
        .jobType(type)
        .maxJobsToActivate(1)
        .timeout(Duration.ofMinutes(1))
        .requestTimeout(Duration.ofSeconds(5))
        .send()
        .join()
        .getJobs();
  }

  /// Runs the examples as a user would paste them into a shell, except for the port.
  @Test
  void shouldDoWhatTheDocumentationShows() throws IOException, InterruptedException {
    // given
    String page = Files.readString(ROOT.resolve("docs/reference/rest.md"));
    List<String> examples =
        Pattern.compile("(?m)^    curl .*(?:\\n {5,}.*)*$")
            .matcher(page)
            .results()
            .map(found -> found.group().strip())
            .toList();
    assertFalse(examples.isEmpty());

    for (String example : examples) {
      // when
      var shell =
          new ProcessBuilder(
                  "sh",
                  "-c",
                  example
                      .replace("curl ", "curl --fail-with-body ")
                      .replace("localhost:8080", "127.0.0.1:" + broker.ports.rest()))
              .directory(ROOT.toFile())
              .redirectErrorStream(true)
              .start();
      String answer = new String(shell.getInputStream().readAllBytes(), UTF_8);

      // then
      assertEquals(0, shell.waitFor(), () -> example + "\n" + answer);
      assertTrue(answer.startsWith("{\""), answer);
      assertFalse(answer.contains("\"jobs\":[]"), answer);
    }
  }
}
