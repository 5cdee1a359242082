package io.skep.adapter.bpmn;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.encoding.SavedText;
import io.skep.domain.engine.process.deployment.ResourceKind;
import io.skep.domain.expression.ProcessReader.Document;
import io.skep.domain.expression.ProcessReader.Reading;
import io.skep.domain.expression.ProcessReader.Unreadable;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.json.JsonSyntaxException;

/// Reads forms and robot scripts: JSON objects with an `id` and perhaps a `versionTag`. What else
/// they say is for those who show or run them.
final class JsonDocument {
  private static final String NO_ID =
      "Expected a JSON object with an 'id' that is a text or a number, but there is none";

  private JsonDocument() {}

  static Reading read(ResourceKind kind, byte[] content) {
    boolean isMarked = Json.hasByteOrderMark(content);
    JsonObject document;
    try {
      document = JsonObject.parse(content);
    } catch (JsonSyntaxException e) {
      if (isUtf16(content))
        return new Unreadable("Expected a file in UTF-8, but it is in UTF-16: save it as UTF-8");
      return new Unreadable(e.problem() == null ? NO_ID : "Invalid JSON: " + e.problem());
    }
    if (document.isEmpty() && new String(SavedText.unmarked(content), UTF_8).isBlank())
      return new Unreadable("Expected a JSON object at line 1, but the file is empty");
    String id = text(document, "id");
    if (id == null) return new Unreadable(NO_ID);
    if (id.isBlank()) return new Unreadable("Expected the 'id' to be filled, but it is blank");
    String versionTag = text(document, "versionTag");
    return new Document(kind, id, versionTag == null ? "" : versionTag, isMarked ? 3 : 1);
  }

  private static boolean isUtf16(byte[] content) {
    if (content.length < 2) return false;
    int mark = (content[0] & 0xff) << 8 | (content[1] & 0xff);
    return mark == 0xfeff || mark == 0xfffe;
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
