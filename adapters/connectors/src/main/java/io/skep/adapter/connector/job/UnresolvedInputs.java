package io.skep.adapter.connector.job;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;

/// Explains a secret reference or a function call that stays in a job's input as data. Without the
/// explanation, the user sees only the other system's 401 or 400.
final class UnresolvedInputs {
  private static final Pattern REFERENCE =
      Pattern.compile("\\{\\{\\s*+secrets\\.[\\w./-]++\\s*+}}");

  private UnresolvedInputs() {}

  /// A note about the first such field; empty if there is none.
  static String hint(Input input) {
    return hint(input.fields(), new StringBuilder());
  }

  private static String hint(JsonNode value, StringBuilder path) {
    if (value.isTextual() && REFERENCE.matcher(value.asText()).find()) {
      return ("The input '%s' contains a secret reference that was not replaced, because the model"
              + " does not name that secret in this field")
          .formatted(path);
    }
    if (value.has(FunctionPlaces.TYPE)) {
      return ("The input '%s' contains a function call that was not evaluated, because the task's"
              + " input mappings do not write it there")
          .formatted(path);
    }
    int length = path.length();
    String hint = "";
    for (int i = 0; value.isArray() && i < value.size() && hint.isEmpty(); i++)
      hint = hint(value.get(i), path);
    for (var member : value.properties()) {
      if (!hint.isEmpty()) break;
      hint = hint(member.getValue(), path.append(length == 0 ? "" : ".").append(member.getKey()));
      path.setLength(length);
    }
    return hint;
  }
}
