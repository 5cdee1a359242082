package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Deployments that release 0.5 could neither store nor send reach all partitions after an upgrade.
@Tag("slow")
@Tag("storage")
class UndeliveredDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final Await AWAIT = Await.within(Duration.ofMinutes(1)).every(100);

  private static final String NAMELESS =
      """
      <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="fees" name="" namespace="test">
        <decision id="fee" name=""><literalExpression><text>7</text></literalExpression></decision>
      </definitions>
      """;

  @TempDir Path directory;

  /// Release 0.5 has left the archive, with two partitions and without a snapshot:
  ///
  /// 1. The process `early` was deployed and started on both partitions.
  /// 2. The decision `long` was deployed. Its file has a name of 3 MB, which gives a message that
  ///    is larger than a log entry.
  /// 3. The decision `discount` was deployed with empty names.
  /// 4. The process `later` was deployed and started, which partition 2 refused.
  @Test
  void shouldDeliverTheDeploymentsOfLogic17() throws IOException {
    // given
    PackedData.resource("/nameless-decision-of-logic-17.zip", directory.resolve("data"));
    var broker =
        SkepProcess.broker(directory)
            .with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", 2)
            .with("SKEP_BROKER_DATA_LOGBETWEENSNAPSHOTS", "1MB");

    // when
    try (var skep = broker.start()) {
      var api = new RestApi(skep.ports.rest());

      // then
      expectOldDeployments(api);
      for (int id : List.of(1, 2)) {
        String done = "Partition %d: wrote a checkpoint".formatted(id);
        AWAIT.until(() -> skep.log().contains(done), skep::log);
      }

      // when
      api.withKey("once")
          .upload("/v2/deployments", "resources", "fees.dmn", NAMELESS.getBytes(UTF_8));
      skep.kill();
      skep.start();

      // then
      expectOldDeployments(api);
      expectDecision(api, "fee", "7");
      JsonNode found = patiently(() -> api.post("/v2/decision-definitions/search", "{}"));
      assertEquals(
          List.of("long", "discount", "fee"), found.findValuesAsText("decisionDefinitionId"));
      assertEquals(200, skep.page("/health").statusCode(), skep.page("/health")::body);
      assertFalse(skep.log().contains("ERROR"), skep::log);
    }
  }

  private static void expectOldDeployments(RestApi api) {
    onBothPartitions(
        api, "/v2/process-instances", "{\"processDefinitionId\":\"later\"}", "processInstanceKey");
    expectDecision(api, "discount", "5");
    expectDecision(api, "long", "6");
  }

  private static void expectDecision(RestApi api, String id, String output) {
    JsonNode result =
        onBothPartitions(
            api,
            "/v2/decision-definitions/evaluation",
            "{\"decisionDefinitionId\":\"%s\"}".formatted(id),
            "decisionEvaluationKey");
    assertEquals(output, result.get("output").asText());
  }

  /// Repeats a request until each partition has run it, and returns the last response.
  private static JsonNode onBothPartitions(RestApi api, String path, String body, String key) {
    Set<Long> partitions = new HashSet<>();
    return AWAIT
        .value(
            () -> patiently(() -> api.send("POST", path, body)),
            response -> {
              if (response.status() == 200) partitions.add(response.json().get(key).asLong() >> 51);
              return response.status() == 200 && partitions.size() == 2;
            },
            last ->
                "Expected both partitions, but only %s answered: %s".formatted(partitions, last))
        .json();
  }
}
