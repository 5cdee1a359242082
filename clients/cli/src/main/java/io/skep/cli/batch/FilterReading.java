package io.skep.cli.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.cli.output.Output;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Says in words what a filter selects. It reads the filter that is sent, not what was typed, so it
/// cannot differ from it.
public final class FilterReading {
  private static final Map<String, String> LABELS =
      Map.ofEntries(
          Map.entry("processDefinitionId", "process"),
          Map.entry("processDefinitionVersion", "version"),
          Map.entry("tenantId", "tenant"),
          Map.entry("errorMessage", "error message"),
          Map.entry("errorType", "error type"),
          Map.entry("errorCause", "cause"),
          Map.entry("elementId", "element"),
          Map.entry("elementInstanceState", "state of the element"),
          Map.entry("businessId", "business id"),
          Map.entry("tags", "tag"),
          Map.entry("traceId", "trace id"),
          Map.entry("startDate", "start time"),
          Map.entry("endDate", "end time"),
          Map.entry("dueDate", "due time"),
          Map.entry("processInstanceKey", "instance key"));
  private static final Map<String, String> ORDERS =
      Map.of("$gt", "greater than", "$gte", "at least", "$lt", "less than", "$lte", "at most");
  private static final Map<String, String> TIME_ORDERS =
      Map.of("$gte", "at or after", "$lt", "before");

  private FilterReading() {}

  /// Whether conditions narrow nothing down, such as "$PREFIX*" with a variable that is not set.
  public static boolean isOpen(JsonNode conditions) {
    return conditions
        .valueStream()
        .allMatch(each -> each.path("$like").asText().matches("\\*+\\??\\**|\\?\\*+"));
  }

  /// A heading and one line for each condition; empty if there are no conditions.
  static String of(JsonNode filter) {
    List<String> lines = lines(filter);
    if (lines.isEmpty()) return "";
    return (lines.size() == 1 ? "Filter: " : "Filter (all conditions must hold):\n  ")
        + String.join("\n  ", lines);
  }

  /// Prints it to the error stream, so that the output stays as programs expect it.
  public static void print(JsonNode filter, Output output) {
    if (!filter.isEmpty()) output.warn(of(filter));
  }

  private static List<String> lines(JsonNode filter) {
    return filter
        .propertyStream()
        .flatMap(field -> ofField(field.getKey(), field.getValue()).stream())
        .distinct()
        .toList();
  }

  private static List<String> ofField(String field, JsonNode value) {
    if (field.equals("$or") && value.size() == 1) return lines(value.get(0));
    if (field.equals("variables"))
      return value.valueStream().map(FilterReading::ofVariable).toList();
    if (field.equals("hasIncident"))
      return List.of(value.asBoolean() ? "has an incident" : "has no incident");
    String label = LABELS.getOrDefault(field, field);
    if (!value.isObject()) return itemsOf(value).map(each -> label + " is " + each).toList();
    return value
        .propertyStream()
        .map(each -> label + " " + ofOperator(each.getKey(), each.getValue()))
        .toList();
  }

  private static String ofOperator(String operator, JsonNode operand) {
    if (operator.equals("$like")) return "matches the pattern \"" + operand.asText() + "\"";
    if (operator.equals("$containsIgnoreCase")) return "contains " + operand + ", in any case";
    if (operator.equals("$in"))
      return "is " + String.join(" or ", itemsOf(operand).map(JsonNode::toString).toList());
    String order = TIME_ORDERS.get(operator);
    return order == null ? operator + " " + operand : "is " + order + " " + operand.asText();
  }

  /// An entry of `variables`, with the type of each value, in the same words as the console.
  public static String ofVariable(JsonNode entry) {
    String name = entry.path(entry.has("path") ? "path" : "name").asText();
    var condition = entry.path("value").properties().iterator().next();
    JsonNode operand = condition.getValue();
    List<String> values = itemsOf(operand).map(json -> typed(json.asText())).toList();
    return "variable "
        + TextNode.valueOf(name)
        + " "
        + switch (condition.getKey()) {
          case "$exists" -> operand.asBoolean() ? "exists" : "does not exist";
          case "$like" -> ofOperator("$like", operand);
          case "$in" -> "is " + String.join(" or ", values);
          case "$notIn" -> "exists and is not " + String.join(" and not ", values);
          default -> "is " + ORDERS.get(condition.getKey()) + " " + values.getFirst();
        };
  }

  private static Stream<JsonNode> itemsOf(JsonNode value) {
    return value.isArray() ? value.valueStream() : Stream.of(value);
  }

  private static String typed(String json) {
    return switch (json.charAt(0)) {
      case '"' -> "the text " + json;
      case '[' -> "the list " + json;
      case '{' -> "the object " + json;
      case 't', 'f' -> "the boolean " + json;
      case 'n' -> json;
      default -> "the number " + json;
    };
  }
}
