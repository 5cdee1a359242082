package io.skep.cli.statistics;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.Search;
import io.skep.api.model.ProcessInstance;
import io.skep.api.model.Variable;
import io.skep.cli.output.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The variables in the scope of some process instances, as cells of a CSV file.
final class VariableCells {
  private static final String MASK = "[masked]";

  /// Values as JSON, by the key of the instance and the name.
  private final Map<List<String>, String> values = new HashMap<>();

  /// @param columns names of variables, or paths with dots to members
  VariableCells(Search.Client server, List<ProcessInstance> instances, List<String> columns) {
    if (columns.isEmpty()) return;
    ObjectNode keys = Json.object();
    for (var each : instances) keys.withArrayProperty("$in").add(each.processInstanceKey());
    ObjectNode names = Json.object();
    for (String each : columns) names.withArrayProperty("$in").add(each).add(path(each).getFirst());
    new Search("variables", "?truncateValues=false")
        .matching("processInstanceKey", keys)
        .matching("scopeKey", keys)
        .matching("name", names)
        .all(server, Variable::new)
        .forEach(each -> values.put(List.of(each.scopeKey(), each.name()), each.value()));
  }

  private static List<String> path(String column) {
    return List.of(column.split("\\.", -1));
  }

  /// A variable with the column's whole name takes precedence over a member.
  Object cell(ProcessInstance instance, String column) {
    String whole = values.get(List.of(instance.processInstanceKey(), column));
    if (whole != null) return of(whole, List.of());
    List<String> path = path(column);
    String parent = values.get(List.of(instance.processInstanceKey(), path.getFirst()));
    return parent == null ? "" : of(parent, path.subList(1, path.size()));
  }

  /// The cell for a value or its member; empty for null, and if there is no such member.
  static Object of(String json, List<String> path) {
    JsonNode value = parse(json);
    if (MASK.equals(value.textValue())) return MASK;
    for (String name : path) {
      if (!(value instanceof ObjectNode object)) return "";
      value = object.path(name);
    }
    if (value.isNumber()) return value.decimalValue();
    if (value.isBoolean()) return value.booleanValue();
    return value.isContainerNode() ? value.toString() : value.asText("");
  }

  private static JsonNode parse(String json) {
    try {
      return Json.MAPPER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new Problem("The server sent a value that is not JSON: " + e.getOriginalMessage(), e);
    }
  }
}
