package io.skep.bootstrap.v1;

import static io.skep.bootstrap.v1.Api.assertHas;
import static io.skep.bootstrap.v1.Api.each;
import static io.skep.bootstrap.v1.Api.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The APIs of Operate and Tasklist on an open broker with three partitions.
@Tag("slow")
@Tag("api")
class V1ApisTest {
  private static final String TASKS = "POST /v1/tasks/search";

  @TempDir static Path directory;
  private static Api api;

  @BeforeAll
  static void start() {
    api = new Api(directory, Map.of());
  }

  @AfterAll
  static void stop() {
    if (api != null) api.close();
  }

  private static JsonNode found(String objects, String filter) {
    return api.ok("POST /v1/%s/search".formatted(objects), "{'filter':{%s}}".formatted(filter))
        .get("items");
  }

  private static JsonNode openTask(long instance) {
    return api.ok(TASKS, "{'state':'CREATED','processInstanceKey':'%d'}".formatted(instance))
        .get(0);
  }

  private static String pathOfTask(long instance) {
    return "/v1/tasks/" + openTask(instance).get("id").asText();
  }

  @Test
  void shouldShowAnInstanceWithAllThatBelongsToIt() {
    long key = api.broker.create("priced", "{\"amount\":7}");
    String its = "'processInstanceKey':" + key;

    JsonNode instance = api.ok("GET /operate/v1/process-instances/" + key, "");
    assertHas(
        "{'key':%d,'bpmnProcessId':'priced','processVersion':1,'state':'ACTIVE','incident':true}"
            .formatted(key),
        instance);
    assertFalse(instance.has("endDate"));
    assertTrue(instance.get("startDate").asText().matches("[-\\d]{10}T[:\\d]{8}\\.\\d{3}\\+0000"));
    assertHas(
        "{'flowNodeId':'call','type':'CALL_ACTIVITY'}",
        found("flownode-instances", its + ",'incident':true").get(0));
    assertHas("{'type':'CALLED_ELEMENT_ERROR','state':'ACTIVE'}", found("incidents", its).get(0));
    assertEquals(List.of("discount"), each("name", found("variables", its + ",'value':'5'")));
    assertEquals(
        json("['toPrice','toCall']"),
        api.ok("GET /v1/process-instances/%d/sequence-flows".formatted(key), ""));
    assertHas(
        "{'activityId':'call','incidents':1,'completed':0}",
        api.ok("GET /v1/process-instances/%d/statistics".formatted(key), "").get(1));
    String evaluation = found("decision-instances", its).get(0).get("id").asText();
    assertHas(
        """
        {'decisionId':'discount','result':'5','evaluatedInputs':[{'id':'in','name':'Amount','value':'7'}],
         'evaluatedOutputs':[{'id':'out','name':'percent','value':'5','ruleId':'always','ruleIndex':1}]}
        """,
        api.ok("GET /v1/decision-instances/" + evaluation, ""));
  }

  @Test
  void shouldFilterByOperatesStatesAndDatesAndDeleteOnlyWhatHasEnded() {
    long key = api.broker.create("review", "{}");
    String path = "/v1/process-instances/" + key;
    String start = api.ok("GET " + path, "").get("startDate").asText();
    String its = "'key':'%d','endDate':null,".formatted(key);

    api.ok("POST /v2/process-instances/%d/suspension".formatted(key), "");
    assertEquals(
        List.of("ACTIVE"), each("state", found("process-instances", its + "'state':'ACTIVE'")));
    assertEquals(
        1, found("process-instances", its + "'startDate':'%s||/d'".formatted(start)).size());
    assertEquals(
        0,
        found("process-instances", its + "'startDate':'2001-01-01T00:00:00.000+0000||/y'").size());
    api.refused(400, String.valueOf(key), "DELETE " + path, "");
    api.ok("POST /v2/process-instances/%d/cancellation".formatted(key), "");
    assertEquals(
        List.of("CANCELED"), each("state", found("process-instances", its + "'state':'CANCELED'")));
    assertHas("{'deleted':1}", api.ok("DELETE " + path, ""));
    api.refused(404, String.valueOf(key), "GET " + path, "");
  }

  @Test
  void shouldPageThroughTheInstancesOfAllPartitionsByEachOrder() {
    for (int i = 0; i < 7; i++) api.broker.create("priced", "{\"amount\":1}");

    for (String field :
        List.of("key", "startDate", "endDate", "state", "incident", "bpmnProcessId")) {
      String query =
          "{'sort':[{'field':'%s','order':'DESC'}],'size':%%d,'searchAfter':%%s,'filter':{'bpmnProcessId':'priced'}}"
              .formatted(field);
      JsonNode whole = api.ok("POST /v1/process-instances/search", query.formatted(100, null));
      var keys = new ArrayList<String>();
      JsonNode after = null;
      do {
        JsonNode page = api.ok("POST /v1/process-instances/search", query.formatted(3, after));
        assertEquals(whole.get("total"), page.get("total"));
        keys.addAll(each("key", page.get("items")));
        after = page.get("sortValues");
      } while (!after.isEmpty());

      assertEquals(each("key", whole.get("items")), keys, field);
      assertEquals(3, keys.stream().map(key -> Long.parseLong(key) >> 51).distinct().count());
    }
  }

  @Test
  void shouldAnswerWithErrorObjects() {
    assertHas(
        "{'status':404,'type':'Requested resource not found'}",
        api.refused(404, "'1'", "GET /v1/incidents/1", ""));
    api.refused(400, "filter.colour", "POST /v1/drd/search", "{'filter':{'colour':'red'}}");
    api.refused(
        400,
        "ACTIVE, COMPLETED, CANCELED",
        "POST /v1/process-instances/search",
        "{'filter':{'state':'TERMINATED'}}");
    api.refused(
        400,
        "searchAfter",
        "POST /v1/incidents/search",
        "{'sort':[{'field':'state'}],'searchAfter':['no',1]}");
    api.refused(400, "at most one of", TASKS, "{'searchAfter':['1','1'],'searchBefore':['1','1']}");
    HttpResponse<String> graphql = api.send("POST /tasklist/graphql", "{}");
    assertEquals(501, graphql.statusCode());
    assertTrue(graphql.body().contains("/v1/tasks/search"));
  }

  @Test
  void shouldDoATaskWithAJobAndThenANativeOne() {
    // given
    long instance = api.broker.create("review", "{\"place\":\"process\"}");
    JsonNode look = openTask(instance);
    String task = pathOfTask(instance);
    String forms =
        "GET /v1/forms/%s?processDefinitionKey=" + look.get("processDefinitionKey").asText();
    assertHas(
        "{'name':'Look','implementation':'JOB_WORKER','isFormEmbedded':true,'candidateGroups':['sales']}",
        look);
    assertTrue(api.ok(forms.formatted("inner"), "").get("schema").asText().contains("checkbox"));

    // when
    api.refused(400, "not assigned", "PATCH " + task + "/unassign", "");
    assertHas("{'assignee':'ada'}", api.ok("PATCH " + task + "/assign", "{'assignee':'ada'}"));
    api.refused(
        400,
        "already been assigned",
        "PATCH " + task + "/assign",
        "{'assignee':'bob','allowOverrideAssignment':false}");
    assertHas("{'assignee':'ada'}", api.ok("GET " + task.replace("v1", "v2"), ""));
    assertHas("{'assignee':null}", api.ok("PATCH " + task + "/unassign", ""));
    JsonNode done =
        api.ok(
            "PATCH " + task + "/complete",
            "{'variables':[{'name':'ok','value':true},{'name':'n','value':'[1, 2]'}]}");

    // then
    assertHas("{'taskState':'COMPLETED'}", done);
    api.refused(400, "to be active", "PATCH " + task + "/complete", "");
    assertHas(
        "{'name':'sign','implementation':'ZEEBE_USER_TASK','formId':'signature','formVersion':1,'priority':80}",
        openTask(instance));
    assertHas("{'id':'signature','version':1}", api.ok(forms.formatted("signature"), ""));
    api.refused(404, "'other'", forms.formatted("other"), "");
    String sign = pathOfTask(instance);
    assertEquals(
        List.of("[1,2]", "true", "\"outer\""),
        each("value", api.ok("POST " + sign + "/variables/search", "")));
    api.ok(
        "POST " + sign.replace("tasks", "user-tasks") + "/completion",
        "{'variables':{'ok':false}}");
    assertEquals(
        List.of("true"),
        each("value", api.ok("POST " + task + "/variables/search", "{'variableNames':['ok']}")));
    assertHas("{'state':'COMPLETED'}", api.ok("GET /v1/process-instances/" + instance, ""));
  }

  @Test
  void shouldShowADraftBesideTheVariablesUntilTheTaskEnds() {
    String task = pathOfTask(api.broker.create("review", "{\"a\":1}"));

    api.ok("POST " + task + "/variables", "{'variables':[{'name':'gone','value':'0'}]}");
    api.ok(
        "POST " + task + "/variables",
        "{'variables':[{'name':'a','value':'9'},{'name':'b/c','value':'3'},{'name':'a','value':'2'}]}");
    api.refused(
        400,
        "variables[0].value",
        "POST " + task + "/variables",
        "{'variables':[{'name':'a','value':'1,\"b\":2'}]}");

    JsonNode variables = api.ok("POST " + task + "/variables/search", "");
    assertEquals(List.of("a", "b/c"), each("name", variables));
    assertHas(
        "{'value':'1','draft':{'value':'2','isValueTruncated':false,'previewValue':'2'}}",
        variables.get(0));
    assertHas(
        "{'value':'null','draft':{'value':'3'}}",
        api.ok("GET /v1/variables/" + variables.get(1).get("id").asText(), ""));
    api.ok("PATCH " + task + "/complete", "");
    assertEquals(List.of("null"), each("draft", api.ok("POST " + task + "/variables/search", "")));
  }

  @Test
  void shouldGiveALongValueWholeOnlyWhereItIsAskedFor() {
    String value = "\"" + "x".repeat(9_000) + "\"";
    long instance = api.broker.create("review", "{\"long\":%s}".formatted(value));
    String query =
        "{'processInstanceKey':%d,'includeVariables':[{'name':'long','alwaysReturnFullValue':%s}]}";

    assertHas(
        "{'value':null,'isValueTruncated':true}",
        api.ok(TASKS, query.formatted(instance, false)).at("/0/variables/0"));
    assertEquals(
        value, api.ok(TASKS, query.formatted(instance, true)).at("/0/variables/0/value").asText());
    JsonNode cut = found("variables", "'processInstanceKey':" + instance).get(0);
    assertHas("{'truncated':true}", cut);
    assertHas(
        "{'truncated':false,'value':'%s'}".formatted(value),
        api.ok("GET /v1/variables/" + cut.get("key"), ""));
  }

  @Test
  void shouldPageThroughTasksFromEachOfThemInEachWay() {
    // given tasks on all partitions: two that are due at once, one later, and three never
    var expected = new ArrayList<String>();
    var tasks = new ArrayList<String>();
    for (int i = 0; i < 6; i++) {
      long instance = api.broker.create("review", "{\"batch\":\"paged\"}");
      api.ok("PATCH " + pathOfTask(instance) + "/complete", "");
      tasks.add(openTask(instance).get("id").asText());
    }
    tasks.sort(Comparator.comparing(Long::valueOf));
    for (int i : new int[] {3, 5, 1, 0, 2, 4}) expected.add(tasks.get(i));
    for (int i = 0; i < 3; i++)
      api.ok(
          "PATCH /v2/user-tasks/" + expected.get(i),
          "{'changeset':{'dueDate':'2030-01-0%dT00:00:00Z'}}".formatted(1 + i / 2));
    String query =
        "{'state':'CREATED','taskVariables':[{'name':'batch','value':'\"paged\"','operator':'eq'}],'sort':[{'field':'dueDate','order':'ASC'}],%s}";

    // when
    JsonNode all = api.ok(TASKS, query.formatted("'priority':{'gte':80}"));

    // then
    assertEquals(expected, each("id", all));
    for (int i = 0; i < 6; i++) {
      Map<String, Integer> bounds =
          Map.of("After", i + 1, "AfterOrEqual", i, "Before", i, "BeforeOrEqual", i + 1);
      for (var way : bounds.entrySet()) {
        int from =
            way.getKey().startsWith("After") ? way.getValue() : Math.max(0, way.getValue() - 2);
        int to = way.getKey().startsWith("After") ? Math.min(6, from + 2) : way.getValue();
        String cursor =
            "'pageSize':2,'search%s':%s".formatted(way.getKey(), all.get(i).get("sortValues"));
        JsonNode page = api.ok(TASKS, query.formatted(cursor));
        assertEquals(expected.subList(from, to), each("id", page), cursor);
        assertEquals(from == 0 && to > 0, page.path(0).path("isFirst").asBoolean(), cursor);
      }
    }
    assertEquals(
        expected.subList(2, 3),
        each(
            "id",
            api.ok(TASKS, query.formatted("'dueDate':{'from':'2030-01-02T00:00:00.000+0000'}"))));
  }

  @Test
  void shouldGiveClientsTheCookieThatTheyInsistOn() {
    HttpResponse<String> response =
        api.send("POST /operate/api/login", "username=demo&password=demo");

    assertEquals(204, response.statusCode());
    assertTrue(
        response.headers().firstValue("set-cookie").orElseThrow().startsWith("OPERATE-SESSION="));
  }
}
