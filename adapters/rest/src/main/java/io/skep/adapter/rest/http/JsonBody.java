package io.skep.adapter.rest.http;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonReader;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.domain.limit.JsonLimits;
import io.skep.domain.limit.Limit;
import io.skep.http.IsoTime;
import io.skep.http.Problem;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A JSON object in a request's body. What is `null` counts as not given, and so does an empty
/// array where a list is asked for: some clients send one for everything that was not set.
///
/// Who reads it says by that which fields there are: [#refuseRest] refuses the others. What is read
/// counts towards the [Limit]s of the request, so variables, a list or a child are read once.
public final class JsonBody {
  private final JsonObject fields;

  /// Of this object in the whole, with a dot at its end; empty for the whole.
  private final String path;

  private final Set<String> known = new HashSet<>();
  private final List<JsonBody> children = new ArrayList<>();

  /// The whole body, which has the counts of all that was read of it.
  private final JsonBody root;

  private boolean convertsScalars;
  private int variableCount;
  private int itemCount;
  private int propertyCount;

  /// @param root `null` for the whole body
  private JsonBody(JsonObject fields, String path, @Nullable JsonBody root) {
    this.fields = fields;
    this.path = path;
    this.root = root == null ? this : root;
    this.root.propertyCount += fields.size();
    Limit.PROPERTIES.check(this.root.propertyCount);
  }

  /// Splits the body of a request.
  ///
  /// @param bytes may be empty, which is an object without fields
  /// @throws Problem if it is no JSON object
  public static JsonBody parse(byte[] bytes) {
    for (byte first : bytes) {
      if (first <= ' ' && first >= 0) continue;
      if (first != '{')
        throw Problem.unreadable("Expected the request's body to be a JSON object, but it is not");
      break;
    }
    JsonLimits.check(bytes);
    try {
      return new JsonBody(JsonObject.parseWhole(bytes), "", null);
    } catch (JsonSyntaxException e) {
      throw Problem.unreadable("Request body cannot be parsed: " + e.getMessage());
    }
  }

  /// Makes this body and its children accept a whole number or a boolean for a string, a string or
  /// a fraction for a whole number, and a string, 0 or 1 for a boolean, as Camunda 7 does.
  public JsonBody convertingScalars() {
    root.convertsScalars = true;
    return this;
  }

  /// Whether there is a value.
  public boolean has(String name) {
    return value(name) != null;
  }

  /// Whether the field is absent. For a request in which `null` removes a value.
  public boolean omits(String name) {
    return fields.indexOf(name) < 0;
  }

  /// Names of all fields, in their order.
  public List<String> names() {
    var names = new ArrayList<String>();
    for (int i = 0; i < fields.size(); i++) names.add(fields.name(i));
    return names;
  }

  /// Names of the fields that have not been read yet.
  public List<String> unreadNames() {
    return names().stream().filter(name -> !known.contains(name)).toList();
  }

  /// The value as canonical JSON text, `null` if there is none.
  public byte @Nullable [] value(String name) {
    known.add(name);
    int at = fields.indexOf(name);
    if (at < 0) return null;
    byte[] value = fields.value(at);
    return value[0] == 'n' ? null : value;
  }

  /// A text, `null` if there is none.
  public @Nullable String text(String name) {
    byte[] value = value(name);
    if (value == null) return null;
    return string(name, value);
  }

  private String string(String place, byte[] value) {
    if (value[0] == '"') return Json.unquote(value);
    String text = root.convertsScalars ? Scalars.asText(value) : null;
    if (text == null) throw unreadable(place, "a string");
    return text;
  }

  public String text(String name, String otherwise) {
    String text = text(name);
    return text == null ? otherwise : text;
  }

  /// A text that must be there.
  ///
  /// @throws Problem if there is none, or an empty one
  public String neededText(String name) {
    String text = text(name);
    if (text == null || text.isBlank()) throw missing(name);
    return text;
  }

  /// A whole number, or the fallback if there is none.
  public long number(String name, long otherwise) {
    byte[] value = value(name);
    if (value == null) return otherwise;
    String digits = isNumber(value) ? Json.wholeNumber(value) : null;
    if (digits == null && root.convertsScalars) digits = Scalars.asWholeNumber(value);
    if (digits == null) throw unreadable(name, "a whole number of 64 bits");
    return Long.parseLong(digits);
  }

  /// A whole number of 32 bits, or the fallback if there is none.
  public int smallNumber(String name, int otherwise) {
    long number = number(name, otherwise);
    if (number != (int) number) throw unreadable(name, "a whole number of 32 bits");
    return (int) number;
  }

  /// A key, which may come as a text or a number, or the fallback if there is none.
  public long key(String name, long otherwise) {
    byte[] value = value(name);
    if (value == null) return otherwise;
    if (value[0] != '"') return number(name, otherwise);
    try {
      return Long.parseLong(Json.unquote(value));
    } catch (NumberFormatException e) {
      throw unreadable(name, "a key, which is a whole number");
    }
  }

  /// A key that must be there.
  ///
  /// @throws Problem if there is none
  public long neededKey(String name) {
    if (!has(name)) throw missing(name);
    return key(name, 0);
  }

  public boolean bool(String name, boolean otherwise) {
    byte[] value = value(name);
    if (value == null) return otherwise;
    if (value[0] == 't' || value[0] == 'f') return value[0] == 't';
    Boolean converted = root.convertsScalars ? Scalars.asBoolean(value) : null;
    if (converted == null) throw unreadable(name, "true or false");
    return converted;
  }

  /// Epoch milliseconds.
  public long time(String name, long otherwise) {
    String text = text(name);
    if (text == null) return otherwise;
    try {
      return IsoTime.parse(text);
    } catch (DateTimeException e) {
      throw unreadable(name, "a date and time such as 2026-01-01T09:00:00Z");
    }
  }

  /// An object whose names are the user's own, such as variables; empty if there is none.
  public JsonObject object(String name) {
    byte[] value = value(name);
    if (value == null) return JsonObject.empty();
    if (value[0] != '{') throw unreadable(name, "an object");
    // Values keep what counts once at the top: a name that comes twice.
    JsonObject object = JsonObject.parse(value);
    JsonLimits.checkNames(object);
    root.variableCount += object.size();
    Limit.VARIABLES.check(root.variableCount);
    return object;
  }

  /// An object with fields of the API; without fields if there is none.
  public JsonBody child(String name) {
    byte[] value = value(name);
    if (value != null && value[0] != '{') throw unreadable(name, "an object");
    return child(value == null ? JsonObject.empty() : JsonObject.parse(value), name + ".");
  }

  /// Objects with fields of the API.
  public List<JsonBody> children(String name) {
    var all = new ArrayList<JsonBody>();
    for (byte[] item : items(name)) {
      String place = "%s[%d]".formatted(name, all.size());
      if (item[0] != '{') throw unreadable(place, "an object");
      all.add(child(JsonObject.parse(item), place + "."));
    }
    return all;
  }

  private JsonBody child(JsonObject fields, String place) {
    var child = new JsonBody(fields, path + place, root);
    children.add(child);
    return child;
  }

  public List<String> texts(String name) {
    var texts = new ArrayList<String>();
    for (byte[] item : items(name)) texts.add(string(name + "[" + texts.size() + "]", item));
    return texts;
  }

  /// The keys in an array of strings; none if there is no array.
  public List<Long> keys(String name) {
    List<String> keys = texts(name);
    if (!keys.stream().allMatch(key -> key.matches("[0-9]{1,18}|[1-8][0-9]{18}")))
      throw unreadable(name, "keys, which are whole numbers");
    return keys.stream().map(Long::valueOf).toList();
  }

  /// The items of an array as canonical JSON text; none if there is no array.
  public List<byte[]> items(String name) {
    byte[] value = value(name);
    if (value == null) return List.of();
    if (value[0] != '[') throw unreadable(name, "an array");
    var items = new ArrayList<byte[]>();
    var reader = new JsonReader(value);
    reader.enter();
    while (reader.next()) {
      int from = reader.position();
      reader.skip();
      // The rest is only counted, for the message.
      if (++root.itemCount <= Limit.LIST_ITEMS.max())
        items.add(Arrays.copyOfRange(value, from, reader.position()));
    }
    Limit.LIST_ITEMS.check(root.itemCount);
    return Collections.unmodifiableList(items);
  }

  /// Rejects the fields that were never read, so that the client learns of a misspelled name.
  ///
  /// @throws Problem if there is any
  public void refuseRest() {
    for (int i = 0; i < fields.size(); i++) {
      if (!known.contains(fields.name(i))) {
        throw Problem.unreadable(
            "Request property [%s%s] cannot be parsed: there is no such property here"
                .formatted(path, fields.name(i)));
      }
    }
    children.forEach(JsonBody::refuseRest);
  }

  /// Returns the error for a value of the wrong type.
  ///
  /// @param expected such as `a string`
  public Problem unreadable(String name, String expected) {
    return Problem.unreadable(
        "Request property [%s%s] cannot be parsed: expected %s".formatted(path, name, expected));
  }

  /// Returns the error for a missing required field.
  public Problem missing(String name) {
    return Problem.invalid("No %s%s provided".formatted(path, name));
  }

  private static boolean isNumber(byte[] value) {
    return value[0] == '-' || (value[0] >= '0' && value[0] <= '9');
  }
}
