package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.element.model.ConnectorElement;
import io.skep.domain.json.Json;
import io.skep.domain.json.JsonArray;
import io.skep.domain.json.JsonObject;
import io.skep.domain.json.JsonSyntaxException;
import io.skep.domain.json.SortedJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Compares forms and webhooks. They turn what users and senders provide into variables, and the
/// history has only those variables, so no run shows the effect of a change.
final class Settings {
  /// The members of a form component that affect only its look.
  private static final Set<String> LOOK =
      Set.of(
          "id",
          "label",
          "dateLabel",
          "timeLabel",
          "description",
          "placeholder",
          "layout",
          "appearance",
          "showOutline",
          "verticalAlignment");

  private static final Pattern CREDENTIAL = Pattern.compile("(?i)secret|password|apiKey$|token$");
  private static final int MAX_DEPTH = 32;

  /// @param name such as `form field 'iban'`
  record Changed(String name, String detail) {}

  private Settings() {}

  /// The fields that were added or removed, or that give or accept other values.
  static List<Changed> ofForms(byte[] before, byte[] after) {
    Map<String, Map<String, String>> old = fieldsOf(before);
    Map<String, Map<String, String>> now = fieldsOf(after);
    var changed = new ArrayList<Changed>();
    for (String key : union(old, now)) {
      Map<String, String> one = old.get(key);
      Map<String, String> other = now.get(key);
      if (Objects.equals(one, other)) continue;
      var details = new ArrayList<String>();
      if (one == null || other == null) details.add(one == null ? "added" : "removed");
      else
        for (String name : union(one, other))
          if (!Objects.equals(one.get(name), other.get(name)))
            details.add(name + ": " + both(one.get(name), other.get(name)));
      changed.add(new Changed("form field '%s'".formatted(key), String.join("; ", details)));
    }
    return changed;
  }

  /// @param before the properties of an inbound connector; empty if the element has none
  static List<Changed> ofConnectors(Map<String, String> before, Map<String, String> after) {
    var changed = new ArrayList<Changed>();
    for (String name : union(before, after)) {
      String old = before.getOrDefault(name, "").strip();
      String now = after.getOrDefault(name, "").strip();
      // Names with a colon belong to modeling tools.
      if (old.equals(now) || name.contains(":") || name.equals(ModelRules.PROPERTY)) continue;
      changed.add(
          new Changed(
              name.equals(ConnectorElement.CONTEXT)
                  ? "webhook path"
                  : "webhook property '%s'".formatted(name),
              CREDENTIAL.matcher(name).find() ? "another value" : both(quoted(old), quoted(now))));
    }
    return changed;
  }

  private static @Nullable String quoted(String text) {
    return text.isEmpty() ? null : Outputs.quoted(text);
  }

  private static String both(@Nullable String before, @Nullable String after) {
    return shown(after) + " instead of " + shown(before);
  }

  private static String shown(@Nullable String value) {
    return value == null
        ? "no value"
        : Comparison.abbreviated(value, ValueDifferences.MAX_VALUE_CHARS);
  }

  private static Set<String> union(Map<String, ?> one, Map<String, ?> other) {
    var names = new TreeSet<>(one.keySet());
    names.addAll(other.keySet());
    return names;
  }

  /// The members of each field as JSON, by the path of its variable.
  private static Map<String, Map<String, String>> fieldsOf(byte[] schema) {
    var fields = new LinkedHashMap<String, Map<String, String>>();
    try {
      addFields(new Members(SortedJson.of(JsonObject.parse(schema))), "", Map.of(), 0, fields);
    } catch (JsonSyntaxException _) {
      // A deployment does not check an embedded form, and users cannot open a malformed one.
    }
    return fields;
  }

  /// @param inherited the members of the groups around it, such as their conditions
  private static void addFields(
      Members container,
      String prefix,
      Map<String, String> inherited,
      int depth,
      Map<String, Map<String, String>> fields) {
    for (byte[] json : container.list("components", item -> item)) {
      if (json[0] != '{') continue;
      Members component = Members.of(json);
      boolean isGroup = component.has("components") && depth < MAX_DEPTH;
      var members = new TreeMap<>(inherited);
      for (String name : component.names()) {
        String value = new String(withoutLabels(name, component.value(name)), UTF_8);
        if (LOOK.contains(name) || Set.of("{}", "false", "\"\"").contains(value)) continue;
        if (!isGroup) members.put(name, value);
        else if (name.equals("conditional") || name.equals("isRepeating"))
          members.merge("group's " + name, value, (outer, own) -> outer + " and " + own);
      }
      String key = textOf(component, isGroup ? "path" : "key");
      if (isGroup)
        addFields(
            component, key.isEmpty() ? prefix : prefix + key + ".", members, depth + 1, fields);
      else if (!key.isEmpty()) {
        // Several fields can set one variable.
        Map<String, String> all = fields.computeIfAbsent(prefix + key, _ -> new TreeMap<>());
        members.remove("key");
        members.forEach((name, value) -> all.merge(name, value, (a, b) -> a + " and " + b));
      }
    }
  }

  private static String textOf(Members component, String name) {
    return component.has(name) && component.value(name)[0] == '"'
        ? Json.unquote(component.value(name))
        : "";
  }

  /// Reduces the options of a field to their values.
  private static byte[] withoutLabels(String name, byte[] json) {
    if (!name.equals("values") || json[0] != '[') return json;
    var values = new TreeSet<String>();
    for (byte[] option : JsonArray.items(json)) {
      boolean hasValue = option[0] == '{' && Members.of(option).has("value");
      values.add(new String(hasValue ? Members.of(option).value("value") : option, UTF_8));
    }
    return ("[" + String.join(",", values) + "]").getBytes(UTF_8);
  }
}
