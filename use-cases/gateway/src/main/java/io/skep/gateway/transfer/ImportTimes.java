package io.skep.gateway.transfer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.skep.domain.json.JsonObject;
import java.util.Set;
import java.util.regex.Pattern;

/// Rewrites the times of an imported instance from Camunda 7's notation, such as
/// `2026-12-27T09:31:25.381+0000`, to the one that the engine reads.
final class ImportTimes {
  private static final Set<String> TIMES =
      Set.of(
          "readAt",
          "startedAt",
          "createdAt",
          "dueAt",
          "regularAt",
          "retryAt",
          "deadline",
          "dueDate",
          "followUpDate");

  /// Properties with the user's own data, which must not change.
  private static final Set<String> DATA = Set.of("variables", "draft", "headers", "notes");

  private static final Pattern WITHOUT_COLON =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\dT[\\d:.]{5,18}[+-]\\d\\d)\\d\\d");

  private ImportTimes() {}

  /// Returns the same object if it has no such time.
  static JsonObject withColons(JsonObject instance) {
    // One character for each byte. The text is canonical, so it has no blanks between tokens.
    String json = new String(instance.text(), ISO_8859_1);
    var out = new StringBuilder();
    int copied = 0;
    int depth = 0;
    int dataDepth = Integer.MAX_VALUE;
    String name = "";
    for (int at = 0; at < json.length(); at++) {
      char next = json.charAt(at);
      if (next == '{' || next == '[') depth++;
      if (next == '}' || next == ']') depth--;
      if (next == ',' && depth <= dataDepth) dataDepth = Integer.MAX_VALUE;
      if (next != '"') continue;
      int start = at + 1;
      at = endOfText(json, start);
      if (dataDepth != Integer.MAX_VALUE) continue;
      if (json.charAt(at + 1) == ':') {
        name = json.substring(start, at);
        if (DATA.contains(name)) dataDepth = depth;
      } else if (TIMES.contains(name)) {
        var time = WITHOUT_COLON.matcher(json).region(start, at);
        if (!time.matches()) continue;
        out.append(json, copied, time.end(1)).append(':');
        copied = time.end(1);
      }
    }
    if (copied == 0) return instance;
    return JsonObject.parse(
        out.append(json, copied, json.length()).toString().getBytes(ISO_8859_1));
  }

  /// The index of the closing quote.
  private static int endOfText(String json, int start) {
    int at = start;
    while (json.charAt(at) != '"') at += json.charAt(at) == '\\' ? 2 : 1;
    return at;
  }
}
