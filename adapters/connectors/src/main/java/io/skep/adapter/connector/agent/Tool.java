package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.agent.Message.ToolCall;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// An element of an ad-hoc sub-process or a tool of an MCP server, as it is offered to the model.
///
/// @param schema the JSON Schema of its arguments
/// @param elementId the element that runs it
/// @param mcpName its name on the MCP server; empty if the element itself is the tool
record Tool(String name, String description, ObjectNode schema, String elementId, String mcpName) {
  /// What all providers accept.
  static final Pattern NAME = Pattern.compile("[\\w-]{1,64}");

  private static final String PREFIX = "toolCall.";

  /// The keywords whose value is a schema or a list of schemas. Others, such as `default`, have
  /// data.
  private static final List<String> WITH_SCHEMAS =
      List.of("items", "prefixItems", "additionalProperties", "anyOf", "oneOf", "allOf");

  private static final List<String> WITH_NAMED_SCHEMAS =
      List.of("properties", "patternProperties", "$defs", "definitions");

  /// The tool for an element in the engine's description of an ad-hoc sub-process.
  ///
  /// @throws InputException if the element cannot be offered
  static Tool of(Input element) {
    String id = element.required("elementId");
    if (!NAME.matcher(id).matches())
      throw wrong(id, "an id of up to 64 letters, digits, '_' and '-', but it has another");
    ObjectNode schema = Trees.object().put("type", "object");
    ObjectNode properties = schema.putObject("properties");
    ArrayNode required = schema.putArray("required");
    for (Input parameter : MessageJson.items(element, "parameters")) {
      String path = parameter.text("name");
      String name = path.startsWith(PREFIX) ? path.substring(PREFIX.length()) : "";
      if (name.isEmpty() || name.contains(".") || name.equals("_meta"))
        throw wrong(
            id, "parameters such as fromAi(toolCall.name), but it has '%s'".formatted(path));
      if (properties.has(name)) continue;
      ObjectNode property = parameter.context("schema").fields().deepCopy();
      if (parameter.has("type")) property.put("type", parameter.text("type"));
      else if (!property.has("type")) property.put("type", "string");
      if (parameter.has("description")) property.put("description", parameter.text("description"));
      properties.set(name, property);
      if (parameter.context("options").value("required").asBoolean(true)) required.add(name);
    }
    String description = element.text("documentation").strip();
    if (description.isEmpty()) description = element.text("elementName").strip();
    return new Tool(id, description.isEmpty() ? id : description, schema, id, "");
  }

  /// The schema with `items` for each array, without which OpenAI rejects it. Empty `items` allow
  /// any value, as missing ones do.
  ObjectNode schemaWithItems() {
    ObjectNode copy = schema.deepCopy();
    addItems(copy);
    return copy;
  }

  private static void addItems(JsonNode node) {
    if (node.isArray()) node.forEach(Tool::addItems);
    if (!(node instanceof ObjectNode part)) return;
    JsonNode type = part.path("type");
    boolean isList =
        type.asText().equals("array")
            || type.valueStream().anyMatch(one -> one.asText().equals("array"));
    if (isList && !part.has("items")) part.putObject("items");
    for (String name : WITH_SCHEMAS) addItems(part.path(name));
    for (String name : WITH_NAMED_SCHEMAS) part.path(name).forEach(Tool::addItems);
  }

  /// The variable `toolCall` for a call of this tool that was not refused.
  ObjectNode variableOf(ToolCall call) {
    ObjectNode variable = Objects.requireNonNull(ModelOutput.argumentsOf(call));
    if (!mcpName.isEmpty()) {
      ObjectNode params = Trees.object().put("name", mcpName).set("arguments", variable);
      variable = Trees.object().put("method", "tools/call").set("params", params);
    }
    variable.putObject("_meta").put("id", call.id()).put("name", elementId);
    return variable;
  }

  private static InputException wrong(String id, String expectation) {
    return new InputException("Expected the tool '%s' to have %s".formatted(id, expectation));
  }
}
