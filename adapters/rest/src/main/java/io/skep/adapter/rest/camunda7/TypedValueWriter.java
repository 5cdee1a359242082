package io.skep.adapter.rest.camunda7;

import static io.skep.api.camunda7.TypeVariables.typeVariable;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.rest.http.Attachments;
import io.skep.api.camunda7.StoredFile;
import io.skep.api.camunda7.TypeVariables;
import io.skep.api.camunda7.ValueType;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes JSON variables as Camunda 7's typed values. A stored type counts only while the value
/// fits it, because a model or another API can replace the value and leave the type.
final class TypedValueWriter {
  private static final String METADATA =
      "\"(?:%s|%s)\":\"[^\"\\\\]*+\""
          .formatted(TypeVariables.CLASS_PROPERTY, TypeVariables.HINTS_PROPERTY);

  private final Map<String, byte[]> variables;
  private final boolean deserializes;

  /// @param variables canonical JSON by name, type variables included
  /// @param deserializes whether an `Object` is written as JSON instead of a string of JSON
  TypedValueWriter(Map<String, byte[]> variables, boolean deserializes) {
    this.variables = variables;
    this.deserializes = deserializes;
  }

  static Map<String, byte[]> byName(JsonObject variables) {
    var byName = new LinkedHashMap<String, byte[]>();
    for (int i = 0; i < variables.size(); i++) byName.put(variables.name(i), variables.value(i));
    return byName;
  }

  /// The names to read from the engine in order to write these variables.
  static List<String> withTypes(List<String> names) {
    return names.stream().flatMap(name -> Stream.of(name, typeVariable(name))).toList();
  }

  /// An object with a typed value for each variable that is not a type variable.
  byte[] all() {
    var out = new JsonObject.Builder();
    variables.forEach(
        (name, value) -> {
          if (!name.endsWith(TypeVariables.SUFFIX) && !isRemoved(name, value))
            out.append(name, typed(name, value));
        });
    return out.build().text();
  }

  /// One typed value; `null` if there is no such variable.
  byte @Nullable [] one(String name) {
    byte[] value = variables.get(name);
    return value == null || isRemoved(name, value) ? null : typed(name, value);
  }

  /// The starter stores a removed variable as null, with an empty type.
  private boolean isRemoved(String name, byte[] value) {
    return value[0] == 'n' && Arrays.equals(variables.get(typeVariable(name)), Json.quote(""));
  }

  /// The content of a `File` or `Bytes` variable, or the text of a string, number or boolean.
  ///
  /// @throws Problem 404 if there is no such variable, 403 if it is masked, 400 for another value
  Response download(String name) {
    byte[] value = variables.get(name);
    if (value == null) throw missing(name);
    if (isMask(value))
      throw new Problem(
          403,
          "FORBIDDEN",
          "Expected the permission REVEAL on PERSONAL_DATA, because the variable '%s' is masked"
              .formatted(name));
    ValueType type = ValueType.ofStored(storedType(name, value));
    StoredFile file = type == ValueType.FILE ? StoredFiles.parse(value) : null;
    if (type == ValueType.BYTES
        && value[0] == '"'
        && TypedValueReader.isBase64(Json.unquote(value)))
      file = new StoredFile(name, "", "", Json.unquote(value));
    if (file != null) return StoredFiles.download(file);
    if (value[0] != '{' && value[0] != '[' && value[0] != 'n')
      return Attachments.of(
          "value.txt",
          "text/plain; charset=UTF-8",
          value[0] == '"' ? Json.unquote(value).getBytes(UTF_8) : value);
    throw Problem.invalid(
        "Expected the variable '%s' to be a file, bytes, a string, a number or a boolean, but it is not. Get it without /data"
            .formatted(name));
  }

  static Problem missing(String name) {
    return Problem.notFound("The variable with name %s does not exist".formatted(name));
  }

  /// Empty if there is none, or if it or the value is masked.
  private String storedType(String name, byte[] value) {
    byte[] stored = variables.get(typeVariable(name));
    if (stored == null || stored[0] != '"' || isMask(stored) || isMask(value)) return "";
    return TypeVariables.typeIn(Json.unquote(stored));
  }

  private byte[] typed(String name, byte[] value) {
    if (value[0] == 'n') return plain(ValueType.NULL, value);
    String stored = storedType(name, value);
    ValueType type = ValueType.ofStored(stored);
    StoredFile file = type == ValueType.FILE ? StoredFiles.parse(value) : null;
    if (file != null)
      return StoredFiles.describe(file, start(type, Json.nullValue())).close().close().bytes();
    if (type == ValueType.OBJECT && !stored.isEmpty()) return object(stored, value);
    return switch (value[0]) {
      case 't', 'f' -> plain(ValueType.BOOLEAN, value);
      case '{', '[' -> plain(ValueType.JSON, Json.quote(new String(value, UTF_8)));
      case '"' -> string(type, value);
      default -> number(type, value);
    };
  }

  private static boolean isMask(byte[] value) {
    return value.length == MaskedVariables.MASK_JSON.length()
        && new String(value, UTF_8).equals(MaskedVariables.MASK_JSON);
  }

  private static byte[] string(ValueType type, byte[] value) {
    OffsetDateTime time = type == ValueType.DATE ? EngineDates.parse(Json.unquote(value)) : null;
    if (time != null) return plain(type, Json.quote(EngineDates.format(time)));
    boolean fits =
        (type == ValueType.BYTES && TypedValueReader.isBase64(Json.unquote(value)))
            || (type == ValueType.XML && TypeVariables.isXml(Json.unquote(value)));
    return plain(fits ? type : ValueType.STRING, value);
  }

  private static byte[] number(ValueType type, byte[] value) {
    String digits = Json.wholeNumber(value);
    if (digits == null) return plain(ValueType.DOUBLE, value);
    if (type == ValueType.DOUBLE) return plain(type, (digits + ".0").getBytes(UTF_8));
    long number = Long.parseLong(digits);
    ValueType fitting =
        type == ValueType.LONG || number != (int) number ? ValueType.LONG : ValueType.INTEGER;
    boolean isShort = type == ValueType.SHORT && number == (short) number;
    return plain(isShort ? type : fitting, digits.getBytes(UTF_8));
  }

  private byte[] object(String className, byte[] value) {
    boolean isXml = value[0] == '"' && TypeVariables.isXml(Json.unquote(value));
    byte[] json = withoutClassNames(value);
    return start(
            ValueType.OBJECT, deserializes || isXml ? json : Json.quote(new String(json, UTF_8)))
        .text("objectTypeName", className)
        .text(
            "serializationDataFormat",
            isXml ? TypedValueReader.XML_FORMAT : TypedValueReader.JSON_FORMAT)
        .close()
        .close()
        .bytes();
  }

  /// The starter adds `@class` and `@types` to its objects, which a client's mapper would reject as
  /// unknown properties. In canonical JSON, this text cannot occur inside a string.
  private static byte[] withoutClassNames(byte[] value) {
    return new String(value, UTF_8)
        .replaceAll("," + METADATA, "")
        .replaceAll("\\{" + METADATA + ",?", "{")
        .getBytes(UTF_8);
  }

  private static byte[] plain(ValueType type, byte[] value) {
    return start(type, value).close().close().bytes();
  }

  private static JsonWriter start(ValueType type, byte[] value) {
    return new JsonWriter().open().text("type", type.id()).json("value", value).open("valueInfo");
  }
}
