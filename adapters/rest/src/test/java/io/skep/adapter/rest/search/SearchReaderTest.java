package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.domain.search.Cursor;
import io.skep.domain.search.CursorText;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.http.Problem;
import io.skep.port.out.MemoryHistory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchReaderTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Entity INSTANCE = Entity.PROCESS_INSTANCE;

  private final MemoryHistory history =
      new MemoryHistory()
          .put(1, INSTANCE, 1, instance(1, "ACTIVE", "order", List.of("a", "b"), 1000))
          .put(1, INSTANCE, 2, instance(2, "COMPLETED", "order", List.of("a"), 2000))
          .put(1, INSTANCE, 3, instance(3, "ACTIVE", "ship*", List.of(), 3000))
          .put(1, Entity.VARIABLE, 11, variable(1, "name", "\"Ada\""))
          .put(1, Entity.VARIABLE, 12, variable(2, "name", "\"5\""))
          .put(1, Entity.VARIABLE, 13, variable(3, "name", "5"))
          .put(1, Entity.ELEMENT_INSTANCE, 21, element(1, "pay", "COMPLETED"))
          .put(1, Entity.ELEMENT_INSTANCE, 22, element(1, "send", "ACTIVE"))
          .put(1, Entity.ELEMENT_INSTANCE, 23, element(3, "pay", "ACTIVE"))
          .put(
              1,
              Entity.JOB,
              31,
              Map.of("processInstanceKey", 3L, "hasFailedWithRetriesLeft", true));

  private static Map<String, Object> instance(
      long key, String state, String id, List<String> tags, long startMs) {
    return Map.of(
        "processInstanceKey",
        key,
        "state",
        state,
        "processDefinitionId",
        id,
        "tags",
        tags,
        "startDate",
        startMs);
  }

  private static Map<String, Object> variable(long instance, String name, String value) {
    return Map.of("processInstanceKey", instance, "name", name, "value", value);
  }

  private static Map<String, Object> element(long instance, String id, String state) {
    return Map.of("processInstanceKey", instance, "elementId", id, "state", state);
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text.replace('\'', '"'));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private String found(String body) {
    Search search = SearchReader.read(INSTANCE, json(body), false);
    return history.search(1, 0, search).toCompletableFuture().join().hits().stream()
        .map(Hit::id)
        .toList()
        .toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {}                                                            | [1, 2, 3]
          {'state':'ACTIVE'}                                            | [1, 3]
          {'state':{'$eq':'ACTIVE','$in':[]},'tags':[],'$or':[]}        | [1, 3]
          {'state':{'$neq':'ACTIVE'}}                                   | [2]
          {'state':null,'endDate':{'$exists':false}}                    | [1, 2, 3]
          {'tags':['a','b']}                                            | [1]
          {'processInstanceKey':'2'}                                    | [2]
          {'processInstanceKey':2}                                      | [2]
          {'processInstanceKey':{'$in':['2',3]}}                        | [2, 3]
          {'processInstanceKey':{'$notIn':['2',3]}}                     | [1]
          {'processDefinitionId':{'$like':'o?d*'}}                      | [1, 2]
          {'processDefinitionId':{'$like':'ship\\\\*'}}                 | [3]
          {'startDate':{'$gt':'1970-01-01T00:00:01Z'}}                  | [2, 3]
          {'startDate':{'$gte':'1970-01-01T00:00:01Z','$lt':'1970-01-01T01:00:03+01:00'}} | [1, 2]
          {'state':'ACTIVE','$or':[{'processInstanceKey':'1'},{'processInstanceKey':'2'}]} | [1]
          {'variables':[{'name':'name','value':'Ada'}]}                 | [1]
          {'variables':[{'name':'name','value':'\\"Ada\\"'}]}           | [1]
          {'variables':[{'name':'name','value':'5'}]}                   | [3]
          {'variables':[{'name':'name','value':{'$like':'A*'}}]}        | [1]
          {'variables':[{'name':'name','value':{'$neq':'Ada'}}]}        | [2, 3]
          {'processDefinitionId':{'$containsIgnoreCase':'RDE'}}         | [1, 2]
          {'processDefinitionId':{'$containsIgnoreCase':'*'}}           | [3]
          {'processDefinitionId':{'$containsIgnoreCase':'o?d'}}         | []
          {'processDefinitionId':{'$inIgnoreCase':['ORD','SHIP*']}}     | [3]
          {'state':{'$inIgnoreCase':['completed']}}                     | [2]
          {'variableValue':{'$containsIgnoreCase':'aDA'}}               | [1]
          {'variableValue':{'$containsIgnoreCase':'\\"'}}               | []
          {'variableValue':{'$containsWords':'DÄ a'}}                   | [1]
          {'variableValue':{'$containsWords':'ada king'}}               | []
          {'variableValue':{'$inIgnoreCase':['ADA','5']}}               | [1, 3]
          {'variableValue':'Ada'}                                       | [1]
          {'variables':[{'name':'other'}]}                              | []
          {'elementId':'pay'}                                           | [1, 3]
          {'elementId':'pay','elementInstanceState':'ACTIVE'}           | [3]
          {'hasRetriesLeft':true}                                       | [3]
          {'hasRetriesLeft':false}                                      | [1, 2]
          """)
  void shouldFindWhatTheFilterSays(String filter, String expected) {
    assertEquals(expected, found("{'filter':%s}".formatted(filter)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          []                                        | body
          {'filters':{}}                            | filters
          {'filter':{'colour':'red'}}               | filter.colour
          {'filter':{'state':'RUNNING'}}            | filter.state
          {'filter':{'state':{'$eq':'RUNNING'}}}    | filter.state.$eq
          {'filter':{'state':{'$gt':'ACTIVE'}}}     | filter.state.$gt
          {'filter':{'processInstanceKey':'abc'}}   | filter.processInstanceKey
          {'filter':{'hasIncident':'true'}}         | filter.hasIncident
          {'filter':{'startDate':'yesterday'}}      | filter.startDate
          {'filter':{'variables':[{'value':'1'}]}}  | filter.variables[0]
          {'filter':{'$or':[{'colour':1}]}}         | filter.$or.colour
          {'sort':[{'field':'colour'}]}             | sort[0].field
          {'sort':[{'field':'state','order':'UP'}]} | sort[0].order
          {'sort':'state'}                          | sort
          {'page':{'limit':0}}                      | page.limit
          {'page':{'limit':10001}}                  | page.limit
          {'page':{'from':-1}}                      | page.from
          {'page':{'after':'WzFd'}}                 | page.after
          {'page':{'size':3}}                       | page.size
          """)
  void shouldNameWhatCannotBeSearchedFor(String body, String property) {
    var refused = assertThrows(Problem.class, () -> SearchReader.read(INSTANCE, json(body), false));
    assertTrue(
        refused.getMessage().startsWith("Request property [%s] ".formatted(property)),
        refused.getMessage());
  }

  @Test
  void shouldTakeOrderAndPage() {
    // given
    var byState = new Order(INSTANCE.field("state"), true);
    var byStart = new Order(INSTANCE.field("startDate"), false);
    var place = new Cursor(List.of("ACTIVE", 7L), 3);
    String body =
        "{'sort':[{'field':'state','order':'DESC'},{'field':'startDate'}],'page':{'limit':5,'from':2,'after':'%s'}}"
            .formatted(CursorText.write(place));

    // then
    assertEquals(
        new Search(
            INSTANCE,
            Condition.ALWAYS,
            List.of(byState, byStart),
            new Page(5, 2, place, null),
            true),
        SearchReader.read(INSTANCE, json(body), true));
    assertEquals(Page.first(Page.DEFAULT_LIMIT), SearchReader.read(INSTANCE, null, false).page());
  }

  @Test
  void shouldRefuseTwoCursors() {
    // given
    String cursor = CursorText.write(new Cursor(List.of(), 3));
    JsonNode body = json("{'page':{'after':'%s','before':'%s'}}".formatted(cursor, cursor));

    // then
    assertThrows(Problem.class, () -> SearchReader.read(INSTANCE, body, false));
  }

  @Test
  void shouldKnowOldNamesOfBatchOperationsOnlyByThemselves() {
    assertEquals("[]", found("{'filter':{'batchOperationId':'3'}}"));
    assertThrows(
        Problem.class, () -> found("{'filter':{'batchOperationId':'3','batchOperationKey':'3'}}"));
  }

  @Test
  void shouldRefuseASortByThousandsOfFields() {
    String body = "{'sort':[%s{'field':'state'}]}".formatted("{'field':'state'},".repeat(3_000));

    var refused =
        assertThrows(Problem.class, () -> new SearchFixture().json("POST /v2/jobs/search", body));

    assertEquals(400, refused.status());
    assertTrue(refused.detail().contains("at most 32 fields"), refused.detail());
  }
}
