package io.skep.adapter.rest.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// Says what the marks in `openapi.yaml` require of a strict response. It works on trees and shares
/// no code with the server's view, so that each checks the other.
record StrictMarks(JsonNode document, String operationId) {

  /// Returns a schema without `$ref` and `oneOf`, with the marks that stand beside them.
  JsonNode resolve(JsonNode schema) {
    JsonNode base;
    if (schema.has("$ref")) base = document.at(schema.get("$ref").asText().substring(1));
    else if (schema.has("oneOf")) base = schema.get("oneOf").get(0);
    else return schema;
    ObjectNode merged = ((ObjectNode) schema).objectNode().setAll((ObjectNode) resolve(base));
    merged.setAll((ObjectNode) schema);
    return merged.remove(List.of("$ref", "oneOf"));
  }

  boolean isExtension(JsonNode property) {
    JsonNode mark = property.path("x-extension");
    return mark.asBoolean() || contains(mark, operationId);
  }

  /// Changes a value of the full view into that of the strict view.
  ///
  /// @return `null` if the value has an item that the strict view hides
  JsonNode strict(JsonNode declared, JsonNode value) {
    JsonNode schema = resolve(declared);
    if (value.isNull() && schema.has("x-strict-default")) return schema.get("x-strict-default");
    if (value.isTextual()) {
      if (contains(schema.path("x-strict-hides"), value.asText())) return null;
      JsonNode substitute = schema.path("x-strict-substitutes").get(value.asText());
      return substitute == null ? value : substitute;
    }
    if (value instanceof ArrayNode array && schema.has("items")) {
      for (int i = 0; i < array.size(); i++) {
        JsonNode element = strict(schema.get("items"), array.get(i));
        if (element == null) return null;
        array.set(i, element);
      }
    } else if (value instanceof ObjectNode object) {
      for (String name : object.propertyStream().map(each -> each.getKey()).toList()) {
        JsonNode property = schema.path("properties").path(name);
        if (property.isMissingNode()) property = schema.path("additionalProperties");
        if (isExtension(property)) {
          object.remove(name);
        } else if (property.isObject()) {
          JsonNode member = strict(property, object.get(name));
          if (member == null) return null;
          object.set(name, member);
        }
      }
    }
    return value;
  }

  static boolean contains(JsonNode list, String text) {
    return list.valueStream().anyMatch(each -> each.asText().equals(text));
  }
}
