package io.skep.adapter.bpmn;

import io.skep.domain.encoding.SavedText;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.expression.ProcessReader.Unreadable;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.json.JsonSyntaxException;
import java.util.Arrays;

/// Reads forms and robot scripts: JSON objects with an `id` and perhaps a `versionTag`. What else
/// they say is for those who show or run them.
final class JsonDocument {
  private static final String NO_ID =
      "Expected a JSON object with an 'id' that is a text or a number, but there is none";

  private JsonDocument() {}

  static Reading read(ResourceKind kind, byte[] content) {
    byte[] json = SavedText.jsonInUtf8(content);
    JsonObject document;
    try {
      document = JsonObject.parse(json);
    } catch (JsonSyntaxException e) {
      return new Unreadable(e.problem() == null ? NO_ID : "Invalid JSON: " + e.problem());
    }
    if (document.isEmpty() && SavedText.lenient(content).isBlank())
      return new Unreadable("Expected a JSON object at line 1, but the file is empty");
    String id = text(document, "id");
    if (id == null) return new Unreadable(NO_ID);
    if (id.isBlank()) return new Unreadable("Expected the 'id' to be filled, but it is blank");
    String versionTag = text(document, "versionTag");
    return new Document(kind, id, versionTag == null ? "" : versionTag, firstLogic(content, json));
  }

  private static int firstLogic(byte[] content, byte[] json) {
    if (!Arrays.equals(content, json)) return Feature.INPUT_FORMATS.sinceLogic();
    return Json.hasByteOrderMark(content) ? 3 : 1;
  }

  /// The member as text, `null` if there is none or it is neither text nor number.
  private static String text(JsonObject document, String name) {
    int i = document.indexOf(name);
    if (i < 0) return null;
    var reader = new JsonReader(document.value(i));
    return switch (reader.peek()) {
      case '"' -> reader.string();
      case '{', '[', 't', 'f', 'n' -> null;
      default -> reader.number();
    };
  }
}
