package io.skep.adapter.rest.search;

import static io.skep.domain.view.ClusterVariableFields.KIND;
import static io.skep.domain.view.ClusterVariableFields.METADATA;
import static io.skep.domain.view.ClusterVariableFields.METADATA_KEYS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.JsonMembers;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ClusterVariableKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads the filters of cluster variables that are no plain comparisons of a field.
final class ClusterVariableFilters {
  private static final ConditionCheck CHECK = new ConditionCheck(_ -> List.of());

  private ClusterVariableFilters() {}

  /// The kind `JSON` is stored as no value.
  static Condition kind(JsonNode said, String at) {
    Condition asked = new ComparisonReader(KIND, false).read(said, at);
    var kinds = new ArrayList<Condition>();
    if (CHECK.holds(asked, withKind(ClusterVariableKind.JSON.name())))
      kinds.add(Condition.compare(KIND, Operator.EXISTS, false));
    if (CHECK.holds(asked, withKind(ClusterVariableKind.SECRET_REFERENCE.name())))
      kinds.add(KIND.equalTo(ClusterVariableKind.SECRET_REFERENCE));
    return new Condition.Any(kinds);
  }

  /// A variable without other values.
  private static Hit withKind(@Nullable String kind) {
    var values =
        new ArrayList<Object>(Collections.nCopies(Entity.CLUSTER_VARIABLE.fields().size(), null));
    values.set(KIND.index(), kind);
    return new Hit(0, values);
  }

  /// By key, a value or operators; all have to hold.
  static Condition metadata(JsonNode said, String at) {
    if (said.isNull()) return Condition.ALWAYS;
    if (!said.isObject())
      throw SearchProblems.property(at, "an object with a value or operators for each key", said);
    var all = new ArrayList<Condition>();
    for (var each : said.properties())
      all.add(entry(each.getKey(), each.getValue(), at + "." + each.getKey()));
    return new Condition.All(all);
  }

  private static Condition entry(String key, JsonNode said, String at) {
    if (!JsonMembers.isName(key))
      throw SearchProblems.because(
          at, "expected a key without quotes, backslashes and control characters");
    Condition compared = new ComparisonReader(METADATA, true, List.of(key)).read(asJson(said), at);
    if (!holdsOfNothing(compared)) return compared;
    return new Condition.Any(
        List.of(compared, Condition.compare(METADATA_KEYS, Operator.NOT_EQUAL, key)));
  }

  /// As with any field, negations hold where there is no value.
  private static boolean holdsOfNothing(Condition condition) {
    return switch (condition) {
      case Condition.All(var all) -> all.stream().allMatch(ClusterVariableFilters::holdsOfNothing);
      case Condition.Member member -> CHECK.holds(member.compare(), withKind(null));
      default -> false;
    };
  }

  /// Members are compared as JSON, in which the text `"1"` is not the number.
  private static JsonNode asJson(JsonNode said) {
    if (said.isTextual()) return TextNode.valueOf(said.toString());
    if (said.isArray())
      return JsonNodeFactory.instance
          .arrayNode()
          .addAll(said.valueStream().map(ClusterVariableFilters::asJson).toList());
    if (!said.isObject()) return said;
    ObjectNode operators = JsonNodeFactory.instance.objectNode();
    for (var each : said.properties()) {
      boolean isOfValues =
          !Set.of("$like", "$containsIgnoreCase", "$containsWords", "$exists")
              .contains(each.getKey());
      operators.set(each.getKey(), isOfValues ? asJson(each.getValue()) : each.getValue());
    }
    return operators;
  }
}
