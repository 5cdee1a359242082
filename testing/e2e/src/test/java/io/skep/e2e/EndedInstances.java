package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.model.bpmn.Bpmn;
import java.util.Arrays;
import java.util.List;

/// A completed instance on each partition of a [ProxiedCluster], which only the history knows.
record EndedInstances(List<Long> keys) {
  private static final String PROCESS = "ended";

  static EndedInstances create(ZeebeClient client) {
    Models.deploy(
        client,
        Bpmn.createExecutableProcess(PROCESS)
            .startEvent("start")
            .scriptTask("total", task -> task.zeebeExpression("6 * 7").zeebeResultVariable("total"))
            .endEvent("end")
            .done());
    long[] keys = Models.createOnEach(client, PROCESS, ProxiedCluster.PARTITIONS);
    return new EndedInstances(Arrays.stream(keys).skip(1).boxed().toList());
  }

  void expect(RestApi api) {
    for (long key : keys) {
      assertEquals(List.of("COMPLETED"), search(api, "process-instances", key, "state"));
      assertEquals(
          List.of("end", "start", "total"),
          search(api, "element-instances", key, "elementId").stream()
              .filter(id -> !id.equals(PROCESS))
              .toList());
      assertEquals(List.of("42"), search(api, "variables", key, "value"));
    }
  }

  /// Returns one field of all items that belong to an instance, sorted.
  static List<String> search(RestApi api, String items, long instanceKey, String field) {
    String query = "{\"filter\":{\"processInstanceKey\":\"%d\"}}".formatted(instanceKey);
    JsonNode page = patiently(() -> api.post("/v2/" + items + "/search", query));
    return page.get("items").findValuesAsText(field).stream().sorted().toList();
  }
}
