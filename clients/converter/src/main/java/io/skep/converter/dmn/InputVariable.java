package io.skep.converter.dmn;

import io.skep.converter.juel.Feel;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The name by which the entries of a column refer to its value in Camunda 7. DMN has only `?`.
///
/// The two are not always interchangeable. An entry with `?` must be true, while an entry with a
/// name also matches if it equals the input or contains it. `?` also changes its meaning after
/// `in`, and an entry can declare a variable of the same name.
///
/// @param isBoolean whether the column has that type, so that an entry which is false matches the
///   input false
record InputVariable(String name, boolean isBoolean) {
  static final String DEFAULT_NAME = "cellInput";
  static final Feel INPUT = Feel.any("?");

  private static final Pattern NEGATION = Pattern.compile("not *\\((.*)\\)", Pattern.DOTALL);

  /// A filter counts too: it declares `item` and the members of each item.
  private static final Pattern DECLARES_OR_BRANCHES =
      Pattern.compile("[{:]|\\b(in|function|if|instance)\\b|[\\p{L}\\p{N}_`)\\]]\\s*+\\[");

  private static final Pattern CONDITION =
      Pattern.compile(
          "[^<>=!,][^,]*?([<>=]|\\bbetween\\b)[^,]*+|(starts with|ends with|contains|list contains|matches) *\\(\\)");

  /// Rewrites a FEEL entry so that it needs no variable of this name.
  String bindIn(String test) {
    if (!FeelNames.mentions(test, name)) return test;
    Matcher negation = NEGATION.matcher(test);
    if (negation.matches() && outline(test).matches("not *\\(\\)"))
      return "not(" + bindIn(negation.group(1).strip()) + ")";
    if (isPlainCondition(test)) return FeelNames.replace(test, Map.of(name, INPUT));
    // A ? that is only within the list would not make the entry a condition on the input.
    return "? = ? and (some %1$s in [?] satisfies %1$s in (%2$s))".formatted(Feel.name(name), test);
  }

  private boolean isPlainCondition(String test) {
    return !isBoolean
        && !DECLARES_OR_BRANCHES.matcher(withoutStrings(test)).find()
        && CONDITION.matcher(outline(test)).matches();
  }

  /// The text without what is inside of its strings and brackets.
  private static String outline(String test) {
    var outline = new StringBuilder();
    int depth = 0;
    String text = withoutStrings(test);
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next == ')' || next == ']') depth--;
      if (depth == 0) outline.append(Character.isWhitespace(next) ? ' ' : next);
      if (next == '(' || next == '[') depth++;
    }
    return outline.toString();
  }

  private static String withoutStrings(String test) {
    return FeelNames.STRING.matcher(test).replaceAll("\"\"");
  }
}
