package io.skep.adapter.rest.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.Problem;
import io.skep.adapter.rest.http.Response;
import io.skep.domain.search.Entity;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ReadsTest {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity ELEMENT = Entity.ELEMENT_INSTANCE;
  private static final Entity INCIDENT = Entity.INCIDENT;
  private static final String BY_PROCESS =
      "POST /v2/process-definitions/statistics/process-instances";

  private final Asked api = new Asked();

  private static String texts(JsonNode items, String field) {
    return items
        .valueStream()
        .map(each -> each.path(field).asText())
        .collect(Collectors.joining(","));
  }

  @Test
  void shouldGiveOneByItsKey() {
    // given
    api.with(Entity.VARIABLE, 7, "name", "a", "value", "x".repeat(10_000));

    // then
    assertEquals(10_000, api.json("GET /v2/variables/7").get("value").textValue().length());
    var problem = assertThrows(Problem.class, () -> api.json("GET /v2/variables/8"));
    assertEquals(404, problem.status());
    assertEquals("Expected a variable with key '8', but there is none", problem.detail());
  }

  @Test
  void shouldCutLongValuesUnlessToldOtherwise() {
    // given
    api.with(Entity.VARIABLE, 7, "name", "a", "value", "x".repeat(10_000), "isTruncated", true);

    // then
    JsonNode cut = api.json("POST /v2/variables/search").at("/items/0");
    JsonNode whole = api.json("POST /v2/variables/search?truncateValues=false").at("/items/0");
    assertEquals(8_192, cut.get("value").textValue().length());
    assertEquals(10_000, whole.get("value").textValue().length());
    assertTrue(cut.get("isTruncated").booleanValue());
    assertFalse(whole.get("isTruncated").booleanValue());
  }

  @Test
  void shouldGiveTheModelAsXml() {
    // given
    api.with(Entity.PROCESS_DEFINITION, 7, "xml", "<a/>");

    // when
    Response response = api.response("GET /v2/process-definitions/7/xml", "");

    // then
    assertEquals("text/xml", response.contentType());
    assertEquals("<a/>", new String(response.body(), UTF_8));
  }

  @Test
  void shouldHaveBrowsersRunNoScriptOfAModel() {
    // given
    api.with(Entity.PROCESS_DEFINITION, 7, "xml", "<a/>");

    // when
    Response response = api.response("GET /v2/process-definitions/7/xml", "");

    // then
    String policy = response.headers().get("content-security-policy");
    assertEquals("default-src 'none'; sandbox", policy);
  }

  @Test
  void shouldGiveAFileAsTextThatBrowsersTakeForNothingElse() {
    // given
    api.with(Entity.RESOURCE, 7, "content", "<b>ü");

    // when
    Response response = api.response("GET /v2/resources/7/content", "");

    // then
    assertEquals("text/plain;charset=UTF-8", response.contentType());
    assertEquals("<b>ü", new String(response.body(), UTF_8));
    assertEquals("nosniff", response.headers().get("x-content-type-options"));
    assertEquals("default-src 'none'; sandbox", response.headers().get("content-security-policy"));
  }

  @Test
  void shouldGiveTheFormOfAStartAndOfATask() {
    // given
    api.with(Entity.PROCESS_DEFINITION, 1, "startFormId", "f", "tenantId", "t")
        .with(Entity.PROCESS_DEFINITION, 2)
        .with(Entity.USER_TASK, 3, "formKey", 5L)
        .with(Entity.FORM, 5, "formId", "f", "version", 1L, "schema", "{}")
        .with(Entity.FORM, 6, "formId", "f", "tenantId", "t", "isLatestVersion", true);

    // then
    assertEquals("6", api.json("GET /v2/process-definitions/1/form").get("formKey").textValue());
    assertEquals("{}", api.json("GET /v2/user-tasks/3/form").get("schema").textValue());
    assertEquals(204, api.response("GET /v2/process-definitions/2/form", "").status());
  }

  @Test
  void shouldFindIncidentsOfCalledInstances() {
    // given
    api.with(INSTANCE, 1)
        .with(INSTANCE, 2, "parentProcessInstanceKey", 1L)
        .with(INSTANCE, 3, "parentProcessInstanceKey", 2L, "parentElementInstanceKey", 22L)
        .with(INSTANCE, 4)
        .with(ELEMENT, 21, "elementInstanceScopeKey", 2L)
        .with(ELEMENT, 22, "elementInstanceScopeKey", 21L)
        .with(INCIDENT, 11, "processInstanceKey", 1L)
        .with(INCIDENT, 13, "processInstanceKey", 3L, "errorType", "CONDITION_ERROR")
        .with(INCIDENT, 14, "processInstanceKey", 4L);

    // then
    String path = "POST /v2/process-instances/%d/incidents/search";
    assertEquals("11,13", texts(api.json(path.formatted(1)).get("items"), "incidentKey"));
    assertEquals(
        "13",
        texts(
            api.json(path.formatted(1), "{'filter':{'errorType':'CONDITION_ERROR'}}").get("items"),
            "incidentKey"));
    assertEquals(
        "13",
        texts(
            api.json("POST /v2/element-instances/21/incidents/search").get("items"),
            "incidentKey"));
  }

  @Test
  void shouldNameTheCallersFromTheOutermostOn() {
    // given
    api.with(INSTANCE, 1, "processDefinitionKey", 9L, "processDefinitionName", "Outer")
        .with(INSTANCE, 2, "processDefinitionKey", 9L, "parentProcessInstanceKey", 1L);

    // then
    assertEquals(
        "1,2", texts(api.json("GET /v2/process-instances/2/call-hierarchy"), "processInstanceKey"));
  }

  @Test
  void shouldCountWhatBecameOfElements() {
    // given
    api.with(INSTANCE, 1, "state", "ACTIVE")
        .with(INSTANCE, 2, "state", "COMPLETED")
        .with(ELEMENT, 11, element(1, "ACTIVE", false))
        .with(ELEMENT, 12, element(1, "ACTIVE", true))
        .with(ELEMENT, 13, element(1, "TERMINATED", false))
        .with(ELEMENT, 14, element(2, "COMPLETED", false));

    // then
    JsonNode ofInstance =
        api.json("GET /v2/process-instances/1/statistics/element-instances").at("/items/0");
    assertEquals(
        "{\"elementId\":\"pay\",\"active\":1,\"canceled\":1,\"incidents\":1,\"completed\":0}",
        ofInstance.toString());
    String ofDefinition = "POST /v2/process-definitions/9/statistics/element-instances";
    assertEquals(0, api.json(ofDefinition).at("/items/0/completed").intValue());
    assertEquals(
        1,
        api.json(ofDefinition, "{'filter':{'state':'COMPLETED'}}")
            .at("/items/0/completed")
            .intValue());
  }

  private static Object[] element(long instance, String state, boolean hasIncident) {
    return new Object[] {
      "elementId",
      "pay",
      "processInstanceKey",
      instance,
      "processDefinitionKey",
      9L,
      "state",
      state,
      "hasIncident",
      hasIncident
    };
  }

  @Test
  void shouldCountRunningInstancesOfProcesses() {
    // given
    for (long key = 1; key <= 4; key++) {
      api.with(
          INSTANCE,
          key,
          "state",
          "ACTIVE",
          "processDefinitionId",
          key == 4 ? "ship" : "order",
          "processDefinitionVersion",
          key,
          "processDefinitionName",
          "V" + key,
          "hasIncident",
          key == 2);
    }

    // when
    JsonNode order = api.json(BY_PROCESS).at("/items/0");

    // then
    assertEquals("V3", order.get("latestProcessDefinitionName").textValue());
    assertEquals("true", order.get("hasMultipleVersions").toString());
    assertEquals(2, order.get("activeInstancesWithoutIncidentCount").intValue());
    assertEquals(1, order.get("activeInstancesWithIncidentCount").intValue());
    assertEquals(
        "V1,V2,V3",
        texts(
            api.json(BY_PROCESS + "-by-version", "{'filter':{'processDefinitionId':'order'}}")
                .get("items"),
            "processDefinitionName"));
    String sorted = "{'sort':[{'field':'activeInstancesWithoutIncidentCount'}],'page':{'limit':1}}";
    JsonNode page = api.json(BY_PROCESS, sorted);
    assertEquals("ship", texts(page.get("items"), "processDefinitionId"));
    assertEquals(2, page.at("/page/totalItems").intValue());
    String next =
        "{'sort':[{'field':'activeInstancesWithoutIncidentCount'}],'page':{'after':'%s'}}"
            .formatted(page.at("/page/endCursor").textValue());
    assertEquals("order", texts(api.json(BY_PROCESS, next).get("items"), "processDefinitionId"));
  }

  @Test
  void shouldCountInstancesByTheirError() {
    // given
    api.with(Entity.PROCESS_DEFINITION, 9, "processDefinitionId", "order");
    for (long key = 1; key <= 3; key++) {
      api.with(
          INCIDENT,
          key,
          "state",
          "ACTIVE",
          "errorMessage",
          "no money",
          "errorHashCode",
          5L,
          "processDefinitionKey",
          9L,
          "processInstanceKey",
          Math.min(key, 2));
    }
    String path = "POST /v2/incidents/statistics/process-instances-by-";

    // then
    assertEquals(
        "{\"errorHashCode\":5,\"errorMessage\":\"no money\",\"activeInstancesWithErrorCount\":2}",
        api.json(path + "error").at("/items/0").toString());
    JsonNode ofDefinition =
        api.json(path + "definition", "{'filter':{'errorHashCode':5}}").at("/items/0");
    assertEquals("order", ofDefinition.get("processDefinitionId").textValue());
    assertEquals(2, ofDefinition.get("activeInstancesWithErrorCount").intValue());
  }

  @Test
  void shouldGiveATaskWhatItSees() {
    // given
    api.with(Entity.USER_TASK, 5, "elementInstanceKey", 3L, "processInstanceKey", 1L)
        .with(ELEMENT, 3, "elementInstanceScopeKey", 2L)
        .with(ELEMENT, 2, "elementInstanceScopeKey", 1L);
    for (long scope : List.of(1L, 2L, 3L, 4L))
      api.with(Entity.VARIABLE, 10 + scope, "scopeKey", scope, "name", scope == 1 ? "b" : "a");

    // then
    String path = "POST /v2/user-tasks/5/";
    assertEquals(
        "11,12,13", texts(api.json(path + "variables/search").get("items"), "variableKey"));
    assertEquals(
        "11,13", texts(api.json(path + "effective-variables/search").get("items"), "variableKey"));
    assertEquals(
        "13",
        texts(
            api.json(path + "effective-variables/search", "{'filter':{'name':'a'}}").get("items"),
            "variableKey"));
  }
}
