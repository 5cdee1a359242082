package io.skep.adapter.rest.search;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.domain.view.Entity;
import io.skep.http.Problem;
import java.util.List;
import java.util.Set;

/// Rejects the parts of a change's filter that have no value. A search ignores them. In a change
/// they would select other people's items, and a script sends them when it lacks a value.
///
/// Client libraries send empty lists for what their user has not set, and do so throughout a
/// filter. An unset null looks exactly like a missing value, so it is ignored only where it cannot
/// add items to those that the filter names.
///
/// @param ignoresLists whether the empty [#LISTS] stand for what is not set
/// @param ignoresAll whether nulls and all empty lists do
/// @param isErasure whether to refuse also a variable's value that is null or empty as JSON text
record EmptyParts(boolean ignoresLists, boolean ignoresAll, boolean isErasure) {
  /// No client of Camunda calls an erasure.
  static final EmptyParts OF_ERASURE = new EmptyParts(false, false, true);

  private static final EmptyParts IGNORED = new EmptyParts(true, true, false);

  /// Camunda's Java client sends these with every filter or comparison that has them.
  private static final Set<String> LISTS = Set.of("tags", "variables", "$or", "$in", "$notIn");

  private static final Set<String> PATTERNS =
      Set.of("incidentErrorPattern", "errorPattern", "errorCause");

  /// Each value of these names one instance, or one item of an instance.
  private static final List<String> KEYS =
      List.of(
          "processInstanceKey",
          "elementInstanceKey",
          "jobKey",
          "timerKey",
          "incidentKey",
          "decisionEvaluationKey",
          "decisionEvaluationInstanceKey");

  /// Checks the filter of a batch operation or a restart.
  ///
  /// @param filter one that [FilterReader] accepts
  /// @param isAll whether the request says that it means all items
  /// @return how many items it may select at most
  /// @throws Problem if a part has no value
  static long checkChange(Entity entity, JsonNode filter, boolean isAll) {
    // The client's filters of these have no list by which to recognize it.
    boolean isUnknown = entity == Entity.JOB || entity == Entity.DECISION_INSTANCE;
    var usual = new EmptyParts(hasLists(filter) || isUnknown, false, false);
    try {
      (isAll || namesKeys(filter) ? IGNORED : usual).check(filter);
      return Long.MAX_VALUE;
    } catch (Problem refusal) {
      // A business ID names an instance too, but only if no other instance has the same.
      int businessIds = entity == Entity.PROCESS_INSTANCE ? named(filter.path("businessId")) : 0;
      if (businessIds == 0) throw refusal;
      IGNORED.check(filter);
      return businessIds;
    }
  }

  private static boolean hasLists(JsonNode filter) {
    return filter.has("variables") && filter.has("$or");
  }

  private static boolean namesKeys(JsonNode filter) {
    JsonNode alternatives = filter.path("$or");
    return KEYS.stream().anyMatch(key -> named(filter.path(key)) > 0)
        || (!alternatives.isEmpty() && alternatives.valueStream().allMatch(EmptyParts::namesKeys));
  }

  /// How many values a comparison allows; 0 if it does not list them.
  private static int named(JsonNode said) {
    boolean isOne = (said.isValueNode() && !said.isNull()) || said.hasNonNull("$eq");
    return isOne ? 1 : (int) said.path("$in").valueStream().distinct().count();
  }

  /// @param filter one that [FilterReader] accepts
  /// @throws Problem if a part has no value
  void check(JsonNode filter) {
    // Only a client's empty filter may consist of nothing but empty parts.
    if (conditions(filter, "filter") == 0 && !filter.isEmpty() && !ignoresAll && !hasLists(filter))
      throw refusal("filter", filter);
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
    if (ignoresAll) return ComparisonReader.isNothing(said);
    return ignoresLists && LISTS.contains(name) && said.isArray() && said.isEmpty();
  }

  private void alternatives(JsonNode list, String at) {
    for (int i = 0; i < list.size(); i++) {
      String here = "%s[%d]".formatted(at, i);
      EmptyParts rules = !isErasure && namesKeys(list.get(i)) ? IGNORED : this;
      if (rules.conditions(list.get(i), here) == 0) throw refusal(here, list.get(i));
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
