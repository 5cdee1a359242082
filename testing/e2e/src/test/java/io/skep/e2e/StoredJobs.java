package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.SkepProcess;
import java.util.List;

/// Jobs with leases, priorities, business ids and references to secrets, for trials that ask
/// whether those are kept.
record StoredJobs(RestApi rest) {
  private static final String SECRET = "s3cr3t";
  private static final long YEARS_MS = 3_000_000_000_000L;
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="stored">
        <process id="ID" isExecutable="true">
          <startEvent id="start"/>
          <sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
          <serviceTask id="task">
            <extensionElements>
              <zeebe:taskDefinition type="ID"/>
              <zeebe:jobPriorityDefinition priority="3"/>
              <zeebe:ioMapping>
                <zeebe:input source="=camunda.secrets.KEY" target="direct"/>
                <zeebe:input source="=camunda.vars.env.ID" target="shared"/>
              </zeebe:ioMapping>
            </extensionElements>
          </serviceTask>
        </process>
      </definitions>
      """;

  /// Gives a broker the secret that these jobs refer to, and makes its business ids unique.
  static SkepProcess configured(SkepProcess broker) {
    return broker
        .with("CAMUNDA_PROCESSINSTANCECREATION_BUSINESSIDUNIQUENESSENABLED", true)
        .with("CAMUNDA_CONNECTOR_SECRETPROVIDER_ENVIRONMENT_ENABLED", true)
        .with("SECRET_KEY", SECRET);
  }

  /// Leaves an instance that was given its business id later. Only before ids are unique.
  void keepAssigned() {
    deploy("assigned");
    String path =
        "process-instances/%s/business-id-assignment".formatted(create("assigned", "null"));
    send("POST", path, "{'businessId':'later'}");
  }

  void expectAssigned() {
    assertEquals("3 null", describe(activate("assigned", false)));
    expectTaken("assigned", "later");
  }

  /// Leaves three jobs: one that a worker has with a lease, a leased one that waits, and one that
  /// was never leased. Beside them a message with a business id.
  ///
  /// @param id of the process, its jobs and its cluster variable
  void keep(String id) {
    deploy(id);
    send(
        "POST",
        "cluster-variables/global",
        "{'name':'%s','kind':'SECRET_REFERENCE','value':{'key':'camunda.secrets.KEY'},'metadata':{'owner':'shop'}}"
            .formatted(id));

    String held = create(id, "'held-%s'".formatted(id));
    String token = activate(id, true).path("jobLeaseToken").asText();
    send(
        "PUT",
        "element-instances/%s/variables".formatted(held),
        "{'variables':{'token':'%s'}}".formatted(token));

    create(id, "'leased-%s'".formatted(id));
    JsonNode leased = activate(id, true);
    String job = "jobs/" + leased.path("jobKey").asText();
    send("PATCH", job, "{'changeset':{'priority':7}}");
    send(
        "POST",
        job + "/failure",
        "{'retries':2,'jobLeaseToken':%s}".formatted(leased.get("jobLeaseToken")));

    create(id, "null");
    send("POST", "messages/publication", message(id));
  }

  void expect(String id) {
    JsonNode plain = activate(id, false);
    assertEquals("3 null", describe(plain));
    assertEquals(SECRET, plain.at("/variables/direct").asText());
    assertEquals(SECRET, plain.at("/variables/shared/key").asText());
    assertEquals("7 leased-" + id, describe(activate(id, true)));

    expectTaken(id, "leased-" + id);
    assertEquals(409, status("messages/publication", message(id)));

    JsonNode held = only("jobs", "{'type':'%s','isLeased':true,'priority':3}".formatted(id));
    JsonNode token =
        only(
            "variables",
            "{'name':'token','processInstanceKey':%s}".formatted(held.get("processInstanceKey")));
    String completion = "jobs/%s/completion".formatted(held.path("jobKey").asText());
    assertEquals(409, status(completion, "{}"));
    send("POST", completion, "{'jobLeaseToken':%s}".formatted(token.path("value").asText()));
  }

  private void deploy(String id) {
    byte[] model = MODEL.replace("ID", id).getBytes(UTF_8);
    patiently(() -> rest.upload("/v2/deployments", "resources", id + ".bpmn", model));
  }

  private static String message(String id) {
    return "{'name':'stored','correlationKey':'k','messageId':'%s','businessId':'b','timeToLive':%d}"
        .formatted(id, YEARS_MS);
  }

  private void expectTaken(String processId, String businessId) {
    String again =
        "{'processDefinitionId':'%s','businessId':'%s'}".formatted(processId, businessId);
    assertEquals(409, status("process-instances", again));
  }

  private int status(String path, String body) {
    return patiently(() -> rest.send("POST", "/v2/" + path, body.replace('\'', '"'))).status();
  }

  private static String describe(JsonNode job) {
    return job.path("priority").asText() + " " + job.path("businessId").asText();
  }

  private String create(String id, String businessId) {
    return send(
            "POST",
            "process-instances",
            "{'processDefinitionId':'%s','businessId':%s}".formatted(id, businessId))
        .path("processInstanceKey")
        .asText();
  }

  private JsonNode activate(String type, boolean withLease) {
    JsonNode jobs =
        send(
                "POST",
                "jobs/activation",
                "{'type':'%s','timeout':%d,'maxJobsToActivate':9,'withLease':%b,'requestTimeout':30000}"
                    .formatted(type, YEARS_MS, withLease))
            .path("jobs");
    assertEquals(1, jobs.size(), jobs::toString);
    return jobs.get(0);
  }

  private JsonNode only(String entity, String filter) {
    List<JsonNode> items = SearchAnswers.search(rest, entity, filter.replace('\'', '"'));
    assertEquals(1, items.size(), () -> entity + ": " + items);
    return items.getFirst();
  }

  private JsonNode send(String method, String path, String body) {
    return patiently(() -> rest.send(method, "/v2/" + path, body.replace('\'', '"'))).json();
  }
}
