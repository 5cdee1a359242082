package io.skep.adapter.connector.agent;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import java.util.List;
import java.util.regex.Pattern;

/// An element of an ad-hoc sub-process, as it is offered to the model.
///
/// @param name the element's id
/// @param schema the JSON Schema of its arguments
record Tool(String name, String description, ObjectNode schema) {
  /// What both providers accept.
  static final Pattern NAME = Pattern.compile("[\\w-]{1,64}");

  private static final String PREFIX = "toolCall.";
  private static final String GATEWAY = "io.camunda.agenticai.gateway.type";

  /// The tools in the engine's description of an ad-hoc sub-process.
  ///
  /// @throws InputException if an element cannot be offered
  static List<Tool> listOf(Input holder, String name) {
    return MessageJson.items(holder, name).stream().map(Tool::of).toList();
  }

  private static Tool of(Input element) {
    String id = element.required("elementId");
    if (!NAME.matcher(id).matches())
      throw wrong(id, "an id of up to 64 letters, digits, '_' and '-', but it has another");
    if (element.context("properties").has(GATEWAY))
      throw wrong(id, "no gateway type, but it has one: MCP and A2A clients are not supported");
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
    return new Tool(id, description.isEmpty() ? id : description, schema);
  }

  private static InputException wrong(String id, String expectation) {
    return new InputException("Expected the tool '%s' to have %s".formatted(id, expectation));
  }
}
