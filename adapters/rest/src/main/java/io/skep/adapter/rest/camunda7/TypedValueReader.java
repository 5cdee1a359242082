package io.skep.adapter.rest.camunda7;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.api.camunda7.StoredFile;
import io.skep.api.camunda7.TypeVariables;
import io.skep.api.camunda7.ValueType;
import io.skep.domain.access.caller.MaskGuard;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.domain.limit.JsonLimits;
import io.skep.http.Problem;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts Camunda 7's `{"value", "type", "valueInfo"}` to JSON variables. A type that JSON does
/// not show goes into a second variable, see [TypeVariables].
final class TypedValueReader {
  static final String JSON_FORMAT = "application/json";
  static final String XML_FORMAT = "application/xml";

  private static final JsonFactory STRICT = new JsonFactory();

  private final String name;
  private final JsonBody typed;

  /// @param type the value of the type variable; `null` if none is needed
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record Stored(byte[] json, @Nullable String type) {}

  private TypedValueReader(String name, JsonBody typed) {
    this.name = name;
    this.typed = typed;
  }

  /// Reads a property of the body that maps names to typed values.
  ///
  /// @throws Problem 400 if a value does not fit its type, or the type is not supported
  static JsonObject variables(Request request, String property) {
    return variables(request.body(), property, request.tenants().guard());
  }

  /// @param guard the one that the command will apply to the result
  static JsonObject variables(JsonBody body, String property, MaskGuard guard) {
    JsonObject typed = body.object(property);
    var variables = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < typed.size(); i++)
      reader(typed.name(i), typed.value(i)).addTo(variables, guard);
    return objectOf(variables);
  }

  /// Reads a body that is one typed value.
  static JsonObject variable(Request request, String name) {
    var variables = new LinkedHashMap<String, byte[]>();
    new TypedValueReader(name, request.body()).addTo(variables, request.tenants().guard());
    return objectOf(variables);
  }

  /// Reads a property as [#variables] does, without the types, for comparisons.
  static JsonObject values(JsonBody body, String property) {
    JsonObject typed = body.object(property);
    var values = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < typed.size(); i++)
      values.put(typed.name(i), reader(typed.name(i), typed.value(i)).read().json());
    return objectOf(values);
  }

  private static TypedValueReader reader(String name, byte[] typed) {
    if (typed[0] == '{')
      return new TypedValueReader(name, JsonBody.parse(typed).convertingScalars());
    throw Problem.invalid(
        "Expected the variable '%s' as an object such as {\"value\": 5, \"type\": \"Integer\"}, but it is not an object"
            .formatted(name));
  }

  private static JsonObject objectOf(Map<String, byte[]> variables) {
    return JsonObject.of(new ArrayList<>(variables.keySet()), List.copyOf(variables.values()));
  }

  private void addTo(Map<String, byte[]> variables, MaskGuard guard) {
    Stored stored = read();
    variables.put(name, stored.json());
    // A masked variable that keeps its value must keep its type too.
    if (stored.type() != null && !guard.skips(name, stored.json()))
      variables.put(TypeVariables.typeVariable(name), Json.quote(stored.type()));
  }

  private Stored read() {
    JsonBody info = typed.child("valueInfo");
    if (info.bool("transient", false))
      throw invalid("not to be transient, because Skep would store it");
    String id = typed.text("type", "");
    ValueType type = ValueType.ofRequest(id);
    byte[] value = typed.value("value");
    // A file is returned with a null value. Sending that back must not erase its content.
    if (value == null && type == ValueType.FILE) throw noContent();
    if (value == null) return new Stored(Json.nullValue(), null);
    if (id.isEmpty()) return new Stored(value, null);
    if (type == null) throw invalid("to have a supported type, but it has '%s'".formatted(id));
    String text = value[0] == '"' ? Json.unquote(value) : new String(value, UTF_8);
    byte[] json =
        switch (type) {
          case NULL -> Json.nullValue();
          case STRING, XML -> Json.quote(scalar(value, text));
          case BOOLEAN -> bool(text);
          case SHORT -> whole(text, Short.MIN_VALUE, Short.MAX_VALUE);
          case INTEGER -> whole(text, Integer.MIN_VALUE, Integer.MAX_VALUE);
          case LONG -> whole(text, Long.MIN_VALUE, Long.MAX_VALUE);
          case DOUBLE -> decimal(text);
          case DATE -> date(text);
          case BYTES -> bytes(value, text);
          case FILE -> StoredFiles.json(file(value, info));
          case JSON -> json(text);
          case OBJECT -> object(text, info);
        };
    if (type == ValueType.OBJECT) return new Stored(json, info.text("objectTypeName"));
    return new Stored(json, type.needsTypeVariable() ? type.id() : null);
  }

  private String scalar(byte[] value, String text) {
    if (value[0] == '{' || value[0] == '[') throw invalid("to be a string, as its type says");
    return text;
  }

  private byte[] bool(String text) {
    if (text.equals("true") || text.equals("false")) return text.getBytes(UTF_8);
    throw invalid("to be true or false, as its type says");
  }

  private byte[] whole(String text, long min, long max) {
    String digits = isFinite(text) ? Json.wholeNumber(json(text)) : null;
    if (digits == null || Long.parseLong(digits) < min || Long.parseLong(digits) > max)
      throw invalid("to be a whole number from %d to %d, as its type says".formatted(min, max));
    return digits.getBytes(UTF_8);
  }

  private byte[] decimal(String text) {
    if (isFinite(text)) return json(text);
    throw invalid("to be a finite number, as its type says");
  }

  /// Canonical JSON has the string `Infinity` for a number such as `1e999`.
  private static boolean isFinite(String text) {
    return Json.isNumber(text) && Double.isFinite(Double.parseDouble(text));
  }

  private byte[] date(String text) {
    OffsetDateTime time = EngineDates.parse(text);
    if (time == null) throw invalid("to be " + EngineDates.EXAMPLE);
    return Json.quote(TypeVariables.DATE_FORMAT.format(time));
  }

  private byte[] bytes(byte[] value, String text) {
    if (value[0] == '"' && isBase64(text)) return value;
    throw invalid("to be a string in Base64, as its type says");
  }

  private StoredFile file(byte[] value, JsonBody info) {
    String content = value[0] == '"' ? Json.unquote(value).replaceAll("[\\r\\n]", "") : null;
    if (content == null || !isBase64(content)) throw noContent();
    String fileName = info.text("filename");
    if (fileName == null) throw invalid("to have a filename in its valueInfo, as it is a File");
    // The Node client sends the second spelling.
    String mimeType = info.text("mimeType", info.text("mimetype", ""));
    return new StoredFile(fileName, mimeType, info.text("encoding", ""), content);
  }

  private Problem noContent() {
    return invalid("to have the file's content as a string in Base64");
  }

  static boolean isBase64(String text) {
    try {
      Base64.getDecoder().decode(text);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private byte[] object(String text, JsonBody info) {
    String format = info.text("serializationDataFormat", JSON_FORMAT);
    if (format.equals(XML_FORMAT)) {
      if (!TypeVariables.isXml(text)) throw invalid("to contain XML, as its format says");
      return Json.quote(text);
    }
    if (!format.equals(JSON_FORMAT))
      throw invalid(
          "to be serialized as %s or %s, but its format is '%s'"
              .formatted(JSON_FORMAT, XML_FORMAT, format));
    return json(text);
  }

  /// Jackson checks the syntax first, because the domain's parser is lenient.
  private byte[] json(String text) {
    byte[] wrapped = ("{\"value\":" + text + "}").getBytes(UTF_8);
    JsonLimits.check(wrapped);
    try (JsonParser parser = STRICT.createParser(text)) {
      if (parser.nextToken() != null && parser.skipChildren().nextToken() == null)
        return JsonObject.parse(wrapped).value(0);
    } catch (IOException | JsonSyntaxException _) {
      // Reported below, without the value, which may be personal data.
    }
    throw invalid("to contain one valid JSON value, as its type says");
  }

  private Problem invalid(String expectation) {
    return Problem.invalid("Expected the variable '%s' %s".formatted(name, expectation));
  }
}
