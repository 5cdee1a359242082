package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A broker's process is killed again and again while it holds a process.
@Tag("slow")
@Tag("heap")
class SafeModeIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String MAILING =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
        <process id="mailing" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="send"/>
          <serviceTask id="send">
            <extensionElements><z:taskDefinition type="letter"/></extensionElements>
            <multiInstanceLoopCharacteristics><extensionElements>
              <z:loopCharacteristics inputCollection="=for i in 1..5000 return i" inputElement="item"/>
            </extensionElements></multiInstanceLoopCharacteristics>
          </serviceTask>
        </process>
        <process id="modest" isExecutable="true"><startEvent id="only"/></process>
      </definitions>
      """;

  @TempDir Path directory;
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @AutoClose private ProcessCluster cluster;
  private SkepProcess broker;

  @Test
  void shouldStartInSafeModeAfterThreeExitsUnderAHoldUntilAnOperatorEndsIt() throws IOException {
    // given
    cluster = new ProcessCluster(ClusterSpec.in(directory).partitions(1));
    broker = cluster.broker(0).with("SKEP_MEMORY", "256m").start();
    try (var client = broker.client()) {
      client.newDeployResourceCommand().addResourceStringUtf8(MAILING, "m.bpmn").send().join();
    }
    Path marker = broker.directory.resolve("data/raft/pressure");
    Await.within(PATIENCE)
        .until(
            "a hold",
            () -> {
              start("mailing");
              return Files.exists(marker) && read(marker).contains("mailing");
            });
    assertContains("skep_process_active_elements{partition=\"1\",process=\"mailing\"", metrics());

    // when
    restart();
    restart();
    assertFalse(broker.page("/health").body().contains("safeMode"));
    restart();

    // then
    Await.within(PATIENCE).until("safe mode", () -> broker.log().contains("1 is in safe mode"));
    assertContains("short: 3. Held then: process 'mailing'", broker.log());
    String stale = read(marker);
    assertContains("safe mode", start("modest").body());
    assertEquals(503, broker.page("/health").statusCode());
    assertContains("safeMode", broker.page("/health").body());
    assertEquals(200, broker.page("/actuator/health/liveness").statusCode());
    assertEquals(200, broker.page("/ready").statusCode());
    assertContains("skep_safe_mode{partition=\"1\"} 1", metrics());

    // when
    String active = "{\"filter\":{\"processDefinitionId\":\"mailing\",\"state\":\"ACTIVE\"}}";
    Await.within(PATIENCE).until("a search", () -> search(active).contains("mailing"));
    assertEquals(200, post("/process-instances/cancellation", active).statusCode());

    // then
    Await.within(PATIENCE)
        .until("the cancellations", () -> search(active).contains("\"totalItems\":0"));

    // when the marker outlasts the end
    assertEquals(200, broker.post("/actuator/cluster/end-safe-mode").statusCode());
    broker.kill();
    Files.writeString(marker, stale);
    broker.start();

    // then
    Await.within(PATIENCE).until("a start", () -> start("modest").statusCode() == 200);
    assertContains("skep_safe_mode{partition=\"1\"} 0", metrics());
  }

  private void restart() {
    broker.kill();
    broker.start();
  }

  private String metrics() {
    return broker.page("/metrics").body();
  }

  private String search(String query) {
    return post("/process-instances/search", query).body();
  }

  private HttpResponse<String> start(String process) {
    return post("/process-instances", "{\"processDefinitionId\":\"" + process + "\"}");
  }

  private HttpResponse<String> post(String path, String body) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.restPort(0) + "/v2" + path))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body));
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }
}
