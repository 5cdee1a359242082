package io.skep.bootstrap.permission;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A line of `writes.txt`, which describes the format.
///
/// @param refusal a part of the response if the call refuses the mask; empty if it skips the mask
public record Write(Target target, String call, String body, String refusal) {
  private static final Pattern WORD = Pattern.compile("[A-Za-z]+");

  /// Where a call stores its variables.
  public enum Target {
    /// An instance that has [Things#AMOUNT] in the variable `amount`.
    EXISTING_INSTANCE,
    /// A draft that has [Things#AMOUNT] in the variable `amount`.
    DRAFT,
    NEW_INSTANCE,
    NOWHERE
  }

  public static List<Write> all() {
    var writes = new ArrayList<Write>();
    Target target = null;
    for (String line : Things.file("writes.txt").lines().toList()) {
      if (line.isBlank() || line.startsWith("#")) continue;
      if (line.startsWith("[")) {
        target = Target.valueOf(line.substring(1, line.length() - 1));
        continue;
      }
      String[] cells = (line + "|").split("\\|", -1);
      writes.add(new Write(target, cells[0].strip(), cells[1].strip(), cells[2].strip()));
    }
    return writes;
  }

  /// Puts variables into the body of a write. The variable `ready` starts the process `quick`.
  ///
  /// @param amount JSON for the masked variable `amount`; `null` to omit it
  /// @param note the value of the variable `note`, which is not masked
  public static String withVariables(String body, String amount, String note) {
    String others = "\"note\":\"%s\",\"ready\":true".formatted(note);
    String listed = "{\"name\":\"note\",\"value\":\"\\\"%s\\\"\"}".formatted(note);
    String typed = "\"note\":{\"value\":\"%s\"}".formatted(note);
    String members = "";
    String all = others;
    if (amount != null) {
      all = "\"amount\":%s,%s".formatted(amount, others);
      listed += ",{\"name\":\"amount\",\"value\":\"%s\"}".formatted(amount.replace("\"", "\\\""));
      typed += ",\"amount\":{\"value\":%s}".formatted(amount);
      members = "{\"path\":[\"amount\",\"owner\"],\"value\":%s}".formatted(amount);
    }
    return body.replace("$variables", "{" + all + "}")
        .replace("$others", "{" + others + "}")
        .replace("$typed", "{" + typed + "}")
        .replace("$list", "[" + listed + "]")
        .replace("$members", "[" + members + "]");
  }

  /// The route and the path of the property that has the masked variable, as in [VariableInputs].
  String input() {
    String open = body.replaceFirst("\\$(variables|list|typed|members).*", "");
    // Objects that end before the variables are not on their path.
    while (open.contains("}")) open = open.replaceAll("\\{[^{}]*}", "");
    return Row.routeOf(call)
        + " "
        + Stream.of(open.split("\\{", -1))
            .flatMap(
                level ->
                    WORD
                        .matcher(level)
                        .results()
                        .map(MatchResult::group)
                        .reduce((_, last) -> last)
                        .stream())
            .collect(joining("."));
  }

  @Override
  public String toString() {
    return input().strip() + " into " + target;
  }
}
