package io.skep.domain.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.JsonObject;
import io.skep.domain.view.field.Condition;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Evaluates [Condition.Member] in memory, and so defines how values inside JSON are compared.
public final class JsonMembers {

  /// The numbers that are put in order, in the syntax of both Java and PostgreSQL. Databases cannot
  /// calculate with all that JSON can write.
  public static final String NUMBER = "^-?[0-9]{1,100}([.][0-9]{1,100})?([eE][-+]?[0-9]{1,3})?$";

  private static final Pattern IS_NUMBER = Pattern.compile(NUMBER);

  private JsonMembers() {}

  /// Whether a JSON text is a [#NUMBER].
  public static boolean isNumber(String json) {
    return IS_NUMBER.matcher(json).matches();
  }

  /// Whether a JSON text is a text.
  public static boolean isText(String json) {
    return json.length() > 1 && json.startsWith("\"");
  }

  /// What stands between the quotes of a text, with its escapes.
  public static String content(String json) {
    return json.substring(1, json.length() - 1);
  }

  /// Whether a path can have this name.
  public static boolean isName(String name) {
    return !name.isEmpty() && name.chars().noneMatch(c -> c < ' ' || c == '"' || c == '\\');
  }

  public static boolean holds(Condition.Member member, @Nullable String json) {
    String value = json == null ? null : at(json, member.path());
    if (value == null) return false;
    Condition.Compare compare = member.compare();
    if (!compare.operator().isOfOrder())
      return ConditionCheck.compare(value, compare.operator(), compare.values());
    String bound = (String) compare.values().getFirst();
    if (isText(bound))
      return isText(value)
          && ConditionCheck.compare(content(value), compare.operator(), List.of(content(bound)));
    if (!isNumber(bound) || !isNumber(value)) return false;
    long sign = new BigDecimal(value).compareTo(new BigDecimal(bound));
    return ConditionCheck.compare(sign, compare.operator(), List.of(0L));
  }

  /// The member at a path through objects, as JSON; `null` if there is none.
  public static @Nullable String at(String json, List<String> path) {
    String value = json;
    for (String name : path) {
      if (!value.startsWith("{")) return null;
      JsonObject object = JsonObject.ofCanonical(value.getBytes(UTF_8));
      int index = object.indexOf(name);
      if (index < 0) return null;
      value = new String(object.value(index), UTF_8);
    }
    return value;
  }
}
