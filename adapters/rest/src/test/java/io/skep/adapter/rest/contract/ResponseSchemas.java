package io.skep.adapter.rest.contract;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;
import io.skep.adapter.rest.ApiDescription;
import io.skep.adapter.rest.strict.StrictOperation;
import io.skep.adapter.rest.strict.StrictView;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// Validates responses against `openapi.yaml`: status, media type and JSON body. A property that a
/// schema does not declare is a violation, although the published schemas stay open to additions.
final class ResponseSchemas {
  /// Variables may be of any length and depth.
  private static final ObjectMapper JSON =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder()
                      .maxNestingDepth(Integer.MAX_VALUE)
                      .maxStringLength(Integer.MAX_VALUE)
                      .maxNumberLength(Integer.MAX_VALUE)
                      .maxNameLength(Integer.MAX_VALUE)
                      .build())
              .build());

  private final JsonNode document;
  private final SchemaRegistry schemas =
      SchemaRegistry.withDialect(
          Dialects.getOpenApi31(),
          with ->
              with.schemaRegistryConfig(
                  SchemaRegistryConfig.builder().locale(Locale.ENGLISH).build()));
  private final Map<JsonNode, Schema> compiled = new HashMap<>();

  /// By method and path.
  private final Map<String, JsonNode> operations = new HashMap<>();

  ResponseSchemas() {
    try (var file = ApiDescription.class.getResourceAsStream("openapi.yaml")) {
      document = new YAMLMapper().readTree(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    for (JsonNode schema : document.at("/components/schemas")) {
      if (schema.has("properties") && !schema.has("additionalProperties"))
        ((ObjectNode) schema).put("additionalProperties", false);
    }
    for (var path : document.get("paths").properties()) {
      for (var method : path.getValue().properties())
        operations.put(key(method.getKey(), path.getKey()), method.getValue());
    }
  }

  /// Returns the violations. There are none for a route that is not described: `ApiDescriptionTest`
  /// makes sure that this is no route of `/v2`.
  ///
  /// @param route such as `/v2/jobs/{jobKey}`
  /// @param allowsNull whether any property may be null
  List<String> violations(String method, String route, Response response, boolean allowsNull) {
    JsonNode operation = operations.get(key(method, route));
    if (operation == null) return List.of();
    JsonNode declared = declared(operation, response.status());
    if (declared.isMissingNode()) return List.of("the status is not declared");

    JsonNode content = declared.path("content");
    if (content.has("*/*")) return List.of();
    if (response.contentType() == null)
      return content.isEmpty() ? List.of() : List.of("the body is missing");
    String type = response.contentType().split(";", -1)[0];
    if (!content.has(type)) return List.of("the media type " + type + " is not declared");
    return type.endsWith("json")
        ? violations(content.get(type).get("schema"), response.body(), allowsNull)
        : List.of();
  }

  /// Returns how the strict view of a response differs from what the marks require.
  List<String> strictViolations(String method, String route, Response response) {
    JsonNode operation = operations.get(key(method, route));
    if (operation == null || operation.has("x-extension")) return List.of();
    String type = String.valueOf(response.contentType()).split(";", -1)[0];
    JsonNode schema =
        declared(operation, response.status()).path("content").path(type).get("schema");
    if (schema == null || !type.endsWith("json")) return List.of();
    StrictOperation view = StrictView.load().of(method, route);
    var marks = new StrictMarks(document, operation.get("operationId").asText());
    try {
      JsonNode expected = marks.strict(schema, JSON.readTree(response.body()));
      JsonNode actual;
      try {
        actual = JSON.readTree(view.apply(response).body());
      } catch (Problem _) {
        actual = null;
      }
      return Objects.equals(expected, actual)
          ? List.of()
          : List.of("the strict view is %.2000s instead of %.2000s".formatted(actual, expected));
    } catch (IOException e) {
      return List.of("the strict view is not JSON: " + e.getMessage());
    }
  }

  JsonNode document() {
    return document;
  }

  private JsonNode declared(JsonNode operation, int status) {
    JsonNode responses = operation.get("responses");
    JsonNode declared = responses.path(String.valueOf(status));
    if (declared.isMissingNode() && status >= 400) declared = responses.path("default");
    return declared.has("$ref")
        ? document.at(declared.get("$ref").asText().substring(1))
        : declared;
  }

  private List<String> violations(JsonNode schema, byte[] body, boolean allowsNull) {
    JsonNode value;
    try {
      value = JSON.readTree(body);
    } catch (IOException e) {
      return List.of("the body is not JSON: " + e.getMessage());
    }
    return compiled.computeIfAbsent(schema, this::compile).validate(value).stream()
        .filter(error -> !(allowsNull && error.getInstanceNode().isNull()))
        .map(error -> error.getInstanceLocation() + ": " + error.getMessage())
        .toList();
  }

  private Schema compile(JsonNode schema) {
    ObjectNode root = schema.deepCopy();
    root.set("components", document.get("components"));
    return schemas.getSchema(root);
  }

  /// The names of path parameters do not matter.
  private static String key(String method, String path) {
    return method.toUpperCase(Locale.ROOT) + " " + path.replaceAll("\\{[^}]+}", "{}");
  }
}
