package io.skep.adapter.rest.search;

import static io.skep.adapter.rest.search.SearchFixture.K;
import static io.skep.adapter.rest.search.SearchFixture.spread;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReadsTest {
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;
  private static final Entity ELEMENT = Entity.ELEMENT_INSTANCE;
  private static final Entity INCIDENT = Entity.INCIDENT;
  private static final String BY_PROCESS =
      "POST /v2/process-definitions/statistics/process-instances";

  private final SearchFixture api = new SearchFixture();

  /// Keys are given by what they are more than [SearchFixture#K].
  private static String texts(JsonNode items, String field) {
    return items
        .valueStream()
        .map(each -> each.path(field))
        .map(value -> field.endsWith("Key") ? "" + (value.asLong() - K) : value.asText())
        .collect(Collectors.joining(","));
  }

  @Test
  void shouldGiveOneByItsKey() {
    // given
    api.with(Entity.VARIABLE, K + 7, "name", "a", "value", "x".repeat(10_000));

    // then
    assertEquals(
        10_000,
        api.json("GET /v2/variables/%d".formatted(K + 7)).get("value").textValue().length());
    var problem =
        assertThrows(Problem.class, () -> api.json("GET /v2/variables/%d".formatted(K + 8)));
    assertEquals(404, problem.status());
    assertEquals(
        "Expected a variable with key '%d', but there is none".formatted(K + 8), problem.detail());
  }

  @Test
  void shouldTruncateLongValuesByDefault() {
    // given
    api.with(Entity.VARIABLE, K + 7, "name", "a", "value", "x".repeat(10_000), "isTruncated", true);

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
        .with(Entity.USER_TASK, K + 3, "formKey", 5L)
        .with(Entity.FORM, 5, "formId", "f", "version", 1L, "schema", "{}")
        .with(Entity.FORM, 6, "formId", "f", "tenantId", "t", "isLatestVersion", true);

    // then
    assertEquals("6", api.json("GET /v2/process-definitions/1/form").get("formKey").textValue());
    assertEquals(
        "{}", api.json("GET /v2/user-tasks/%d/form".formatted(K + 3)).get("schema").textValue());
    assertEquals(204, api.response("GET /v2/process-definitions/2/form", "").status());
  }

  @Test
  void shouldGiveAStagedStartFormOnlyForTheStagedVersion() {
    // given
    for (long key : List.of(10L, 20L)) {
      api.with(
              Entity.PROCESS_DEFINITION,
              key + 1,
              "startFormId",
              "f",
              "tenantId",
              "t",
              "deploymentKey",
              key)
          .with(
              Entity.FORM,
              key + 2,
              "formId",
              "f",
              "tenantId",
              "t",
              "deploymentKey",
              key,
              "version",
              key / 10,
              "schema",
              "{}",
              "isLatestVersion",
              key == 10,
              "isWithheld",
              key == 20);
    }

    // then
    assertEquals("12", api.json("GET /v2/process-definitions/11/form").get("formKey").textValue());
    assertEquals("22", api.json("GET /v2/process-definitions/21/form").get("formKey").textValue());
  }

  @Test
  void shouldListFormsAndGiveOneWithItsSchema() {
    // given
    api.with(Entity.FORM, 5, "formId", "f", "version", 1L, "schema", "{}");

    // when
    var found = api.json("POST /v2/forms/search").get("items");

    // then
    assertEquals("f", texts(found, "formId"));
    assertEquals(null, found.get(0).get("schema"));
    assertEquals("{}", api.json("GET /v2/forms/5").get("schema").textValue());
  }

  @Test
  void shouldFindIncidentsOfCalledInstances() {
    // given
    api.with(INSTANCE, K + 1)
        .with(INSTANCE, K + 2, "parentProcessInstanceKey", K + 1)
        .with(
            INSTANCE, K + 3, "parentProcessInstanceKey", K + 2, "parentElementInstanceKey", K + 22)
        .with(INSTANCE, K + 4)
        .with(ELEMENT, K + 21, "elementInstanceScopeKey", K + 2)
        .with(ELEMENT, K + 22, "elementInstanceScopeKey", K + 21)
        .with(INCIDENT, K + 11, "processInstanceKey", K + 1)
        .with(INCIDENT, K + 13, "processInstanceKey", K + 3, "errorType", "CONDITION_ERROR")
        .with(INCIDENT, K + 14, "processInstanceKey", K + 4);

    // then
    String path = "POST /v2/process-instances/%d/incidents/search";
    assertEquals("11,13", texts(api.json(path.formatted(K + 1)).get("items"), "incidentKey"));
    assertEquals(
        "13",
        texts(
            api.json(path.formatted(K + 1), "{'filter':{'errorType':'CONDITION_ERROR'}}")
                .get("items"),
            "incidentKey"));
    assertEquals(
        "13",
        texts(
            api.json("POST /v2/element-instances/%d/incidents/search".formatted(K + 21))
                .get("items"),
            "incidentKey"));
  }

  @Test
  void shouldNameTheCallersFromTheOutermostOn() {
    // given
    api.with(INSTANCE, K + 1, "processDefinitionKey", 9L, "processDefinitionName", "Outer")
        .with(INSTANCE, K + 2, "processDefinitionKey", 9L, "parentProcessInstanceKey", K + 1);

    // then
    assertEquals(
        "1,2",
        texts(
            api.json("GET /v2/process-instances/%d/call-hierarchy".formatted(K + 2)),
            "processInstanceKey"));
  }

  @Test
  void shouldCountWhatBecameOfElements() {
    // given
    api.with(INSTANCE, K + 1, "state", "ACTIVE")
        .with(INSTANCE, K + 2, "state", "COMPLETED")
        .with(ELEMENT, K + 11, element(1, "ACTIVE", false))
        .with(ELEMENT, K + 12, element(1, "ACTIVE", true))
        .with(ELEMENT, K + 13, element(1, "TERMINATED", false))
        .with(ELEMENT, K + 14, element(2, "COMPLETED", false));

    // then
    JsonNode ofInstance =
        api.json("GET /v2/process-instances/%d/statistics/element-instances".formatted(K + 1))
            .at("/items/0");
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

  @Test
  void shouldCountTheItemsOfAMultiInstanceActivityWithoutItsBodyOnRequest() {
    // given running loops with two items, before the first, and with an incident and an item
    api.with(INSTANCE, K + 1, "state", "ACTIVE")
        .with(ELEMENT, K + 11, body("ACTIVE", false))
        .with(ELEMENT, K + 12, item(K + 11, "ACTIVE"))
        .with(ELEMENT, K + 13, item(K + 11, "ACTIVE"))
        .with(ELEMENT, K + 14, body("ACTIVE", false))
        .with(ELEMENT, K + 15, body("ACTIVE", true))
        .with(ELEMENT, K + 16, item(K + 15, "ACTIVE"))
        // and one that runs an end listener, and a completed one
        .with(ELEMENT, K + 17, body("ACTIVE", false))
        .with(ELEMENT, K + 18, item(K + 17, "COMPLETED"))
        .with(ELEMENT, K + 19, body("COMPLETED", false))
        .with(ELEMENT, K + 20, item(K + 19, "COMPLETED"));
    String call = "POST /v2/process-definitions/9/statistics/element-instances";

    // when
    JsonNode items = api.json(call, "{'excludeMultiInstanceBodies':true}").at("/items/0");

    // then
    assertEquals(
        "{\"elementId\":\"pay\",\"active\":5,\"canceled\":0,\"incidents\":1,\"completed\":2}",
        items.toString());
    assertEquals(6, api.json(call).at("/items/0/active").intValue());
    assertThrows(Problem.class, () -> api.json(call, "{'excludeMultiInstanceBodies':'yes'}"));
    assertThrows(Problem.class, () -> api.json(call, "{'page':{'limit':1}}"));
  }

  private static Object[] body(String state, boolean hasIncident) {
    return plus(element(1, state, hasIncident), "type", "MULTI_INSTANCE_BODY");
  }

  private static Object[] item(long bodyKey, String state) {
    return plus(
        element(1, state, false), "type", "SERVICE_TASK", "elementInstanceScopeKey", bodyKey);
  }

  private static Object[] plus(Object[] fields, Object... more) {
    return Stream.concat(Stream.of(fields), Stream.of(more)).toArray();
  }

  private static Object[] element(long instance, String state, boolean hasIncident) {
    return new Object[] {
      "elementId",
      "pay",
      "processInstanceKey",
      K + instance,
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
          spread(key),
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
    api.with(Entity.PROCESS_DEFINITION, 9, "name", "Order");
    for (long key = 1; key <= 3; key++) {
      api.with(
          INCIDENT,
          spread(Math.min(key, 2)) + 10 * key,
          "state",
          "ACTIVE",
          "errorMessage",
          "no money",
          "processDefinitionId",
          "order",
          "errorHashCode",
          5L,
          "processDefinitionKey",
          9L,
          "processInstanceKey",
          spread(Math.min(key, 2)));
    }
    String path = "POST /v2/incidents/statistics/process-instances-by-";

    // then
    assertEquals(
        "{\"errorHashCode\":5,\"errorMessage\":\"no money\",\"activeInstancesWithErrorCount\":2}",
        api.json(path + "error").at("/items/0").toString());
    JsonNode ofDefinition =
        api.json(path + "definition", "{'filter':{'errorHashCode':5}}").at("/items/0");
    assertEquals("order", ofDefinition.get("processDefinitionId").textValue());
    assertEquals("Order", ofDefinition.get("processDefinitionName").textValue());
    assertEquals(2, ofDefinition.get("activeInstancesWithErrorCount").intValue());
  }

  @Test
  void shouldGiveATaskWhatItSees() {
    // given
    api.with(Entity.USER_TASK, K + 5, "elementInstanceKey", K + 3, "processInstanceKey", K + 1)
        .with(ELEMENT, K + 3, "elementInstanceScopeKey", K + 2)
        .with(ELEMENT, K + 2, "elementInstanceScopeKey", K + 1);
    for (long scope : List.of(1L, 2L, 3L, 4L))
      api.with(
          Entity.VARIABLE, K + 10 + scope, "scopeKey", K + scope, "name", scope == 1 ? "b" : "a");

    // then
    String path = "POST /v2/user-tasks/%d/".formatted(K + 5);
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

  @Test
  void shouldNotFindAHiddenVariableByItsValue() {
    // given
    api.with(Entity.USER_TASK, K + 5, "elementInstanceKey", K + 3, "processInstanceKey", K + 1)
        .with(Entity.VARIABLE, K + 11, "scopeKey", K + 1, "name", "a", "value", "1")
        .with(Entity.VARIABLE, K + 13, "scopeKey", K + 3, "name", "a", "value", "2");
    String call = "POST /v2/user-tasks/%d/effective-variables/search".formatted(K + 5);

    // then
    assertEquals("", texts(api.json(call, "{'filter':{'value':'1'}}").get("items"), "variableKey"));
  }

  @Test
  @Tag("slow")
  void shouldSayThatAPageHasEndedEarlyByItsSize() {
    // given
    String large = "x".repeat(9 << 20);
    for (int i = 1; i <= 5; i++) api.with(Entity.VARIABLE, K + i, "name", "a", "value", large);
    String search = "POST /v2/variables/search";

    // then
    assertEquals(
        "true", api.response(search + "?truncateValues=false", "").headers().get("skep-page-cut"));
    assertFalse(api.response(search, "").headers().containsKey("skep-page-cut"));
  }
}
