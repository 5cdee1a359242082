package io.skep.adapter.rest.batch;

import static io.skep.adapter.rest.search.SearchFixture.K;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.http.TestClient;
import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.view.Entity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What protects a change by a filter: its dry run, its expected count, and its refusals.
class ChangeByFilterTest {
  private static final String CANCEL = "process-instances/cancellation";
  private static final String UNSET =
      "'tags':[],'variables':null,'state':null,'startDate':null,'endDate':null,'tenantId':null,"
          + "'hasIncident':null,'elementId':null,'processDefinitionKey':null";

  private final SearchFixture api = withTwoInstances(new SearchFixture());

  private static SearchFixture withTwoInstances(SearchFixture api) {
    for (long key : List.of(K + 10, K + 20)) {
      String id = key == K + 10 ? "order" : "ship";
      String owner = "processInstanceKey";
      api.with(
              Entity.PROCESS_INSTANCE,
              key,
              "state",
              "ACTIVE",
              "processDefinitionId",
              id,
              "businessId",
              "B-1",
              "hasIncident",
              true)
          .with(Entity.VARIABLE, key + 1, owner, key, "name", "email", "value", '"' + id + "@a\"")
          .with(Entity.INCIDENT, key + 2, owner, key, "state", "ACTIVE")
          .with(Entity.INCIDENT, key + 3, owner, key, "state", "ACTIVE")
          .with(Entity.JOB, key + 4, owner, key, "processDefinitionId", id)
          .with(Entity.TIMER, key + 5, owner, key, "processDefinitionId", id)
          .with(Entity.DECISION_INSTANCE, key + 6, "decisionEvaluationInstanceKey", key + "-1");
    }
    return api;
  }

  private String post(String path, String body) {
    return TestClient.send(api.table, "POST /v2/" + path, body.replace('\'', '"')).answer();
  }

  private void assertRefused(int status, String text, String answer) {
    assertTrue(answer.startsWith(status + " ") && answer.contains(text), answer);
    assertEquals(List.of(), api.batches);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          process-instances/cancellation        | ""
          process-instances/suspension          | ""
          process-instances/incident-resolution | ""
          process-instances/modification        | ,'moveInstructions':[{'sourceElementId':'a','targetElementId':'b'}]
          jobs/batch-update                     | ,'changeset':{'retries':1}
          timers/trigger                        | ""
          timers/rescheduling                   | ,'shiftBy':'P1D'
          decision-instances/deletion           | ""
          """)
  void shouldChangeOnlyTheCountThatItsDryRunGives(String path, String rest) {
    String simulate = path.endsWith("modification") ? ",'simulate':false" : "";
    JsonNode tried =
        api.json("POST /v2/" + path + "/dry-run", "{'all':true" + simulate + rest + "}");
    assertEquals(2, tried.path("selectedCount").asInt());
    assertEquals(2, tried.path("matches").size());

    for (int wrong : List.of(0, 1, 3))
      assertRefused(
          409, "but it selects 2", post(path, "{'all':true,'expectedCount':" + wrong + rest + "}"));

    assertTrue(post(path, "{'all':true,'expectedCount':2" + rest + "}").startsWith("200 "));
    assertEquals(1, api.batches.size());
  }

  @Test
  void shouldListWhyEachInstanceMatchesWithoutValues() {
    String filter =
        "{'state':'ACTIVE','$or':[{'processDefinitionId':'ship'},{'variables':[{'name':'email','value':{'$like':'o*'}}]}]}";

    JsonNode tried = api.json("POST /v2/" + CANCEL + "/dry-run", "{'filter':" + filter + "}");

    String match =
        "{'type':'PROCESS_INSTANCE','key':'%d','processInstanceKey':'%<d','processDefinitionId':'%s','reasons':['state','%s']}";
    assertEquals(
        "[%s,%s]"
            .formatted(
                match.formatted(K + 10, "order", "variable email"),
                match.formatted(K + 20, "ship", "processDefinitionId")),
        tried.path("matches").toString().replace('"', '\''));
    assertEquals(List.of(), api.batches);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'filter':{'variables':[{'name':'email'}]}}",
        "{'filter':{'variables':[{'name':'email','value':null}],'tags':[],'$or':[]}}",
        "{'filter':{'variables':[],'tags':[],'$or':[{'variables':[],'tags':[]}]}}",
        "{'filter':{'processDefinitionId':'order','businessId':null}}",
        "{'filter':{'businessId':null,'processInstanceKey':null}}",
        "{'filter':{'businessId':{'$neq':' '}}}",
        "{'filter':{'$or':[{}]}}",
        "{'filter':{},'all':false}",
        "{'filter':{'processDefinitionId':'order'},'all':true}",
        "{'filter':{'businessId':null,'variables':[],'$or':[]}}",
        "{'filter':{'processDefinitionId':'order','businessId':null,'variables':[],'$or':[]}}",
        "{'filter':null,'all':true}",
        "{'all':'true'}",
        "{'all':true,'expectedCount':null}",
        "{'all':true,'expectedCount':-1}",
        "{'all':true,'expectedCount':'2'}"
      })
  void shouldRefuseARequestThatLacksAValue(String body) {
    assertRefused(400, "", post(CANCEL, body));
  }

  /// These are requests of `camunda-client-java` 8.9.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          process-instances/cancellation | 2 | {'variables':[],'tags':[],'$or':[]}
          process-instances/cancellation | 1 | {'state':{'$eq':'ACTIVE','$in':[]},'variables':[],'processInstanceKey':{'$in':[],'$notIn':['1']},'tags':[],'$or':[{'variables':[],'tags':[],'processDefinitionId':{'$eq':'ship','$in':[],'$notIn':[]}}]}
          decision-instances/deletion    | 2 | {'decisionDefinitionKey':{'$neq':'5','$in':[],'$notIn':[]}}
          """)
  void shouldAcceptWhatClientsSendForUnsetProperties(String path, int count, String filter) {
    String answer = post(path, "{'filter':" + filter + "}");

    assertTrue(answer.startsWith("200 "), answer);
    assertEquals(count, api.batches.getLast().items().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'tenantId':null",
        "'tags':[]",
        "'variables':[]",
        "'state':{'$eq':'ACTIVE','$neq':null,'$in':[]}",
        UNSET
      })
  void shouldIgnoreUnsetPropertiesBesideAKey(String unset) {
    for (String filter :
        List.of(
            "{'processInstanceKey':'KEY',UNSET}",
            "{'processInstanceKey':{'$in':['KEY'],'$eq':null},UNSET}",
            "{'$or':[{'processInstanceKey':{'$eq':'KEY'},UNSET}],UNSET}",
            "{'$or':[{'processInstanceKey':'KEY',UNSET},{'processDefinitionId':'none'}]}")) {
      String body = filter.replace("UNSET", unset).replace("KEY", String.valueOf(K + 10));

      String answer = post(CANCEL, "{'filter':" + body + "}");

      assertTrue(answer.startsWith("200 "), answer);
      assertEquals(1, api.batches.getLast().items().size());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'processDefinitionId':'order','businessId':null",
        "'processDefinitionId':'order','processInstanceKey':null",
        "'processInstanceKey':{'$neq':'1'},'businessId':null",
        "'processInstanceKey':{'$gt':'1','$in':[]}",
        "'$or':[{'processInstanceKey':'1'},{'processDefinitionId':'order'}]",
        "'businessId':null"
      })
  void shouldRefuseANullAmongManyUnsetProperties(String properties) {
    String body = "{'filter':{%s,%s}}".formatted(properties, UNSET);

    assertRefused(400, "to have a value", post(CANCEL, body));
    assertRefused(400, "to have a value", post(CANCEL + "/dry-run", body));
  }

  @Test
  void shouldIgnoreUnsetPropertiesBesideABusinessIdThatSelectsOneInstance() {
    String body = "{'filter':{'businessId':'B-1','processDefinitionId':%s," + UNSET + "}}";

    assertRefused(400, "but it selects 2", post(CANCEL, body.formatted("null")));
    assertRefused(400, "but it selects 2", post(CANCEL + "/dry-run", body.formatted("null")));

    assertTrue(post(CANCEL, body.formatted("'order'")).startsWith("200 "));
    assertEquals(1, api.batches.getLast().items().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'businessId':null", "'tags':[]", "'businessId':null,'$or':null," + UNSET})
  void shouldRefuseUnsetPropertiesBesideACondition(String unset) {
    String body = "{'filter':{'processDefinitionId':{'$eq':'ship','$like':null}," + unset + "}}";

    assertRefused(400, "to have a value", post(CANCEL, body));
  }

  @Test
  void shouldIgnoreUnsetPropertiesIfAllAreMeant() {
    assertTrue(post(CANCEL, "{'all':true,'filter':{" + UNSET + "}}").startsWith("200 "));
    assertEquals(2, api.batches.getLast().items().size());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dryRun=true",
        "dryrun=1",
        "dry-run",
        "DRY_RUN=yes",
        "dry%52un=",
        "a=b&isDryRun=true",
        "dryRun=false&dryRun=true"
      })
  void shouldRefuseADryRunParameter(String query) {
    assertRefused(400, CANCEL + "/dry-run", post(CANCEL + "?" + query, "{'filter':{}}"));
  }

  @Test
  void shouldAcceptOtherParametersAndADryRunThatIsOff() {
    assertTrue(post(CANCEL + "?dryRun=false&trace=1", "{'filter':{}}").startsWith("200 "));
    assertTrue(post("process-instances/search?dryRun=true", "{}").startsWith("200 "));
  }
}
