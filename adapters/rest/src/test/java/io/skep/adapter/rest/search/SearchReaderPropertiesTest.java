package io.skep.adapter.rest.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.Seeds;
import io.skep.domain.search.MadeUpSearches;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.Use;
import io.skep.http.IsoTime;
import io.skep.http.Problem;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SearchReaderPropertiesTest {
  private static final List<Entity> ENTITIES = List.of(Entity.values());
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final Map<Operator, String> NAMES =
      Map.ofEntries(
          Map.entry(Operator.EQUAL, "$eq"),
          Map.entry(Operator.NOT_EQUAL, "$neq"),
          Map.entry(Operator.EXISTS, "$exists"),
          Map.entry(Operator.GREATER, "$gt"),
          Map.entry(Operator.GREATER_OR_EQUAL, "$gte"),
          Map.entry(Operator.LESS, "$lt"),
          Map.entry(Operator.LESS_OR_EQUAL, "$lte"),
          Map.entry(Operator.IN, "$in"),
          Map.entry(Operator.NOT_IN, "$notIn"),
          Map.entry(Operator.LIKE, "$like"),
          Map.entry(Operator.CONTAINS_IGNORING_CASE, "$containsIgnoreCase"),
          Map.entry(Operator.CONTAINS_WORDS, "$containsWords"),
          Map.entry(Operator.IN_IGNORING_CASE, "$inIgnoreCase"));

  @Test
  void shouldReadEachComparisonAsItWasMeant() {
    Seeds.of(
        3_000,
        random -> {
          // given
          Entity entity = ENTITIES.get(random.nextInt(ENTITIES.size()));
          if (!(new MadeUpSearches(random).condition(entity, 0) instanceof Condition.Compare meant))
            return;
          Field field = meant.field();
          if (meant.values().isEmpty()
              || entity == Entity.VARIABLE
              || entity == Entity.CLUSTER_VARIABLE) return;
          if (field.type() == FieldType.BOOLEAN && meant.operator().number() > 3) return;
          var filter = JSON.createObjectNode();
          var operators = filter.putObject("filter").putObject(field.askedAs());
          put(operators, meant);

          // then
          var read = (Condition.All) SearchReader.filter(entity, filter);
          assertEquals(List.of(meant), read.conditions());
        });
  }

  private static void put(ObjectNode operators, Condition.Compare meant) {
    String name = NAMES.get(meant.operator());
    boolean isList = name.startsWith("$in") || name.equals("$notIn");
    ArrayNode values = isList ? operators.putArray(name) : JSON.createArrayNode();
    for (Object value : meant.values()) {
      boolean isDate = meant.field().type() == FieldType.DATE && value instanceof Long;
      values.addPOJO(isDate ? IsoTime.of((long) value) : value);
    }
    // Plain nodes, as they come off the wire.
    JsonNode plain = parse((isList ? values : values.get(0)).toString());
    operators.set(name, plain);
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new AssertionError(text, e);
    }
  }

  /// Whatever comes, it is a search or a refusal.
  @Test
  void shouldReadOrRefuseAnything() {
    Seeds.of(
        5_000,
        random -> {
          Entity entity = ENTITIES.get(random.nextInt(ENTITIES.size()));
          JsonNode body = anything(entity, random, 4);
          try {
            SearchReader.read(entity, body, random.nextBoolean());
          } catch (Problem e) {
            assertFalse(e.getMessage().isBlank());
          }
        });
  }

  @SuppressWarnings("RefactorSwitch") // one case needs a block
  private static JsonNode anything(Entity entity, SplittableRandom random, int depth) {
    switch (random.nextInt(depth == 0 ? 5 : 9)) {
      case 0 -> {
        return JSON.getNodeFactory().nullNode();
      }
      case 1 -> {
        return JSON.getNodeFactory().booleanNode(random.nextBoolean());
      }
      case 2 -> {
        return JSON.getNodeFactory().numberNode(random.nextDouble());
      }
      case 3 -> {
        return JSON.getNodeFactory().numberNode(random.nextLong());
      }
      case 4 -> {
        String[] texts = {"", "ACTIVE", "7", "state", "2026-01-01", "*", "AQ=="};
        return JSON.getNodeFactory().textNode(texts[random.nextInt(texts.length)]);
      }
      case 5 -> {
        ArrayNode array = JSON.createArrayNode();
        for (int i = random.nextInt(3); i > 0; i--) array.add(anything(entity, random, depth - 1));
        return array;
      }
      default -> {
        ObjectNode object = JSON.createObjectNode();
        for (int i = random.nextInt(4); i > 0; i--)
          object.set(name(entity, random), anything(entity, random, depth - 1));
        return object;
      }
    }
  }

  private static String name(Entity entity, SplittableRandom random) {
    String[] names = {
      "filter",
      "sort",
      "page",
      "field",
      "order",
      "limit",
      "from",
      "after",
      "before",
      "$or",
      "$eq",
      "$in",
      "$like",
      "$exists",
      "variables",
      "localVariables",
      "name",
      "value",
      "$gt",
      "elementId"
    };
    var filters = entity.fields().stream().filter(field -> field.is(Use.FILTER)).toList();
    return random.nextInt(3) == 0
        ? filters.get(random.nextInt(filters.size())).askedAs()
        : names[random.nextInt(names.length)];
  }
}
