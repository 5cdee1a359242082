package io.skep.adapter.rest.camunda7;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.rest.http.Attachments;
import io.skep.api.camunda7.StoredFile;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads, writes and serves the values of `File` variables.
final class StoredFiles {
  private static final int MAX_HEADER_CHARS = 255;
  private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]+/[\\w.+-]+(;[ -~]*)?");

  private StoredFiles() {}

  /// Reads canonical JSON; `null` if it has another form, as a document reference does.
  static @Nullable StoredFile parse(byte[] json) {
    if (json[0] != '{') return null;
    JsonObject object = JsonObject.parse(json);
    StoredFile file = StoredFile.read(name -> text(object, name));
    String content = file == null ? null : file.content();
    return content != null && TypedValueReader.isBase64(content) ? file : null;
  }

  private static @Nullable String text(JsonObject object, String name) {
    int at = object.indexOf(name);
    byte[] value = at < 0 ? Json.nullValue() : object.value(at);
    return value[0] == '"' ? Json.unquote(value) : null;
  }

  static byte[] json(StoredFile file) {
    var object = new JsonObject.Builder();
    file.properties().forEach((name, text) -> object.append(name, Json.quote(text)));
    return object.build().text();
  }

  /// Adds the properties of `valueInfo` to an open object.
  static JsonWriter describe(StoredFile file, JsonWriter info) {
    info.text("filename", file.name());
    if (!file.mimeType().isEmpty()) info.text("mimeType", file.mimeType());
    if (!file.encoding().isEmpty()) info.text("encoding", file.encoding());
    return info;
  }

  /// Any client can set the name and the type, so they may not be valid in a header.
  static Response download(StoredFile file) {
    String name = file.name();
    String type = file.contentType();
    boolean isValid = type.length() <= MAX_HEADER_CHARS && MEDIA_TYPE.matcher(type).matches();
    return Attachments.of(
        name.substring(0, Math.min(name.length(), MAX_HEADER_CHARS)),
        isValid ? type : "application/octet-stream",
        Base64.getDecoder().decode(requireNonNull(file.content())));
  }
}
