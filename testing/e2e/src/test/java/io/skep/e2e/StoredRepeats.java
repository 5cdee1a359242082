package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.SkepProcess;

/// An idempotency key and a job that has timed out, for tests that check that an upgrade keeps
/// them.
record StoredRepeats(RestApi rest) {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="stored">
        <process id="ID" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <serviceTask id="task">
            <extensionElements><zeebe:taskDefinition type="ID"/></extensionElements>
          </serviceTask>
        </process>
      </definitions>
      """;

  /// Has a broker keep its keys for a hundred years.
  static SkepProcess configured(SkepProcess broker) {
    return broker.with("SKEP_GATEWAY_IDEMPOTENCY_RETENTION", "36500d");
  }

  /// Leaves one instance that was created with a key. Its job has timed out once.
  void keep(String name) {
    String id = "repeated-" + name;
    byte[] model = MODEL.replace("ID", id).getBytes(UTF_8);
    patiently(() -> rest.upload("/v2/deployments", "resources", id + ".bpmn", model));
    create(id);
    assertEquals(1, activate(id, 1, 60_000).size());
    assertEquals(1, activate(id, 3_000_000_000_000L, 60_000).size());
  }

  void expect(String name) {
    String id = "repeated-" + name;
    String key = create(id).path("processInstanceKey").asText();

    JsonNode instance =
        patiently(() -> rest.get("/v2/process-instances/" + key + "/export")).json();
    assertEquals(1, instance.at("/children/0/job/timeouts").asInt(), instance::toString);
    assertEquals(0, activate(id, 1, -1).size(), "the repeat has created an instance");
    assertEquals(
        400,
        rest.withKey(id)
            .send("POST", "/v2/process-instances", "{\"processDefinitionId\":\"other\"}")
            .status());
    assertEquals(
        204, rest.send("POST", "/v2/process-instances/" + key + "/cancellation", "{}").status());
  }

  private JsonNode create(String id) {
    String body = "{\"processDefinitionId\":\"%s\"}".formatted(id);
    return patiently(() -> rest.withKey(id).post("/v2/process-instances", body));
  }

  private JsonNode activate(String type, long timeoutMs, long waitMs) {
    String body =
        "{\"type\":\"%s\",\"timeout\":%d,\"maxJobsToActivate\":1,\"requestTimeout\":%d}"
            .formatted(type, timeoutMs, waitMs);
    return patiently(() -> rest.post("/v2/jobs/activation", body)).path("jobs");
  }
}
