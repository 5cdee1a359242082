package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.SkepProcess;

/// Imported instances with traces, a limit, a retry policy and paused start timers, for trials that
/// ask whether those are kept.
record StoredControls(RestApi rest) {
  private static final long YEARS_MS = 3_000_000_000_000L;
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="stored">
        <process id="ID" isExecutable="true">
          <startEvent id="start">
            <timerEventDefinition><timeCycle>R/P1D</timeCycle></timerEventDefinition>
          </startEvent>
          <sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <serviceTask id="task">
            <extensionElements><zeebe:taskDefinition type="ID"/></extensionElements>
          </serviceTask>
        </process>
      </definitions>
      """;

  /// Has a broker trace. Its own Monitoring API refuses the spans.
  static SkepProcess configured(SkepProcess broker) {
    return broker
        .with("SKEP_TRACING_ENABLED", true)
        .with("SKEP_TRACING_ENDPOINT", "http://127.0.0.1:" + broker.ports.monitoring());
  }

  /// Leaves a job that has failed, one that a worker has, and one that the limit holds back.
  void keep(String name) {
    String id = "controlled-" + name;
    byte[] model = MODEL.replace("ID", id).getBytes(UTF_8);
    patiently(() -> rest.upload("/v2/deployments", "resources", id + ".bpmn", model));
    send("POST", "start-timers/suspension", "{'processDefinitionId':'%s'}".formatted(id));
    send("PUT", "job-types/" + id + "/retry-policy", "{'backoff':'P365D'}");
    install(id, "failed");
    send(
        "POST",
        "jobs/%s/failure".formatted(activate(id, -1).at("/0/jobKey").asText()),
        "{'retries':2}");
    install(id, "held");
    assertEquals(1, activate(id, -1).size());
    install(id, "waiting");
    send("PUT", "job-types/" + id + "/limit", "{'key':'customer','maxActivePerKey':1}");
    assertEquals(0, activate(id, -1).size());
  }

  void expect(String name) {
    String id = "controlled-" + name;
    JsonNode failed = exported(id, "failed");
    assertEquals(1, failed.at("/children/0/job/failures").asInt());
    assertTrue(failed.path("traceparent").asText().contains(TRACE), failed::toString);
    assertTrue(send("GET", "job-types", "").toString().contains("\"backoff\":\"PT8760H\""));
    send("POST", "process-instances/%s/cancellation".formatted(failed.path("id").asText()), "{}");
    assertEquals(0, activate(id, -1).size());
    String held = exported(id, "held").at("/children/0/job/id").asText();
    send("POST", "jobs/%s/completion".formatted(held), "{}");
    JsonNode next = activate(id, 60_000);
    assertTrue(next.at("/0/customHeaders/traceparent").asText().contains(TRACE), next::toString);
    send("POST", "start-timers/resumption", "{'processDefinitionId':'%s'}".formatted(id));
  }

  private JsonNode exported(String id, String which) {
    JsonNode again = install(id, which);
    assertEquals("ALREADY_IMPORTED", again.path("status").asText());
    return send(
        "GET",
        "process-instances/%s/export".formatted(again.path("processInstanceKey").asText()),
        "");
  }

  private JsonNode install(String id, String which) {
    String body =
        """
        {'instances':[{'formatVersion':1,'source':'%1$s','id':'%2$s','process':{'id':'%1$s'},
          'traceparent':'00-%3$s-00f067aa0ba902b7-01','variables':{'customer':7},'children':[{'elementId':'task'}]}]}
        """
            .formatted(id, which, TRACE);
    return send("POST", "process-instances/import", body).at("/results/0");
  }

  /// @param waitMs -1 for not at all
  private JsonNode activate(String type, long waitMs) {
    String body =
        "{'type':'%s','timeout':%d,'maxJobsToActivate':1,'requestTimeout':%d}"
            .formatted(type, YEARS_MS, waitMs);
    return send("POST", "jobs/activation", body).path("jobs");
  }

  private JsonNode send(String method, String path, String body) {
    RestApi.Response answer =
        patiently(
            () ->
                method.equals("GET")
                    ? rest.get("/v2/" + path)
                    : rest.send(method, "/v2/" + path, body.replace('\'', '"')));
    assertEquals(2, answer.status() / 100, answer::toString);
    return answer.json();
  }
}
