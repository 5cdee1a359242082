package io.skep.camunda7.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.skep.spring.client.SkepClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The code that a task or listener runs, as the converter describes it in headers.
public record Code(String jobType, Map<String, String> headers) {
  private static final Set<String> RESERVED =
      Set.of("class", "delegateExpression", "expression", "resultVariable");

  /// An injected field.
  public record Field(String name, String text, boolean isExpression) {}

  public @Nullable String header(String key) {
    return headers.get(key);
  }

  /// Returns false for external tasks and connectors, which other workers serve.
  public boolean isApplicationCode() {
    return headers.containsKey("class")
        || headers.containsKey("delegateExpression")
        || headers.containsKey("expression")
        || isEvaluation()
        || isScript();
  }

  public boolean isEvaluation() {
    return jobType.startsWith("camunda7:evaluate") && headers.containsKey("evaluate");
  }

  public boolean isScript() {
    return jobType.matches("script(-\\d+)?")
        && (headers.containsKey("script") || headers.containsKey("resource"));
  }

  /// Returns whether the model was converted for the starter. Otherwise each field is a header of
  /// its own, or an input mapping.
  public boolean listsFields() {
    return headers.containsKey("fields");
  }

  public List<Field> fields() {
    var fields = new ArrayList<Field>();
    if (listsFields()) {
      for (JsonNode each : json("fields")) {
        boolean isExpression = each.has("expression");
        String text = each.path(isExpression ? "expression" : "string").asText();
        fields.add(new Field(each.path("name").asText(), text, isExpression));
      }
    } else {
      headers.forEach(
          (key, text) -> {
            if (!RESERVED.contains(key)) fields.add(new Field(key, text, hasExpression(text)));
          });
    }
    return fields;
  }

  public static boolean hasExpression(String text) {
    return text.contains("${") || text.contains("#{");
  }

  /// Parses a header. A missing one is an empty array.
  ///
  /// @throws IllegalStateException if the header is not JSON
  public JsonNode json(String key) {
    try {
      return SkepClient.json().readTree(headers.getOrDefault(key, "[]"));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "Expected JSON in the header '%s', but it is malformed. Convert the model again"
              .formatted(key),
          e);
    }
  }
}
