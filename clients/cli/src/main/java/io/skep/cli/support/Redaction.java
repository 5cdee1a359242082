package io.skep.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.skep.api.Json;
import io.skep.api.model.ConfiguredValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Removes what could be a secret or a variable from the pages of a support bundle. The methods for
/// JSON throw an [IllegalArgumentException] for other text.
final class Redaction {
  static final String REMOVED = "(removed)";

  /// An exception's message may come from any library, or from an exporter.
  private static final Pattern EXCEPTION_MESSAGE =
      Pattern.compile("(?s)(\\b[a-z][\\w.]*\\.[A-Z][\\w$]*|\\b\\w+(?:Exception|Error)): .*");

  /// Messages quote their values. The first alternative is an ID from a model or the configuration.
  private static final Pattern VALUE_START =
      Pattern.compile(
          "(?i)\\b(?:process|element|tenant|type|decision|exporter) '[\\w.:<>-]+'|(?<value>(?<!\\w)['\"]|\\{)");

  private static final Pattern URL =
      Pattern.compile("(\\b[a-z][a-z0-9+]*://)(?:\\S*@)?([\\w.:\\[\\]-]*)(\\S*)");

  /// A number, duration, size, switch or constant.
  private static final Pattern HARMLESS_VALUE =
      Pattern.compile("|\\*+|true|false|-?\\d{1,12}(\\.\\d+)? ?[a-zA-Z]{0,3}|P[\\dTDHMS.]+");

  private static final Pattern HARMLESS_KEY =
      Pattern.compile(
          "(?i).*\\.(host|advertisedHost|directory|clusterName|initialContactPoints|zone|mode|method|algorithm|store|scheme|skipCommands)");

  private Redaction() {}

  /// Removes quoted values, JSON objects, the messages of exceptions, and all of a URL but its
  /// host.
  static String message(String text) {
    String shortened =
        EXCEPTION_MESSAGE.matcher(withoutValues(text)).replaceFirst("$1: " + REMOVED);
    return URL.matcher(shortened)
        .replaceAll(url -> url.group(3).isEmpty() ? "$1$2" : "$1$2/" + REMOVED);
  }

  /// A value may contain quotes itself, so everything from the first to the last one goes.
  private static String withoutValues(String text) {
    Matcher start = VALUE_START.matcher(text);
    while (start.find()) {
      if (start.group("value") == null) continue;
      int last =
          Math.max(text.lastIndexOf('}'), Math.max(text.lastIndexOf('\''), text.lastIndexOf('"')));
      String before = text.substring(0, start.start());
      // The value may be an exception's message in turn, or be followed by one.
      boolean keepsRest =
          last > start.start() && !EXCEPTION_MESSAGE.matcher(text.substring(0, last)).find();
      return before + REMOVED + (keepsRest ? text.substring(last + 1) : "");
    }
    return text;
  }

  static String lines(String text) {
    return text.lines().map(line -> message(line) + "\n").collect(Collectors.joining());
  }

  /// Treats each text in a JSON document as a message.
  static String json(String text) {
    return redact(parse(text)).toPrettyString();
  }

  private static JsonNode redact(JsonNode node) {
    if (node.isTextual()) return TextNode.valueOf(message(node.asText()));
    if (node instanceof ObjectNode object)
      object.properties().forEach(field -> field.setValue(redact(field.getValue())));
    if (node instanceof ArrayNode array)
      for (int i = 0; i < array.size(); i++) array.set(i, redact(array.get(i)));
    return node;
  }

  /// Keeps only the defaults, and the values that cannot be secrets. The server masks a value by
  /// the name of its key, which misses a password in a URL, a header or an exporter's arguments.
  static String configuration(String text) {
    ObjectNode kept = Json.object();
    for (JsonNode properties : parse(text))
      for (var property : properties.properties())
        kept.set(property.getKey(), setting(property.getKey(), property.getValue()));
    return kept.toPrettyString();
  }

  private static JsonNode setting(String key, JsonNode property) {
    var setting = new ConfiguredValue(property);
    boolean isHarmless =
        setting.source().equals("default")
            || HARMLESS_VALUE.matcher(setting.value()).matches()
            || (HARMLESS_KEY.matcher(key).matches() && !setting.value().matches("(?s).*[@=?].*"));
    return Json.object()
        .put("value", isHarmless ? setting.value() : REMOVED)
        .put("source", setting.source());
  }

  private static JsonNode parse(String text) {
    try {
      return Json.MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("the response is not JSON", e);
    }
  }
}
