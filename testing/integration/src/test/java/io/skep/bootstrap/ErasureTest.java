package io.skep.bootstrap;

import static io.skep.domain.access.ResourceType.PROCESS_DEFINITION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.bootstrap.BrokerWithCallers.Answer;
import io.skep.bootstrap.BrokerWithCallers.Api;
import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An erasure on a broker with files: log, state, records, history and documents.
@Tag("slow")
@Tag("history")
class ErasureTest {
  private static final String PERSONAL = "ada@example.com";
  private static final String ERASURE = "process-instances/erasure";
  private static final String OTHER = "bob@example.com";
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="x">
        <process id="order" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="flow" sourceRef="start" targetRef="call"/>
          <callActivity id="call"><extensionElements><zeebe:calledElement processId="check"/></extensionElements></callActivity>
        </process>
        <process id="check" isExecutable="true">
          <startEvent id="begin"/><sequenceFlow id="next" sourceRef="begin" targetRef="task"/>
          <serviceTask id="task"><extensionElements><zeebe:taskDefinition type="work"/></extensionElements></serviceTask>
        </process>
      </definitions>
      """;

  @TempDir Path directory;

  private BrokerWithCallers start() throws IOException {
    return new BrokerWithCallers(
        directory,
        "skep.broker.data.inMemory=false",
        "zeebe.broker.cluster.partitionsCount=2",
        "zeebe.broker.exporting.distributionInterval=100ms",
        "skep.broker.recordLog.file=" + directory.resolve("records.jsonl"),
        "skep.personalData.variables=email");
  }

  @Test
  void shouldLeaveTheValueInNoFileAndEverythingElseAsItWas() throws Exception {
    String other;
    String shared;
    try (var broker = start()) {
      // given: an ended and a running instance of one person, and one of another
      Api api = broker.as(Caller.ANYBODY);
      api.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
      String own = upload(api, "the passport of " + PERSONAL);
      shared = upload(api, "terms");
      String ended = create(api, "{'email':'%s','files':[%s,%s]}".formatted(PERSONAL, own, shared));
      String running = create(api, "{'email':'%s'}".formatted(PERSONAL));
      other = create(api, "{'email':'%s','terms':%s}".formatted(OTHER, shared));
      await(
          () -> kindsOfFilesWith(PERSONAL).equals(Set.of("document", "history", "log", "records")));
      // An erasure of nothing has a checkpoint written.
      api.post("process-instances/erasure", "{'filter':{'processDefinitionId':'none'}}").json();
      await(() -> kindsOfFilesWith(PERSONAL).contains("state"));
      cancel(api, ended);
      String filter =
          "{'filter':{'processDefinitionId':'order','variables':[{'name':'email','value':'%s'}]}}"
              .formatted(PERSONAL);

      // when
      JsonNode tried = api.post("process-instances/erasure/dry-run", filter).json();
      String told =
          api.skep(
              "instance",
              "erase",
              "--process",
              "order",
              "--where",
              "email=" + PERSONAL,
              "--dry-run");
      String unconfirmed = api.skep("instance", "erase", ended);
      cancel(api, running);
      JsonNode begun = api.post("process-instances/erasure", filter).json();
      await(() -> api.get("personal-data/erasure").json().path("files").isEmpty());

      // then
      assertEquals(
          List.of(2, 1, 1),
          counts(tried, "erasedInstances", "runningInstances", "sharedDocuments"));
      assertEquals(ended, tried.at("/matches/0/key").asText());
      assertEquals(
          List.of("[\"processDefinitionId\",\"variable email\"]", "[\"called by " + ended + "\"]"),
          tried.path("matches").valueStream().map(each -> each.get("reasons").toString()).toList());
      assertTrue(
          told.startsWith("0\nWould erase 2 instances\nStill running, and not erased: 1 instance"),
          told);
      assertTrue(
          unconfirmed.startsWith("2\nPermanently erase 2 instances? Add --yes"), unconfirmed);
      String status = api.skep("instance", "show-erasure", "--wait");
      assertTrue(
          status.startsWith("0\n") && status.contains("have been removed from all broker files"),
          status);
      assertEquals(
          List.of(4, 0, 1),
          counts(begun, "erasedInstances", "runningInstances", "erasedDocuments"));
      await(() -> !kindsOfFilesWith(PERSONAL).contains("document"));
      assertEquals(Set.of(), kindsOfFilesWith(PERSONAL));
      assertEquals(2, api.search("process-instances", "{}").items().size());
      String lines = Files.readString(directory.resolve("records.jsonl"));
      assertTrue(lines.contains("[masked]") && lines.contains("\"valueType\":\"ERASURE\""));
      assertFalse(lines.contains(OTHER));
    }
    try (var broker = start()) {
      // then: what was left is there after a restart, and nothing is to be done again
      Api api = broker.as(Caller.ANYBODY);
      await(() -> api.get("personal-data/erasure").json().path("files").isEmpty());
      assertTrue(api.get("personal-data/erasure").json().hasNonNull("erasedAt"));
      String jobs = "{'type':'work','timeout':60000,'maxJobsToActivate':9}";
      JsonNode job = api.post("jobs/activation", jobs).json().path("jobs").get(0);
      assertEquals(OTHER, job.at("/variables/email").asText());
      assertEquals(
          "terms", api.get("documents/" + job.at("/variables/terms/documentId").asText()).body());
      assertEquals("ACTIVE", api.get("process-instances/" + other).json().path("state").asText());
    }
  }

  @Test
  void shouldEraseNothingRatherThanWhatTheCallerMayDeleteOfIt() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given: an instance of 'order' that has called one of 'check'
      Api api = broker.as(Caller.ANYBODY);
      api.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
      cancel(api, create(api, "{'email':'%s'}".formatted(PERSONAL)));
      String orders = "{'filter':{'processDefinitionId':'order'}}";

      for (String route :
          List.of("process-instances/erasure/dry-run", "process-instances/erasure")) {
        // when
        Answer called = eraser(broker, "order", "order").post(route, orders);
        Answer found = eraser(broker, "*", "check").post(route, "{'filter':{}}");

        // then
        assertEquals(List.of(403, 403), List.of(called.status(), found.status()), called::body);
        assertTrue(called.body().contains("DELETE_PROCESS_INSTANCE"), called::body);
        assertTrue(called.body().contains("instances called by"), called::body);
        assertFalse(called.body().contains("check"), called::body);
        assertTrue(found.body().contains("'order'"), found::body);
      }
      assertEquals(2, api.search("process-instances", "{}").items().size());

      // then: what was called need not be readable
      JsonNode begun =
          eraser(broker, "order", "*").post("process-instances/erasure", orders).json();
      assertEquals(2, begun.path("erasedInstances").asInt());
      await(() -> api.search("process-instances", "{}").items().isEmpty());
    }
  }

  @Test
  void shouldRefuseAFilterThatCoversInstancesWhichTheCallerCannotRead() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given
      Api api = broker.as(Caller.ANYBODY);
      api.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
      String key = create(api, "{'email':'%s'}".formatted(PERSONAL));
      cancel(api, key);

      // then: the response is the same whether or not the value is there
      for (String email : List.of(PERSONAL, OTHER)) {
        for (String readable : List.of("none", "order")) {
          Answer refused =
              eraser(broker, readable, "*").post(ERASURE, where("name", "email", email));
          assertEquals(403, refused.status(), refused::body);
          assertTrue(refused.body().contains("READ_PROCESS_INSTANCE"), refused::body);
        }
      }
      String byKey = "{'filter':{'processInstanceKey':'%s'}}".formatted(key);
      assertEquals(403, eraser(broker, "check", "*").post(ERASURE, byKey).status());
      assertEquals(200, eraser(broker, "order", "*").post(ERASURE, byKey).status());
    }
  }

  @Test
  void shouldFindAPersonByPreviousValuesAndCountTheParentsThatRemain() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given: the called instance has corrected an address
      Api api = broker.as(Caller.ANYBODY);
      api.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
      String person = "{'email':'%1$s','customer':{'email':'%1$s'},'other':'x'}";
      String order = create(api, person.formatted(PERSONAL));
      String jobs = "{'type':'work','timeout':60000,'maxJobsToActivate':1}";
      String job = api.post("jobs/activation", jobs).json().at("/jobs/0/jobKey").asText();
      String corrected = "{'variables':%s}".formatted(person.formatted(OTHER));
      assertEquals(204, api.post("jobs/" + job + "/completion", corrected).status());
      await(
          () ->
              api.get("process-instances/" + order)
                  .json()
                  .path("state")
                  .asText()
                  .equals("COMPLETED"));

      // then
      assertEquals(List.of(2, 0), tryOut(api, where("name", "email", PERSONAL)));
      assertEquals(List.of(2, 0), tryOut(api, where("path", "customer.email", PERSONAL)));
      assertEquals(List.of(0, 0), tryOut(api, where("name", "other", PERSONAL)));
      String notEqual =
          "{'filter':{'variables':[{'name':'email','value':{'$neq':'\\\"%s\\\"'}}]}}"
              .formatted(OTHER);
      assertEquals(List.of(0, 0), tryOut(api, notEqual));
      String told =
          api.skep(
              "instance",
              "erase",
              "--process",
              "check",
              "--where",
              "email=" + PERSONAL,
              "--dry-run");
      assertTrue(told.contains("Would erase 1 instance\nNot erased: 1 parent instance"), told);

      // when
      api.post(ERASURE, where("name", "email", PERSONAL)).json();

      // then
      await(() -> api.search("variable-values", "{}").items().isEmpty());
    }
  }

  @Test
  void shouldEraseAnInstanceByAValueThatOnlyACauseHas() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given: the job keeps only the start of its earlier error messages
      Api api = broker.as(Caller.ANYBODY);
      api.upload("deployments", "resources", Map.of("order.bpmn", MODEL)).json();
      String order = create(api, "{}");
      String jobs = "{'type':'work','timeout':60000,'maxJobsToActivate':1}";
      for (String message : List.of("x".repeat(400) + " " + PERSONAL, "other")) {
        String job = api.post("jobs/activation", jobs).json().at("/jobs/0/jobKey").asText();
        assertEquals(
            204,
            api.post(
                    "jobs/" + job + "/failure",
                    "{'retries':1,'errorMessage':'%s'}".formatted(message))
                .status());
      }
      assertEquals(204, api.post("process-instances/" + order + "/cancellation", "{}").status());
      assertFalse(api.search("jobs", "{}").items().toString().contains(PERSONAL));
      assertTrue(api.post("causes/search", "{}").body().contains(PERSONAL));

      // when
      api.post(ERASURE, "{'values':['%s']}".formatted(PERSONAL)).json();

      // then
      await(() -> api.search("causes", "{'processDefinitionId':'check'}").items().isEmpty());
      assertFalse(api.post("causes/search", "{}").body().contains(PERSONAL));
    }
  }

  @Test
  void shouldEraseTheFileOfATaskThatWasNeverCompleted() throws Exception {
    try (var broker = new BrokerWithCallers(directory)) {
      // given
      Api api = broker.as(Caller.ANYBODY);
      String model =
          MODEL
              .replace("serviceTask", "userTask")
              .replace("<zeebe:taskDefinition type=\"work\"/>", "<zeebe:userTask/>");
      api.upload("deployments", "resources", Map.of("order.bpmn", model)).json();
      String order = create(api, "{'email':'%s'}".formatted(PERSONAL));
      String task = api.search("tasks", "{}").items().getFirst().path("userTaskKey").asText();
      JsonNode file =
          api.upload("tasks/" + task + "/documents", "file", Map.of("a.txt", "passport")).json();
      String address = "documents/" + file.path("documentId").asText();
      assertEquals("passport", api.get(address).body());
      cancel(api, order);

      // when
      JsonNode begun = api.post(ERASURE, where("name", "email", PERSONAL)).json();

      // then
      assertEquals(1, begun.path("erasedDocuments").asInt());
      assertEquals(404, api.get(address).status());
    }
  }

  /// @param naming `name` or `path`
  private static String where(String naming, String variable, String value) {
    return "{'filter':{'variables':[{'%s':'%s','value':'%s'}]}}".formatted(naming, variable, value);
  }

  private static List<Integer> tryOut(Api api, String body) {
    return counts(
        api.post(ERASURE + "/dry-run", body).json(), "erasedInstances", "parentInstances");
  }

  /// A caller without a role, who may read and delete the instances of these processes.
  private static Api eraser(BrokerWithCallers broker, String read, String deleted) {
    Grants grants =
        new Grants.Builder()
            .on(new Permit(ResourceType.PERSONAL_DATA, PermissionType.DELETE), "*")
            .on(new Permit(PROCESS_DEFINITION, PermissionType.READ_PROCESS_INSTANCE), read)
            .on(new Permit(PROCESS_DEFINITION, PermissionType.DELETE_PROCESS_INSTANCE), deleted)
            .build("eve", List.of());
    return broker.as(new Caller("eve", Set.of(), List.of(), false, grants));
  }

  private static String upload(Api api, String content) {
    return api.upload("documents", "file", Map.of("a.txt", content)).json().toString();
  }

  private static String create(Api api, String variables) {
    String body = "{'processDefinitionId':'order','variables':%s}".formatted(variables);
    return api.post("process-instances", body).json().path("processInstanceKey").asText();
  }

  private static void cancel(Api api, String key) {
    assertEquals(204, api.post("process-instances/" + key + "/cancellation", "{}").status());
    assertEquals("TERMINATED", api.get("process-instances/" + key).json().path("state").asText());
  }

  private static List<Integer> counts(JsonNode answer, String... names) {
    return List.of(names).stream().map(name -> answer.get(name).asInt()).toList();
  }

  private Set<String> kindsOfFilesWith(String text) throws IOException {
    return FilesWithText.kinds(directory, text);
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    Await.within(Duration.ofMinutes(2)).every(100).until("the condition", condition);
  }
}
