package io.skep.e2e;

import static io.skep.e2e.EndedInstances.search;
import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.BpmnModelInstance;
import io.skep.harness.Await;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// What a [ProxiedCluster] can store since release 0.5: a rollout, a staged version, notes and
/// saved views.
final class DataOfRelease05 {
  private static final String PROCESS = "order";
  private static final String ROLLOUT = "/v2/rollouts/" + PROCESS;
  private static final String VIEWS = "/v2/saved-views";
  private static final int PERCENT = 40;
  private static final int BUSINESS_IDS = 30;

  /// A running instance of version 1 on each partition.
  private final List<Long> instances;

  /// The path of a saved view.
  private final String view;

  /// The version that the former release chose for each business ID.
  private final List<Integer> assignment;

  /// Acknowledged starts in the rollout's version.
  private int candidates;

  private DataOfRelease05(List<Long> instances, String view, RestApi api) {
    this.instances = instances;
    this.view = view;
    assignment = startEachBusinessId(api);
    assertTrue(assignment.containsAll(List.of(1, 2)), assignment::toString);
  }

  static DataOfRelease05 create(ZeebeClient client, RestApi api) {
    Models.deploy(client, model(1));
    long[] keys = Models.createOnEach(client, PROCESS, ProxiedCluster.PARTITIONS);
    List<Long> instances = Arrays.stream(keys).skip(1).boxed().toList();
    for (long key : instances) addNote(api, key, "First");
    stage(api, 2);
    String rollout =
        "{'percent':%d,'condition':'pilot','guard':{'maxIncidentPercent':10}}".formatted(PERCENT);
    api.send("PATCH", ROLLOUT, json(rollout)).json();
    api.post(VIEWS, json("{'name':'Mine','path':'tasks','query':'who=mine'}"));
    JsonNode view = api.post(VIEWS, json("{'name':'Old','path':'timers'}"));
    return new DataOfRelease05(instances, VIEWS + "/" + view.get("savedViewKey").asText(), api);
  }

  /// All versions have the same job type, or the guard would count the new one as stalled.
  private static BpmnModelInstance model(int version) {
    return Bpmn.createExecutableProcess(PROCESS)
        .name("Version " + version)
        .startEvent("start")
        .serviceTask("task", task -> task.zeebeJobType(PROCESS))
        .endEvent("end")
        .done();
  }

  /// Changes each kind of data. After a snapshot, only the log has these changes.
  void change(RestApi api) {
    for (long key : instances) addNote(api, key, "Second");
    stage(api, 3);
    api.send("PUT", view, json("{'version':1,'name':'New','path':'timers'}")).json();
  }

  /// Expects the data as [#change] has left it, and that the rollout selects the versions.
  void expect(RestApi api) {
    JsonNode status = patiently(() -> api.get(ROLLOUT)).json();
    assertEquals(1, status.at("/defaultVersion/version").asInt(), status::toString);
    assertEquals(List.of("3", "2"), status.get("withheldVersions").findValuesAsText("version"));
    assertEquals("RUNNING", status.at("/rollout/state").asText(), status::toString);
    assertEquals(PERCENT, status.at("/rollout/percent").asInt(), status::toString);
    assertEquals(10, status.at("/rollout/guard/maxIncidentPercent").asInt(), status::toString);
    assertEquals(assignment, startEachBusinessId(api));
    for (int i = 0; i < ProxiedCluster.PARTITIONS; i++) assertEquals(1, start(api, false, ""));

    JsonNode views = patiently(() -> api.get(VIEWS)).json();
    assertEquals(List.of("Mine", "New"), views.findValuesAsText("name"));
    assertEquals(List.of("1", "2"), views.findValuesAsText("version"));
    assertEquals("who=mine", views.at("/items/0/query").asText());

    for (long key : instances)
      assertEquals(List.of("First", "Second"), search(api, "notes", key, "text"));
  }

  /// Expects that starts without a business ID get the share, and that the rollout still counts the
  /// instances from before the upgrade.
  void expectShare(RestApi api) {
    List<Integer> versions = IntStream.range(0, 100).mapToObj(_ -> start(api, true, "")).toList();
    // Each partition takes turns by itself, and can be up to three instances off.
    assertEquals(PERCENT, Collections.frequency(versions, 2), 3.0 * ProxiedCluster.PARTITIONS);
    Await.within(ThreeBrokers.PATIENCE)
        .every(100)
        .value(
            () -> patiently(() -> api.get(ROLLOUT)).json(),
            status -> status.at("/rollout/instances").asInt() >= candidates * 0.98,
            status -> "Expected %d instances, but: %s".formatted(candidates, status));
  }

  /// Expects that the data can still be changed. [#expect] fails afterwards.
  void expectChangeable(RestApi api) {
    api.post(ROLLOUT + "/promotion", json("{'version':2}"));
    assertEquals(2, api.get(ROLLOUT).json().at("/defaultVersion/version").asInt());
    Await.within(ThreeBrokers.PATIENCE)
        .until("the promotion on all partitions", () -> !startEachBusinessId(api).contains(1));

    assertEquals(204, api.send("DELETE", view + "?version=2", "").status());
    assertEquals(List.of("Mine"), api.get(VIEWS).json().findValuesAsText("name"));

    // Searches read notes from the history, but a deletion needs them in the engine's state.
    for (long key : instances) {
      for (String note : search(api, "notes", key, "noteKey"))
        assertEquals(204, api.send("DELETE", notesOf(key) + "/" + note, "").status());
      assertEquals(List.of(), search(api, "notes", key, "text"));
    }
  }

  private static String notesOf(long instanceKey) {
    return "/v2/process-instances/%d/notes".formatted(instanceKey);
  }

  private static void addNote(RestApi api, long instanceKey, String text) {
    api.post(notesOf(instanceKey), json("{'text':'%s'}".formatted(text)));
  }

  private static void stage(RestApi api, int version) {
    String form =
        String.join(
            "\r\n",
            "--part",
            "content-disposition: form-data; name=\"staged\"",
            "",
            "true",
            "--part",
            "content-disposition: form-data; name=\"resources\"; filename=\"model.bpmn\"",
            "",
            Bpmn.convertToString(model(version)),
            "--part--",
            "");
    api.send("POST", "/v2/deployments", "multipart/form-data; boundary=part", form.getBytes(UTF_8))
        .json();
  }

  private List<Integer> startEachBusinessId(RestApi api) {
    return IntStream.range(0, BUSINESS_IDS).mapToObj(i -> start(api, true, "order-" + i)).toList();
  }

  /// Returns the version of the new instance.
  ///
  /// @param businessId empty for none
  private int start(RestApi api, boolean isPilot, String businessId) {
    String id = businessId.isEmpty() ? "" : "'businessId':'%s',".formatted(businessId);
    String body =
        json(
            "{'processDefinitionId':'%s',%s'variables':{'pilot':%b}}"
                .formatted(PROCESS, id, isPilot));
    int version =
        patiently(() -> api.post("/v2/process-instances", body))
            .get("processDefinitionVersion")
            .asInt();
    if (version == 2) candidates++;
    return version;
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
