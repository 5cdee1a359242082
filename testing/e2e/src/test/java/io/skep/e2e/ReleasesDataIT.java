package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every later version keeps releases, staging policies and the choices of running instances, from
/// a snapshot and from the log after it.
@Tag("slow")
@Tag("storage")
class ReleasesDataIT {
  // Without ClusterSpec: it starts on a backup, or on the data of an earlier run or release.

  private static final String REPORT =
      """
      <sequenceFlow id="a" sourceRef="start" targetRef="first"/>
      <callActivity id="first"><extensionElements><zeebe:calledElement processId="pay"/></extensionElements></callActivity>
      <sequenceFlow id="b" sourceRef="first" targetRef="second"/>
      <callActivity id="second"><extensionElements><zeebe:calledElement processId="pay"/></extensionElements></callActivity>
      """;

  @TempDir Path directory;

  /// The archive has the directory `data` that the next test leaves with `-Dkeep=DIRECTORY`.
  @Test
  void shouldOpenTheReleasesOfLogic18() throws IOException {
    PackedData.resource("/releases-of-logic-18.zip", directory.resolve("data"));
    expect(directory);
  }

  @Test
  void shouldKeepReleasesWhenTheBrokerIsKilled() throws IOException {
    // given
    String kept = System.getProperty("keep");
    Path home = kept == null ? directory : Files.createDirectories(Path.of(kept));

    // when
    try (var skep =
        SkepProcess.broker(home).with("ZEEBE_BROKER_DATA_SNAPSHOTPERIOD", "1m").start()) {
      var api = new RestApi(skep.ports.rest());
      patiently(() -> deploy(api, "report", REPORT));
      deploy(api, "pay", pay(1));
      assertEquals(204, api.send("PUT", "/v2/staging-policies/pay", "").status());
      api.post(pathOf(deploy(api, "pay", pay(2))) + "/rollback", "{}");
      String rollout = pathOf(deploy(api, "pay", pay(3))) + "/rollout";
      String guard = "'guard':{'maxIncidentPercent':50,'minInstances':5}";
      api.send("PATCH", rollout, json("{'percent':100," + guard + "}")).json();
      start(api);
      if (kept != null) PackedData.awaitSnapshot(home);
      api.send("PATCH", rollout, json("{'percent':0}")).json();
      start(api);
      api.send("PATCH", rollout, json("{'percent':50}")).json();
      skep.kill();
    }

    // then
    if (kept == null) expect(home);
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static String pathOf(JsonNode deployment) {
    return "/v2/releases/" + deployment.at("/release/deploymentKey").asText();
  }

  private static void start(RestApi api) {
    api.post("/v2/process-instances", json("{'processDefinitionId':'report'}"));
  }

  private static String pay(int version) {
    return """
        <sequenceFlow id="flow" sourceRef="start" targetRef="work"/>
        <serviceTask id="work"><extensionElements><zeebe:taskDefinition type="pay%d"/></extensionElements></serviceTask>
        """
        .formatted(version);
  }

  private static JsonNode deploy(RestApi api, String id, String elements) {
    String form =
        """
        --part
        content-disposition: form-data; name="resources"; filename="%s.bpmn"

        <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
          <process id="%s" isExecutable="true"><startEvent id="start"/>%s</process>
        </definitions>
        --part--
        """
            .formatted(id, id, elements)
            .replace("\n", "\r\n");
    return api.send(
            "POST", "/v2/deployments", "multipart/form-data; boundary=part", form.getBytes(UTF_8))
        .json();
  }

  /// Completes the only job of a type, and returns the key of its root instance.
  private static String completeOnly(RestApi api, String type) {
    JsonNode jobs =
        api.post(
                "/v2/jobs/activation",
                json("{'type':'%s','timeout':60000,'maxJobsToActivate':5}".formatted(type)))
            .get("jobs");
    assertEquals(1, jobs.size(), type);
    String path = "/v2/jobs/%s/completion".formatted(jobs.at("/0/jobKey").asText());
    assertEquals(204, api.send("POST", path, "{}").status());
    return jobs.at("/0/rootProcessInstanceKey").asText();
  }

  private static void expect(Path home) {
    try (var skep = SkepProcess.broker(home).start()) {
      var api = new RestApi(skep.ports.rest());
      JsonNode releases = patiently(() -> api.get("/v2/releases").json()).get("items");
      assertEquals("ROLLING_OUT", releases.at("/0/state").asText());
      assertEquals(50, releases.at("/0/rollout/percent").asInt());
      assertEquals(1, releases.at("/0/rollout/instances").asInt());
      assertEquals("ROLLED_BACK", releases.at("/1/state").asText());

      assertEquals("IGNORED", deploy(api, "pay", pay(2)).at("/release/outcome").asText());
      assertEquals("STAGED_INSTEAD", deploy(api, "pay", pay(4)).at("/release/outcome").asText());

      // Each instance calls the same version again, although the share now says otherwise.
      String rollout =
          "/v2/releases/%s/rollout".formatted(releases.at("/0/deploymentKey").asText());
      api.send("PATCH", rollout, json("{'percent':0}")).json();
      assertEquals(completeOnly(api, "pay3"), completeOnly(api, "pay3"));
      api.send("PATCH", rollout, json("{'percent':100}")).json();
      assertEquals(completeOnly(api, "pay1"), completeOnly(api, "pay1"));
    }
  }
}
