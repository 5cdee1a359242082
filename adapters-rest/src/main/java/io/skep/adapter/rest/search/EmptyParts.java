package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import java.util.Set;

/// Rejects the parts of a change's filter that have no value. A search ignores them. In a change
/// they would select other people's items, and a script sends them when it lacks a value.
///
/// Client libraries also send empty parts for what their user has not set. They do so throughout a
/// filter, which distinguishes them from a script.
///
/// @param ignoresLists whether empty lists stand for what is not set
/// @param ignoresNulls whether nulls do
/// @param isErasure whether to refuse also a variable's value that is null or empty as JSON text
record EmptyParts(boolean ignoresLists, boolean ignoresNulls, boolean isErasure) {
  /// No client of Camunda calls an erasure.
  static final EmptyParts OF_ERASURE = new EmptyParts(false, false, true);

  /// Camunda's Java client sends these with every filter or comparison that has them.
  private static final Set<String> LISTS = Set.of("tags", "variables", "$or", "$in", "$notIn");

  private static final Set<String> PATTERNS = Set.of("incidentErrorPattern", "errorCause");

  /// A client that writes null for each unset property has more than this in any filter.
  private static final int MANY_UNSET = 8;

  /// The rules for one filter of a batch operation or a restart.
  static EmptyParts of(Entity entity, JsonNode filter) {
    long unset = filter.valueStream().filter(ComparisonReader::isNothing).count();
    boolean hasNulls = unset >= MANY_UNSET;
    // The client's filters of these have no list by which to recognize it.
    boolean isUnknown = entity == Entity.JOB || entity == Entity.DECISION_INSTANCE;
    return new EmptyParts(hasLists(filter) || hasNulls || isUnknown, hasNulls, false);
  }

  private static boolean hasLists(JsonNode filter) {
    return filter.has("variables") && filter.has("$or");
  }

  /// @param filter one that [FilterReader] accepts
  /// @throws Problem if a part has no value
  void check(JsonNode filter) {
    // Only a client's empty filter may consist of nothing but empty parts.
    if (conditions(filter, "filter") == 0
        && !filter.isEmpty()
        && !ignoresNulls
        && !hasLists(filter)) throw refusal("filter", filter);
  }

  /// @return how many conditions the filter has
  private int conditions(JsonNode filter, String at) {
    int conditions = 0;
    for (var each : filter.properties()) {
      String name = each.getKey();
      JsonNode said = each.getValue();
      String here = at + "." + name;
      if (isUnset(name, said)) continue;
      conditions++;
      if (ComparisonReader.isNothing(said)) throw refusal(here, said);
      switch (name) {
        case "$or" -> alternatives(said, here);
        case "variables" -> variables(said, here);
        case "variableValue" -> comparison(said, here, isErasure);
        default -> {
          // The pattern of the incidents that have no message.
          boolean isPattern = PATTERNS.contains(name) && said.isTextual();
          if (isErasure || !isPattern) comparison(said, here, false);
        }
      }
    }
    return conditions;
  }

  private boolean isUnset(String name, JsonNode said) {
    if (said.isNull()) return ignoresNulls;
    return ignoresLists && LISTS.contains(name) && said.isArray() && said.isEmpty();
  }

  private void alternatives(JsonNode list, String at) {
    for (int i = 0; i < list.size(); i++) {
      String here = "%s[%d]".formatted(at, i);
      if (conditions(list.get(i), here) == 0) throw refusal(here, list.get(i));
    }
  }

  private void variables(JsonNode list, String at) {
    for (int i = 0; i < list.size(); i++) {
      JsonNode variable = list.get(i);
      String here = "%s[%d].".formatted(at, i);
      String naming = variable.has("name") ? "name" : "path";
      value(variable.path(naming), here + naming, false);
      if (!variable.has("value"))
        throw Problem.invalid(
            "Expected %svalue, but it is missing. To select any value, send {\"$exists\": true}"
                .formatted(here));
      comparison(variable.get("value"), here + "value", isErasure);
    }
  }

  private void comparison(JsonNode said, String at, boolean isJsonText) {
    if (!said.isObject()) {
      value(said, at, isJsonText);
      return;
    }
    if (said.valueStream().allMatch(ComparisonReader::isNothing)) throw refusal(at, said);
    for (var each : said.properties()) {
      if (!isUnset(each.getKey(), each.getValue()))
        value(each.getValue(), at + "." + each.getKey(), isJsonText);
    }
  }

  private static void value(JsonNode said, String at, boolean isJsonText) {
    if (ComparisonReader.isNothing(said)) throw refusal(at, said);
    for (int i = 0; i < said.size(); i++)
      value(said.path(i), "%s[%d]".formatted(at, i), isJsonText);
    if (!said.isTextual()) return;
    String text = said.textValue().strip();
    if (text.isEmpty() || (isJsonText && (text.equals("null") || text.equals("\"\""))))
      throw refusal(at, said);
  }

  private static Problem refusal(String at, JsonNode said) {
    return Problem.invalid(
        "Expected %s to have a value, but it is %s, which could select more than you mean: give a value, or leave the property out"
            .formatted(at, said));
  }
}
