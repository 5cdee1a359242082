package io.skep.adapter.rest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A batch takes what a search with its filter finds, as far as its command applies to that.
class BatchSelectionTest {
  private static final long SEED =
      Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private static final int INSTANCES = 36;
  private static final List<String> STATES =
      List.of("ACTIVE", "SUSPENDED", "COMPLETED", "TERMINATED");

  enum Command {
    CANCELLATION("cancellation", "", in("ACTIVE", "SUSPENDED").and(BatchSelectionTest::isRoot)),
    DELETION("deletion", "", in("COMPLETED", "TERMINATED")),
    SUSPENSION("suspension", "", in("ACTIVE")),
    RESUMPTION("resumption", "", in("SUSPENDED")),
    RESOLUTION(
        "incident-resolution",
        "",
        in("ACTIVE", "SUSPENDED").and(found -> found.path("hasIncident").asBoolean())),
    MIGRATION(
        "migration",
        ",'migrationPlan':{'targetProcessDefinitionKey':'9','mappingInstructions':[]}",
        in("ACTIVE", "SUSPENDED")),
    MODIFICATION(
        "modification",
        ",'moveInstructions':[{'sourceElementId':'a','targetElementId':'b'}]",
        in("ACTIVE", "SUSPENDED"));

    private final String path;
    private final String more;

    @SuppressWarnings("ImmutableEnumChecker") // It has no state.
    private final Predicate<JsonNode> appliesTo;

    Command(String path, String more, Predicate<JsonNode> appliesTo) {
      this.path = path;
      this.more = more;
      this.appliesTo = appliesTo;
    }
  }

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final SearchFixture api = new SearchFixture();

  BatchSelectionTest() {
    for (int i = 0; i < INSTANCES; i++) {
      long key = key(i);
      String tenant = one("red", "blue");
      boolean hasIncident = random.nextBoolean();
      api.with(
          Entity.PROCESS_INSTANCE,
          key,
          "state",
          STATES.get(i % STATES.size()),
          "processDefinitionId",
          one("order", "ship"),
          "tenantId",
          tenant,
          "hasIncident",
          hasIncident,
          "tags",
          random.nextBoolean() ? List.of("vip") : List.of(),
          "parentProcessInstanceKey",
          i % 5 == 4 ? key(i - 3) : null);
      api.with(Entity.INCIDENT, key + 1, ofInstance(key, tenant, "state", "RESOLVED"));
      if (hasIncident)
        api.with(Entity.INCIDENT, key + 2, ofInstance(key, tenant, "state", "ACTIVE"));
      api.with(
          Entity.ELEMENT_INSTANCE, key + 3, ofInstance(key, tenant, "elementId", one("a", "b")));
      if (i % 7 < 4)
        api.with(
            Entity.VARIABLE, key + 4, ofInstance(key, tenant, "name", "x", "value", one("1", "2")));
    }
  }

  private static long key(int instance) {
    return Routing.key(1 + instance % 3, 10L * (instance + 1));
  }

  private static Object[] ofInstance(long key, String tenant, Object... more) {
    var values = new ArrayList<Object>(List.of("processInstanceKey", key, "tenantId", tenant));
    values.addAll(List.of(more));
    return values.toArray();
  }

  private static Predicate<JsonNode> in(String... states) {
    return found -> List.of(states).contains(found.path("state").asText());
  }

  private static boolean isRoot(JsonNode found) {
    return found.path("parentProcessInstanceKey").isNull();
  }

  private Set<Long> taken(Command command, String filter) {
    api.batches.clear();
    api.response(
        "POST /v2/process-instances/" + command.path, "{'filter':" + filter + command.more + "}");
    return api.batches.getLast().items().stream()
        .map(BatchItem::processInstanceKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Set<Long> found(String filter, Predicate<JsonNode> among) {
    return api.json("POST /v2/process-instances/search", "{'filter':" + filter + "}")
        .get("items")
        .valueStream()
        .filter(among)
        .map(item -> item.get("processInstanceKey").asLong())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @ParameterizedTest
  @EnumSource(Command.class)
  @Tag("slow")
  void shouldTakeWhatASearchFinds(Command command) {
    int begun = 0;
    for (int round = 0; round < 200; round++) {
      if (round == 120) api.by("red");
      String filter = filter(true);
      String repeat = filter + ", repeat with -Dseed=" + SEED;
      Set<Long> expected = found(filter, command.appliesTo);
      // A retry also reaches called instances. These call no others here.
      if (command == Command.RESOLUTION)
        expected.addAll(
            found(
                "{}",
                command.appliesTo.and(
                    each -> expected.contains(each.path("parentProcessInstanceKey").asLong()))));
      try {
        assertEquals(expected, taken(command, filter), repeat);
        begun++;
      } catch (Problem refused) {
        assertEquals(400, refused.status(), repeat);
        assertEquals(List.of(), api.batches, repeat);
        assertTrue(expected.isEmpty(), repeat);
      }
    }
    assertTrue(begun > 100, "repeat with -Dseed=" + SEED);
  }

  private String filter(boolean isOutermost) {
    Map<String, String> said = new LinkedHashMap<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      switch (random.nextInt(isOutermost ? 11 : 10)) {
        case 0, 1, 2 -> said.put("state", comparison(STATES.toArray(String[]::new)));
        case 3 -> said.put("processDefinitionId", comparison("order", "ship"));
        case 4 -> said.put("tenantId", comparison("red", "blue"));
        case 5 -> said.put("processInstanceKey", comparison(anyKey(), anyKey(), anyKey()));
        case 6 -> said.put("parentProcessInstanceKey", comparison(anyKey()));
        case 7 -> said.put("elementId", comparison("a", "b"));
        case 8 ->
            said.put("variables", "[{'name':'x','value':%s}]".formatted(comparison("1", "2")));
        case 9 -> said.put("tags", "['vip']");
        default -> said.put("$or", "[%s,%s]".formatted(filter(false), filter(false)));
      }
    }
    if (!isOutermost && said.isEmpty()) said.put("tags", "['vip']");
    // As the Java client does, whose comparisons have empty lists.
    said.putIfAbsent("tags", "[]");
    said.putIfAbsent("variables", "[]");
    if (isOutermost) said.putIfAbsent("$or", "[]");
    return said.entrySet().stream()
        .map(each -> "'%s':%s".formatted(each.getKey(), each.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private String comparison(String... values) {
    return one(
            "'A'",
            "{'$eq':'A','$in':[],'$notIn':[]}",
            "{'$neq':'A'}",
            "{'$in':['A','B']}",
            "{'$notIn':['A','B']}",
            "{'$exists':true}",
            "{'$exists':false}")
        .replace("'A'", "'" + one(values) + "'")
        .replace("'B'", "'" + one(values) + "'");
  }

  private String anyKey() {
    return String.valueOf(key(random.nextInt(INSTANCES)));
  }

  private String one(String... values) {
    return values[random.nextInt(values.length)];
  }

  @Test
  void shouldDeleteCanceledInstancesAlone() {
    String filter = "{'state':'TERMINATED'}";

    assertEquals(found(filter, _ -> true), taken(Command.DELETION, filter));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'processInstanceKey':{'$in':[]}}",
        "{'processInstanceKey':{'$in':[],'$notIn':[]},'tags':[],'variables':[],'$or':[]}",
        "{'processInstanceKey':{'$in':null}}",
        "{'processInstanceKey':{'$eq':null}}",
        "{'processInstanceKey':{}}",
        "{'processInstanceKey':null}",
        "{'$or':[{'processDefinitionId':'order'},{'businessId':null}]}",
        "{'processInstanceKey':[],'processDefinitionId':'order'}",
        "{'state':{'$in':[]}}",
        "{'tenantId':{'$in':[]},'processDefinitionId':'order'}",
        "{'tags':{'$in':[]}}",
        "{'elementId':{'$in':[]}}",
        "{'batchOperationKey':{'$in':[]}}",
        "{'variables':[{'name':'x','value':{'$in':[]}}]}",
        "{'$or':[]}",
        "{'tags':[]}",
        "{'variables':[]}",
        "{'$or':[null]}",
        "{'$or':[{'tags':[]}]}",
        "{'$or':[{'processDefinitionId':'order'},{'processInstanceKey':{'$in':[]}}]}",
        "{'processInstanceKeys':['1']}",
        "{},'page':{'limit':1}",
        "null"
      })
  void shouldRefuseWhatWouldSelectEverythingByMistake(String filter) {
    for (Command command : Command.values()) {
      assertEquals(400, assertThrows(Problem.class, () -> taken(command, filter)).status());
      assertEquals(List.of(), api.batches);
    }
  }

  @Test
  void shouldRefuseToDeleteDecisionsByAnEmptyList() {
    String body = "{'filter':{'decisionEvaluationKey':{'$in':[]}}}";

    var refused =
        assertThrows(
            Problem.class, () -> api.response("POST /v2/decision-instances/deletion", body));

    assertEquals(400, refused.status());
    assertTrue(refused.detail().contains("filter.decisionEvaluationKey"), refused.detail());
  }

  @Test
  void shouldRefuseAFilterWhereAllIncidentsOfAnInstanceAreResolved() {
    String call = "POST /v2/process-instances/%d/incident-resolution".formatted(key(0));

    var refused = assertThrows(Problem.class, () -> api.response(call, "{'filter':{}}"));

    assertEquals(400, refused.status());
  }

  @Test
  void shouldFindThoseWithoutAVariable() {
    var without = new TreeSet<Long>();
    for (int i = 0; i < INSTANCES; i++) if (i % 7 >= 4) without.add(key(i));
    String filter = "{'variables':[{'name':'x','value':{'$exists':false%s}}]}";

    assertEquals(without, found(filter.formatted(""), _ -> true));
    assertEquals(without, found(filter.formatted(",'$in':[],'$neq':'1'"), _ -> true));
    assertEquals(Set.of(), found(filter.formatted(",'$eq':'1'"), _ -> true));
  }

  @Test
  void shouldFindThoseWithoutAnErrorOrABatch() {
    // given
    api.with(
        Entity.INCIDENT,
        key(0) + 7,
        ofInstance(key(0), "red", "state", "ACTIVE", "errorMessage", "no"));
    api.with(
        Entity.INCIDENT,
        key(1) + 7,
        ofInstance(key(1), "red", "state", "RESOLVED", "errorMessage", "no"));
    api.with(
        Entity.BATCH_OPERATION_ITEM,
        key(0) + 8,
        "processInstanceKey",
        key(0),
        "batchOperationKey",
        7L);
    var others = new TreeSet<Long>();
    for (int i = 1; i < INSTANCES; i++) others.add(key(i));

    // when, then
    for (String name : List.of("errorMessage", "batchOperationKey", "batchOperationId")) {
      String filter = "{'" + name + "':{'$exists':%s}}";
      assertEquals(Set.of(key(0)), found(filter.formatted("true"), _ -> true), name);
      assertEquals(others, found(filter.formatted("false"), _ -> true), name);
      assertEquals(others, found(filter.formatted("false,'$neq':'7'"), _ -> true), name);
      assertEquals(Set.of(), found(filter.formatted("false,'$eq':'7'"), _ -> true), name);
    }
  }

  @Test
  void shouldFindTasksWithoutAVariable() {
    // given
    api.with(Entity.VARIABLE, key(0) + 5, "scopeKey", key(0), "name", "skipped", "value", "null");
    api.with(Entity.USER_TASK, key(0) + 6, "processInstanceKey", key(0));
    api.with(Entity.USER_TASK, key(4) + 6, "processInstanceKey", key(4));
    String body = "{'filter':{'%s':[{'name':'skipped','value':{'$exists':false}}]}}";

    // when
    JsonNode ofInstance =
        api.json("POST /v2/user-tasks/search", body.formatted("processInstanceVariables"));
    JsonNode local = api.json("POST /v2/user-tasks/search", body.formatted("localVariables"));

    // then
    assertEquals(1, ofInstance.get("items").size());
    assertEquals(key(4) + 6, ofInstance.at("/items/0/userTaskKey").asLong());
    assertEquals(2, local.get("items").size());
  }
}
