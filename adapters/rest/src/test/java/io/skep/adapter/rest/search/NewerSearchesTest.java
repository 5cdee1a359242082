package io.skep.adapter.rest.search;

import static io.skep.adapter.rest.search.SearchFixture.spread;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.cluster.Routing;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Searches and filters that came with version 8.10 of the API.
class NewerSearchesTest {
  private static final String SUBSCRIPTIONS = "POST /v2/message-subscriptions/search";
  private static final String BOTH = "'filter':{'messageSubscriptionType':{'$exists':true}}";

  private final SearchFixture fixture = new SearchFixture();

  private static List<String> values(JsonNode page, String field) {
    return page.get("items").valueStream().map(item -> item.get(field).asText()).toList();
  }

  private void withSubscriptions() {
    fixture
        .with(Entity.MESSAGE_SUBSCRIPTION, spread(11), "messageName", "a", "tenantId", "ours")
        .with(Entity.MESSAGE_SUBSCRIPTION, spread(12), "messageName", "c", "tenantId", "ours")
        .with(
            Entity.MESSAGE_START,
            Routing.key(1, 3),
            "messageName",
            "b",
            "toolName",
            "buy",
            "tenantId",
            "ours")
        .with(Entity.MESSAGE_START, Routing.key(1, 4), "messageName", "d", "tenantId", "theirs");
  }

  @Test
  void shouldDistinguishAMalformedKeyOfADecisionInstanceFromAnUnknownOne() {
    String get = "GET /v2/decision-instances/";

    assertEquals(400, assertThrows(Problem.class, () -> fixture.json(get + "abc")).status());
    assertEquals(404, assertThrows(Problem.class, () -> fixture.json(get + "7-1")).status());
  }

  @Test
  void shouldSortJobsByCreationTime() {
    fixture
        .with(Entity.JOB, spread(1), "type", "late", "creationTime", 20L)
        .with(Entity.JOB, spread(2), "type", "early", "creationTime", 10L);

    JsonNode page = fixture.json("POST /v2/jobs/search", "{'sort':[{'field':'creationTime'}]}");

    assertEquals(List.of("early", "late"), values(page, "type"));
  }

  @ParameterizedTest
  @CsvSource({
    "jobs, state, PRIORITY_UPDATED",
    "jobs, state, TIMEOUT_UPDATED",
    "decision-instances, state, UNKNOWN",
    "decision-instances, state, UNSPECIFIED",
    "decision-instances, decisionDefinitionType, UNKNOWN",
    "decision-instances, decisionDefinitionType, UNSPECIFIED"
  })
  void shouldAcceptEnumValuesThatNoItemHas(String entities, String field, String value) {
    fixture
        .with(Entity.JOB, spread(1), "state", "CREATED")
        .with(
            Entity.DECISION_INSTANCE,
            spread(2),
            "state",
            "FAILED",
            "decisionDefinitionType",
            "DECISION_TABLE");
    String search = "POST /v2/%s/search".formatted(entities);

    JsonNode equal = fixture.json(search, "{'filter':{'%s':'%s'}}".formatted(field, value));
    JsonNode other =
        fixture.json(search, "{'filter':{'%s':{'$neq':'%s'}}}".formatted(field, value));

    assertEquals(List.of(0, 1), List.of(equal.get("items").size(), other.get("items").size()));
  }

  @Test
  void shouldLeaveStartEventsOutUnlessANewFilterAsksForThem() {
    // given
    withSubscriptions();

    // then
    JsonNode old = fixture.json(SUBSCRIPTIONS, "{'sort':[{'field':'messageName'}]}");
    assertEquals(List.of("a", "c"), values(old, "messageName"));
    assertEquals(List.of("PROCESS_EVENT", "PROCESS_EVENT"), values(old, "messageSubscriptionType"));
    assertEquals(
        List.of("b"),
        values(fixture.json(SUBSCRIPTIONS, "{'filter':{'toolName':'buy'}}"), "messageName"));
    assertEquals(
        2,
        fixture
            .json(SUBSCRIPTIONS, "{'filter':{'messageSubscriptionType':'PROCESS_EVENT'}}")
            .at("/page/totalItems")
            .asInt());
    JsonNode starts =
        fixture
            .by("ours")
            .json(SUBSCRIPTIONS, "{'filter':{'messageSubscriptionType':'START_EVENT'}}");
    assertEquals(List.of("b"), values(starts, "messageName"));
    assertEquals("{}", starts.at("/items/0/toolProperties").toString());
    assertEquals("CREATED", starts.at("/items/0/messageSubscriptionState").asText());
  }

  @Test
  void shouldPageThroughBothKindsOfSubscriptionsInOneOrder() {
    // given
    withSubscriptions();
    String search = "{" + BOTH + ",'sort':[{'field':'messageName'}],'page':{'limit':2%s}}";

    // when
    JsonNode first = fixture.json(SUBSCRIPTIONS, search.formatted(""));
    JsonNode second =
        fixture.json(
            SUBSCRIPTIONS,
            search.formatted(",'after':'" + first.at("/page/endCursor").asText() + "'"));

    // then
    assertEquals(4, first.at("/page/totalItems").asInt());
    assertEquals(List.of("a", "b"), values(first, "messageName"));
    assertEquals(List.of("c", "d"), values(second, "messageName"));
    assertEquals(
        List.of("b", "c"),
        values(fixture.json(SUBSCRIPTIONS, search.formatted(",'from':1")), "messageName"));
  }

  @Test
  void shouldFindElementInstancesByOneOfSeveralFilters() {
    // given
    fixture
        .with(Entity.ELEMENT_INSTANCE, spread(1), "elementId", "pay")
        .with(Entity.ELEMENT_INSTANCE, spread(2), "elementId", "ship", "elementName", "Ship it")
        .with(Entity.ELEMENT_INSTANCE, spread(3), "elementId", "end");

    // when
    JsonNode found =
        fixture.json(
            "POST /v2/element-instances/search",
            "{'filter':{'$or':[{'elementId':{'$in':['pay']}},{'elementName':{'$like':'Ship*'}}]},'sort':[{'field':'elementId'}]}");

    // then
    assertEquals(List.of("pay", "ship"), values(found, "elementId"));
  }

  @Test
  void shouldListEachVariableNameOfADefinitionOnce() {
    // given
    for (long number = 1; number <= 3; number++)
      fixture
          .with(
              Entity.PROCESS_INSTANCE,
              spread(number),
              "processDefinitionKey",
              number == 3 ? 8L : 7L)
          .with(
              Entity.VARIABLE,
              spread(number) + 100,
              "processInstanceKey",
              spread(number),
              "name",
              "amount")
          .with(
              Entity.VARIABLE,
              spread(number) + 200,
              "processInstanceKey",
              spread(number),
              "name",
              "own" + number);
    String call = "POST /v2/process-definitions/7/variable-names/search";

    // then
    assertEquals(List.of("amount", "own1", "own2"), values(fixture.json(call), "name"));
    assertEquals(
        List.of("own1", "own2"),
        values(fixture.json(call, "{'filter':{'name':{'$like':'o*'}}}"), "name"));
  }

  @Test
  void shouldGiveTheBytesOfAResourceThatIsNoText() {
    // given
    fixture.with(Entity.RESOURCE, Routing.key(1, 5), "content", "?", "bytes", "/wA=");

    // when
    byte[] body =
        fixture.response("GET /v2/resources/" + Routing.key(1, 5) + "/content/binary", "").body();

    // then
    assertArrayEquals(new byte[] {-1, 0}, body);
  }
}
