package io.skep.adapter.rest.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.domain.access.PermissionType;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.domain.view.value.WaitStateType;
import io.skep.http.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks the strict view of all of Camunda's operations against the marks in `openapi.yaml`.
class StrictMarksTest {
  private static final Path UNMARKED = Path.of("src/test/resources/camunda-api.txt");
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /// Enumerations that `openapi.yaml` describes as strings.
  private static final Map<String, Enum<?>[]> OPEN_ENUMS =
      Map.of(
          "ActivatedJob.listenerEventType", JobListenerEventType.values(),
          "Authorization.permissionTypes", PermissionType.values(),
          "WaitStateDetails.waitStateType", WaitStateType.values());

  private static final ResponseSchemas SCHEMAS = new ResponseSchemas();

  private record Body(
      String method, String path, int status, String type, JsonNode schema, StrictMarks marks) {}

  @Test
  void shouldApplyEveryMarkOnEveryRoute() {
    // given
    var violations = new ArrayList<String>();
    List<Body> bodies = bodies();

    // when
    for (Body body : bodies) {
      for (JsonNode sample : samples(body.schema(), body.marks())) {
        for (String text : List.of(sample.toString(), sample.toPrettyString())) {
          var response = new Response(body.status(), body.type(), text.getBytes(UTF_8));
          for (String each : SCHEMAS.strictViolations(body.method(), body.path(), response))
            violations.add(body.method() + " " + body.path() + ": " + each);
        }
      }
    }

    // then
    assertTrue(bodies.size() > 300, "the bodies were not found");
    assertEquals(List.of(), violations);
  }

  @Test
  void shouldLeaveOnlyCamundasOperationsPropertiesAndValuesUnmarked() throws IOException {
    // given
    var listed = new TreeSet<String>();
    for (String line : Files.readAllLines(UNMARKED)) {
      if (line.startsWith("#")) continue;
      String[] ownerAndNames = line.split(": ", 2);
      for (String name : ownerAndNames[1].split(" ", -1))
        listed.add(ownerAndNames[0] + ": " + name);
    }

    // when
    var unmarked = new TreeSet<String>();
    for (Body body : bodies()) {
      unmarked.add(body.path() + ": " + body.method());
      collectUnmarked("", body.schema(), body.marks(), unmarked);
    }

    // then
    assertEquals(
        "",
        String.join("\n", unmarked.stream().filter(each -> !listed.contains(each)).toList()),
        "Strict clients reject what they do not know. Mark these in openapi.yaml, or add them to "
            + UNMARKED
            + " if Camunda's clients accept them");
    listed.removeAll(unmarked);
    assertEquals(Set.of(), listed, "Strict clients may require these, which are marked or gone");
  }

  /// The JSON bodies of all operations that are not marked.
  private static List<Body> bodies() {
    var bodies = new ArrayList<Body>();
    for (var path : SCHEMAS.document().get("paths").properties()) {
      for (var method : path.getValue().properties()) {
        JsonNode operation = method.getValue();
        if (!operation.has("responses") || operation.has("x-extension")) continue;
        var marks = new StrictMarks(SCHEMAS.document(), operation.get("operationId").asText());
        for (var response : operation.get("responses").properties()) {
          String status = response.getKey().replace("default", "500");
          for (var media : marks.resolve(response.getValue()).path("content").properties()) {
            if (!media.getKey().endsWith("json")) continue;
            JsonNode schema = media.getValue().get("schema");
            bodies.add(
                new Body(
                    method.getKey(),
                    path.getKey(),
                    Integer.parseInt(status),
                    media.getKey(),
                    schema,
                    marks));
          }
        }
      }
    }
    return bodies;
  }

  /// A value with all properties, followed by its variants with a null or a marked value.
  private static List<JsonNode> samples(JsonNode declared, StrictMarks marks) {
    JsonNode schema = marks.resolve(declared);
    var samples = new ArrayList<JsonNode>();
    if (schema.has("items")) {
      for (JsonNode each : samples(schema.get("items"), marks))
        samples.add(NODES.arrayNode().add(each).add(each));
    } else if (schema.has("properties")) {
      ObjectNode complete = NODES.objectNode();
      samples.add(complete);
      for (var property : schema.get("properties").properties())
        complete.set(property.getKey(), samples(property.getValue(), marks).getFirst());
      for (var property : schema.get("properties").properties()) {
        samples(property.getValue(), marks).stream()
            .skip(1)
            .forEach(variant -> samples.add(complete.deepCopy().set(property.getKey(), variant)));
      }
    } else if (schema.path("additionalProperties").isObject()) {
      for (JsonNode each : samples(schema.get("additionalProperties"), marks))
        samples.add(NODES.objectNode().set("name", each));
    } else {
      samples.add(NODES.textNode("ä, \"b\"}"));
    }
    if (schema.has("x-strict-default")) samples.add(NODES.nullNode());
    markedValues(schema).forEach(value -> samples.add(NODES.textNode(value)));
    return samples;
  }

  private static List<String> markedValues(JsonNode schema) {
    return Stream.concat(
            schema.path("x-strict-hides").valueStream().map(JsonNode::asText),
            schema.path("x-strict-substitutes").propertyStream().map(Map.Entry::getKey))
        .toList();
  }

  /// Adds `SCHEMA: PROPERTY` and `SCHEMA.PROPERTY: VALUE` for all that a strict client can get. A
  /// property that can be null ends with a question mark.
  private static void collectUnmarked(
      String place, JsonNode declared, StrictMarks marks, Set<String> to) {
    JsonNode schema = marks.resolve(declared);
    Stream.concat(
            schema.path("enum").valueStream().filter(JsonNode::isTextual).map(JsonNode::asText),
            Arrays.stream(OPEN_ENUMS.getOrDefault(place, new Enum<?>[0])).map(Enum::name))
        .filter(value -> !markedValues(schema).contains(value))
        .forEach(value -> to.add(place + ": " + value));
    for (String nested : List.of("items", "additionalProperties"))
      if (schema.path(nested).isObject()) collectUnmarked(place, schema.get(nested), marks, to);
    if (!schema.has("properties")) return;
    String name = declared.findValue("$ref").asText().replaceAll(".*/", "");
    for (var each : schema.get("properties").properties()) {
      JsonNode property = each.getValue();
      if (marks.isExtension(property)) continue;
      boolean isNullable =
          property.has("oneOf") || StrictMarks.contains(property.path("type"), "null");
      to.add(
          name
              + ": "
              + each.getKey()
              + (isNullable && !property.has("x-strict-default") ? "?" : ""));
      collectUnmarked(name + "." + each.getKey(), property, marks, to);
    }
  }
}
