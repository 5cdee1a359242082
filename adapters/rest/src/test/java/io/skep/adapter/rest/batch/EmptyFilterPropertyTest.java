package io.skep.adapter.rest.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.rest.search.ChangeFilter;
import io.skep.adapter.rest.search.SearchFixture;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.operation.batch.BatchItem;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.http.Problem;
import io.skep.port.in.TenantScope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Replacing a part of a filter by null or an empty value never makes a change select an item that
/// the whole filter does not select, except one that the filter still names.
class EmptyFilterPropertyTest {
  private static final long SEED =
      Long.getLong("seed", Long.getLong("firstSeed", System.nanoTime()));
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> EMPTY = List.of("null", "[]", "{}", "\"\"");
  private static final List<String> UNSET =
      List.of(
          "state",
          "startDate",
          "endDate",
          "tenantId",
          "hasIncident",
          "duration",
          "traceId",
          "importId");
  private static final int INSTANCES = 16;
  private static final int FILTERS = 12;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final SearchFixture api = new SearchFixture();

  EmptyFilterPropertyTest() {
    for (int i = 0; i < INSTANCES; i++) {
      long key = key(i);
      String process = one("order", "ship");
      api.with(
          Entity.PROCESS_INSTANCE,
          key,
          "state",
          List.of("ACTIVE", "SUSPENDED", "COMPLETED", "TERMINATED").get(i % 4),
          "processDefinitionId",
          process,
          "businessId",
          one("A", "B", ""),
          "hasIncident",
          true,
          "tags",
          List.of(one("vip", "new")));
      String owner = "processInstanceKey";
      api.with(Entity.INCIDENT, key + 1, owner, key, "state", "ACTIVE");
      api.with(Entity.ELEMENT_INSTANCE, key + 2, owner, key, "elementId", one("a", "b"));
      api.with(Entity.VARIABLE, key + 3, owner, key, "name", "x", "value", one("1", "2", "\"\""));
      api.with(Entity.JOB, key + 4, owner, key, "processDefinitionId", process);
      api.with(Entity.TIMER, key + 5, owner, key, "processDefinitionId", process);
      api.with(Entity.DECISION_INSTANCE, key + 6, owner, key, "decisionEvaluationKey", key);
    }
  }

  private static long key(int instance) {
    return SearchFixture.spread(10L * (instance + 1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          process-instances/cancellation        | {}
          process-instances/deletion            | {}
          process-instances/suspension          | {}
          process-instances/resumption          | {}
          process-instances/incident-resolution | {}
          process-instances/migration           | {'migrationPlan':{'targetProcessDefinitionKey':'9','mappingInstructions':[]}}
          process-instances/modification        | {'moveInstructions':[{'sourceElementId':'a','targetElementId':'b'}]}
          process-instances/erasure             | {}
          jobs/batch-update                     | {'changeset':{'retries':1}}
          timers/trigger                        | {}
          timers/rescheduling                   | {'shiftBy':'P1D'}
          decision-instances/deletion           | {}
          """)
  void shouldNeverSelectMoreWithAnEmptyPart(String route, String rest) throws IOException {
    for (int round = 0; round < FILTERS; round++) {
      // given
      ObjectNode body = (ObjectNode) parse(rest);
      body.set("filter", parse(filter(route, true)));
      Set<BatchItem> meant = selected(route, body);

      for (JsonPointer part : parts(body.get("filter"), JsonPointer.compile("/filter"))) {
        for (String empty : EMPTY) {
          ObjectNode broken = with(body, part, parse(empty));
          if (route.startsWith("process-instances") && random.nextBoolean())
            UNSET.forEach(((ObjectNode) broken.get("filter"))::putNull);
          String repeat = "%s as %s, repeat with -Dseed=%d".formatted(body, broken, SEED);
          try {
            // when
            var added = new HashSet<>(selected(route, broken));
            added.removeAll(meant);

            // then
            assertTrue(added.isEmpty() || areNamed(added, route, broken), repeat);
          } catch (Problem refused) {
            assertEquals(400, refused.status(), repeat);
            assertEquals(List.of(), api.batches, repeat);
          } catch (QueryRejectedException refused) {
            assertEquals(Rejection.Reason.INVALID_ARGUMENT, refused.reason(), repeat);
            assertEquals(List.of(), api.batches, repeat);
          }
        }
      }
    }
  }

  /// Whether a filter has the keys of these items, or a business ID for each.
  private boolean areNamed(Set<BatchItem> items, String route, ObjectNode body) {
    if (route.endsWith("erasure")) return false;
    JsonNode filter = body.get("filter");
    var keys = new HashSet<String>();
    for (String name : List.of("processInstanceKey", "decisionEvaluationKey"))
      filter.findValues(name).forEach(said -> keys.addAll(listed(said)));
    return items.stream().allMatch(item -> keys.contains(String.valueOf(item.processInstanceKey())))
        || selected(route, body).size() <= listed(filter.path("businessId")).size();
  }

  private static List<String> listed(JsonNode said) {
    return Stream.concat(Stream.of(said, said.path("$eq")), said.path("$in").valueStream())
        .filter(JsonNode::isTextual)
        .map(JsonNode::asText)
        .toList();
  }

  private Set<BatchItem> selected(String route, JsonNode body) {
    api.batches.clear();
    if (route.endsWith("erasure")) {
      Condition filter = ChangeFilter.ofErasure(body).condition();
      var ended =
          api.cluster.selection.select(TenantScope.OFF, BatchType.DELETE_PROCESS_INSTANCE, filter);
      return Set.copyOf(ended.toCompletableFuture().join());
    }
    api.response("POST /v2/" + route, body.toString());
    return Set.copyOf(api.batches.getLast().items());
  }

  private static JsonNode parse(String json) throws IOException {
    return JSON.readTree(json.replace('\'', '"'));
  }

  /// All values below a node, at any depth.
  private static List<JsonPointer> parts(JsonNode node, JsonPointer at) {
    var children = new LinkedHashMap<JsonPointer, JsonNode>();
    node.forEachEntry((name, value) -> children.put(at.appendProperty(name), value));
    for (int i = 0; node.isArray() && i < node.size(); i++)
      children.put(at.appendIndex(i), node.get(i));
    var parts = new ArrayList<>(children.keySet());
    children.forEach((pointer, child) -> parts.addAll(parts(child, pointer)));
    return parts;
  }

  private static ObjectNode with(ObjectNode body, JsonPointer part, JsonNode value) {
    ObjectNode copy = body.deepCopy();
    JsonNode parent = copy.at(part.head());
    if (parent instanceof ArrayNode array) array.set(part.last().getMatchingIndex(), value);
    else ((ObjectNode) parent).set(part.last().getMatchingProperty(), value);
    return copy;
  }

  /// Leaves out the forms whose empty variants Camunda's Java client sends for what is not set:
  /// `variables` beside `$or`, and for jobs and decisions `$or` and a list beside another operator.
  private String filter(String route, boolean isOutermost) {
    boolean isOfInstances = route.startsWith("process-instances");
    boolean mixesLists = isOfInstances || route.startsWith("timers");
    boolean hasOr = isOutermost && mixesLists && random.nextInt(3) == 0;
    var said = new LinkedHashMap<String, String>();
    if (hasOr) said.put("$or", "[%s,%s]".formatted(filter(route, false), filter(route, false)));
    for (int i = random.nextInt(1, 4); i > 0; i--) {
      switch (random.nextInt(isOfInstances ? 7 : 2)) {
        case 0 -> said.put("processInstanceKey", comparison(mixesLists, anyKey(), anyKey()));
        case 1 -> {
          if (route.startsWith("decision"))
            said.put("decisionEvaluationKey", comparison(false, anyKey(), anyKey()));
          else said.put("processDefinitionId", comparison(mixesLists, "order", "ship"));
        }
        case 2 -> said.put("businessId", one(comparison(true, "A", "B"), "{'$like':'A*'}"));
        case 3 -> said.put("elementId", comparison(true, "a", "b"));
        case 4 -> said.put("tags", one("['vip']", "['vip','new']", comparison(true, "vip", "new")));
        case 5 ->
            said.put(
                "processInstanceKey", "{'$gte':'%s','$lt':'%s'}".formatted(anyKey(), anyKey()));
        default -> {
          if (!hasOr)
            said.put(
                "variables", "[{'name':'x','value':%s}]".formatted(comparison(true, "1", "2")));
        }
      }
    }
    return said.entrySet().stream()
        .map(each -> "'%s':%s".formatted(each.getKey(), each.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private String comparison(boolean mixesLists, String a, String b) {
    return one(
            "'X'",
            "{'$eq':'X'}",
            "{'$neq':'X'}",
            "{'$in':['X','Y']}",
            "{'$notIn':['X']}",
            "{'$exists':true,'$neq':'X'}",
            mixesLists ? "{'$in':['X','Y'],'$notIn':['Y']}" : "{'$exists':false}")
        .replace("X", a)
        .replace("Y", b);
  }

  private String anyKey() {
    return String.valueOf(key(random.nextInt(INSTANCES)));
  }

  private String one(String... values) {
    return values[random.nextInt(values.length)];
  }
}
