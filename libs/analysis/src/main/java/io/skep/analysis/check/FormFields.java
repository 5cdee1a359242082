package io.skep.analysis.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The variables that a form sets, and the names that it shows.
///
/// @param mentioned the words in its expressions and templates
record FormFields(List<Field> fields, Set<String> mentioned) {
  private static final int MAX_DEPTH = 20;
  private static final Pattern WORD = Pattern.compile("[\\p{L}_][\\p{L}\\d_]*+");
  private static final Pattern EXPRESSION =
      Pattern.compile("\"=(?:[^\"\\\\]++|\\\\.)*+\"|\\{\\{[^{}]*+}}");

  /// @param path the variable and the properties that it sets
  /// @param type such as `checkbox`
  /// @param options the values of a list that the form contains
  record Field(
      String id, List<String> path, String type, List<String> options, boolean isEditable) {
    String key() {
      return String.join(".", path);
    }
  }

  /// Returns `null` if the content is not a form whose fields are all known.
  static @Nullable FormFields of(byte[] content) {
    try {
      JsonObject form = JsonObject.parse(content);
      var result = new FormFields(new ArrayList<>(), new HashSet<>());
      if (!result.addComponents(form, List.of(), 0)) return null;
      for (Matcher text = EXPRESSION.matcher(new String(form.text(), UTF_8)); text.find(); )
        WORD.matcher(text.group().replace("\\n", " "))
            .results()
            .forEach(word -> result.mentioned.add(word.group()));
      return result;
    } catch (JsonSyntaxException _) {
      return null;
    }
  }

  private boolean addComponents(JsonObject parent, List<String> prefix, int depth) {
    if (depth > MAX_DEPTH) return false;
    for (JsonObject component : objects(parent, "components")) {
      String type = text(component, "type");
      boolean isGroup = type.equals("group");
      String key = text(component, isGroup || type.equals("dynamiclist") ? "path" : "key");
      List<String> path =
          key.isEmpty()
              ? prefix
              : Stream.concat(prefix.stream(), Stream.of(key.split("\\.", -1))).toList();
      mentioned.add(text(component, "valuesKey"));
      if (isGroup) {
        if (!addComponents(component, path, depth + 1)) return false;
      } else if (!key.isEmpty() && !type.equals("button")) {
        List<String> options =
            objects(component, "values").stream().map(option -> text(option, "value")).toList();
        boolean isEditable = !isSet(component, "disabled") && !isSet(component, "readonly");
        fields.add(new Field(text(component, "id"), path, type, options, isEditable));
      }
    }
    return true;
  }

  private static boolean isSet(JsonObject object, String name) {
    int at = object.indexOf(name);
    return at >= 0 && object.value(at)[0] == 't';
  }

  /// Empty unless the member is a string.
  private static String text(JsonObject object, String name) {
    int at = object.indexOf(name);
    return at >= 0 && object.value(at)[0] == '"' ? Json.unquote(object.value(at)) : "";
  }

  private static List<JsonObject> objects(JsonObject object, String name) {
    int at = object.indexOf(name);
    if (at < 0 || object.value(at)[0] != '[') return List.of();
    return JsonArray.items(object.value(at)).stream()
        .filter(item -> item[0] == '{')
        .map(JsonObject::ofCanonical)
        .toList();
  }
}
