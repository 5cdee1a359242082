package io.skep.adapter.rest.search;

import static io.skep.adapter.rest.search.SearchFixture.spread;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Instances are found by the order and by the members of their variables.
class VariableFiltersTest {

  private final SearchFixture api = new SearchFixture();
  private int instances;

  @BeforeEach
  void giveInstances() {
    give("small", "amount", "900");
    give("large", "amount", "10000.5");
    give("text", "amount", "\"2000\"");
    give("ada", "customer", "{\"name\":\"Ada\",\"home\":{\"zip\":8001}}");
    give("nameless", "customer", "{\"home\":7}");
    give("dotted", "customer.name", "\"Bob\"");
  }

  private void give(String businessId, String name, String value) {
    long key = spread(++instances);
    api.with(Entity.PROCESS_INSTANCE, key, "businessId", businessId)
        .with(Entity.VARIABLE, key + 100, "processInstanceKey", key, "name", name, "value", value);
  }

  private List<String> found(String variable) {
    String body = "{'filter':{'variables':[" + variable + "]},'sort':[{'field':'businessId'}]}";
    return api.json("POST /v2/process-instances/search", body).findValuesAsText("businessId");
  }

  @Test
  void shouldCompareNumbersWithNumbersAndTextsWithTexts() {
    assertEquals(List.of("large"), found("{'name':'amount','value':{'$gt':'1000'}}"));
    assertEquals(List.of("small"), found("{'name':'amount','value':{'$gte':900,'$lt':1e4}}"));
    assertEquals(List.of("text"), found("{'name':'amount','value':{'$lte':'3a'}}"));
  }

  @Test
  void shouldFollowPathsIntoObjects() {
    assertEquals(List.of("ada"), found("{'path':'customer.name','value':'Ada'}"));
    assertEquals(List.of("ada"), found("{'path':'customer.home.zip','value':{'$gt':8000}}"));
    assertEquals(List.of("dotted"), found("{'path':'customer.name','value':{'$neq':'Ada'}}"));
    assertEquals(List.of("ada", "dotted"), found("{'path':'customer.name'}"));
    assertEquals(
        List.of("large", "nameless", "small", "text"),
        found("{'path':'customer.name','value':{'$exists':false}}"));
    assertEquals(List.of("dotted"), found("{'name':'customer.name'}"));
  }

  @Test
  void shouldRefuseWhatHasNoOrderAndBrokenPaths() {
    var order = assertThrows(Problem.class, () -> found("{'name':'a','value':{'$gt':true}}"));
    var path = assertThrows(Problem.class, () -> found("{'path':'a..b'}"));
    assertTrue(order.getMessage().contains("a number or a string"), order.getMessage());
    assertTrue(path.getMessage().contains("names with dots between them"), path.getMessage());
  }
}
