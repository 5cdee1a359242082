package io.skep.mover.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.api.Json;
import io.skep.api.model.DocumentReference;
import java.util.ArrayList;
import java.util.List;

/// The values by which variables refer to documents.
public final class DocumentReferences {
  private static final String TYPE = "camunda.document.type";

  private DocumentReferences() {}

  /// A reference to bytes that [Source#document] will give.
  ///
  /// @param documentId the same at each reading, and of no other content: letters, digits and `-`
  public static ObjectNode of(String documentId, String fileName, String contentType) {
    ObjectNode reference = Json.object().put(TYPE, "camunda").put("documentId", documentId);
    reference.putObject("metadata").put("fileName", fileName).put("contentType", contentType);
    return reference;
  }

  public static String id(JsonNode reference) {
    return new DocumentReference(reference).documentId();
  }

  /// The references anywhere in a value.
  public static List<ObjectNode> within(JsonNode value) {
    var found = new ArrayList<ObjectNode>();
    collect(value, found);
    return found;
  }

  private static void collect(JsonNode value, List<ObjectNode> found) {
    if (value instanceof ObjectNode object
        && object.path(TYPE).asText().equals("camunda")
        && object.path("documentId").isTextual()) found.add(object);
    else for (JsonNode inner : value) collect(inner, found);
  }
}
