package io.skep.analysis.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.analysis.form.FormComponent;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.element.model.ConnectorElement;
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
      for (FormComponent each : FormComponent.allOf(SortedJson.of(JsonObject.parse(schema)))) {
        if (each.isContainer() || each.key().isEmpty()) continue;
        // Several fields can set one variable.
        Map<String, String> all = fields.computeIfAbsent(each.fullKey(), _ -> new TreeMap<>());
        for (FormComponent group : each.containers())
          for (String name : List.of("conditional", "isRepeating"))
            addMember(group, name, "group's " + name, all);
        for (String name : new Members(each.json()).names())
          if (!name.equals("key") && !LOOK.contains(name)) addMember(each, name, name, all);
      }
    } catch (JsonSyntaxException _) {
      // A deployment does not check an embedded form, and users cannot open a malformed one.
    }
    return fields;
  }

  private static void addMember(
      FormComponent component, String name, String shownName, Map<String, String> all) {
    var members = new Members(component.json());
    if (!members.has(name)) return;
    String value = new String(withoutLabels(name, members.value(name)), UTF_8);
    if (!Set.of("{}", "false", "\"\"").contains(value))
      all.merge(shownName, value, (a, b) -> a + " and " + b);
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
