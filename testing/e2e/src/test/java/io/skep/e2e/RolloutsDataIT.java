package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every later version continues a rollout, from a snapshot and from the log after it.
@Tag("slow")
@Tag("storage")
class RolloutsDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final String ROLLOUT = "/v2/rollouts/order";

  @TempDir Path directory;

  /// The archive has the directory `data` that the next test leaves with `-Dkeep=DIRECTORY`.
  @Test
  void shouldOpenTheRolloutOfLogic17() throws IOException {
    PackedData.resource("/rollouts-of-logic-17.zip", directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldKeepARolloutWhenTheBrokerIsKilled() throws IOException {
    // given
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));

    // when
    try (var skep =
        SkepProcess.broker(home).with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m").start()) {
      var api = new RestApi(skep.ports.rest());
      patiently(() -> deploy(api, 1, false));
      deploy(api, 2, false);
      api.post(ROLLOUT + "/rollback", json("{'version':1}"));
      deploy(api, 3, true);
      change(
          api,
          "{'percent':100,'condition':'pilot','guard':{'maxIncidentPercent':50,'minInstances':1}}");
      start(api, "'variables':{'pilot':true}");
      start(api, "'variables':{'pilot':true}");
      if (kept != null) PackedData.awaitSnapshot(home);
      deploy(api, 4, true);
      start(api, "'processDefinitionVersionTag':'v3'");
      change(api, "{'percent':99.99}");
      skep.kill();
    }

    // then
    if (kept == null) expect(home);
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static JsonNode deploy(RestApi api, int version, boolean isStaged) {
    String form =
        """
        --part
        content-disposition: form-data; name="staged"

        %s
        --part
        content-disposition: form-data; name="resources"; filename="order.bpmn"

        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
          <process id="order" isExecutable="true">
            <extensionElements><zeebe:versionTag value="v%d"/></extensionElements>
            <startEvent id="start"/>
            <sequenceFlow id="flow" sourceRef="start" targetRef="work"/>
            <serviceTask id="work"><extensionElements><zeebe:taskDefinition type="work"/></extensionElements></serviceTask>
          </process>
        </definitions>
        --part--
        """
            .formatted(isStaged, version)
            .replace("\n", "\r\n");
    return api.send(
            "POST", "/v2/deployments", "multipart/form-data; boundary=part", form.getBytes(UTF_8))
        .json();
  }

  private static void change(RestApi api, String terms) {
    api.send("PATCH", ROLLOUT, json(terms)).json();
  }

  /// Returns the version of the new instance.
  private static int start(RestApi api, String members) {
    return api.post(
            "/v2/process-instances", json("{'processDefinitionId':'order'," + members + "}"))
        .get("processDefinitionVersion")
        .asInt();
  }

  private static void expect(Path home) {
    try (var skep = SkepProcess.broker(home).start()) {
      var api = new RestApi(skep.ports.rest());
      JsonNode status = patiently(() -> api.get(ROLLOUT).json());
      assertEquals(1, status.at("/defaultVersion/version").asInt());
      assertEquals(
          List.of("STAGED", "STAGED", "ROLLED_BACK"),
          status.get("withheldVersions").findValuesAsText("state"));
      assertEquals(99.99, status.at("/rollout/percent").asDouble());
      assertEquals(3, status.at("/rollout/instances").asInt());

      // The first two jobs are those of the instances in the snapshot.
      JsonNode jobs =
          api.post(
              "/v2/jobs/activation", json("{'type':'work','timeout':60000,'maxJobsToActivate':2}"));
      assertEquals(1, start(api, "'variables':{'pilot':false}"));
      for (String key : jobs.findValuesAsText("jobKey"))
        assertEquals(
            204, api.send("POST", "/v2/jobs/" + key + "/failure", json("{'retries':0}")).status());
      assertEquals("STOPPED_BY_GUARD", api.get(ROLLOUT).json().at("/rollout/state").asText());
    }
  }
}
