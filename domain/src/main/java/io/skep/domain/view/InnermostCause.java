package io.skep.domain.view;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the line of an error message that names its root cause. Each language prints a chain of
/// errors in its own way.
final class InnermostCause {
  /// Java, Node.js and .NET put the root cause last. Java indents only the causes of suppressed
  /// exceptions, which are not part of the chain.
  private static final Pattern CAUSE_LINE =
      Pattern.compile(
          "(?:[Cc]aused by:|\\s*+\\[cause]:|\\s++cause:(?= \\w*Error\\b)|\\s*+--->)\\s*+(?=\\S)");

  /// An exception's default message is the class and message of its cause.
  private static final Pattern WRAPPER =
      Pattern.compile(
          "(?:: |; nested exception is | ---> )"
              + "(?=(?:\\w++\\.){1,20}+[A-Z][\\w$]*(?:Exception|Error)(?::|$))");

  private static final Pattern TRACEBACK =
      Pattern.compile("Traceback \\(most recent call last\\):\\s*+$");

  private static final Pattern FRAME = Pattern.compile("\\s++(?:at |\\.\\.\\. )");

  private InnermostCause() {}

  /// Returns one line, or two if the first only introduces the rest by ending with a colon. Returns
  /// one empty line for a blank message.
  static List<String> linesOf(String message) {
    List<String> lines = message.strip().lines().filter(line -> !line.isBlank()).toList();
    if (lines.isEmpty()) return List.of("");
    String raised = firstRaised(lines);
    if (raised != null) return List.of(raised);
    for (String line : lines.reversed()) {
      Matcher cause = CAUSE_LINE.matcher(line);
      if (cause.lookingAt()) return List.of(unwrapped(line.substring(cause.end())));
    }
    String first = unwrapped(lines.getFirst());
    if (first.endsWith(":"))
      for (String line : lines.subList(1, lines.size()).reversed())
        if (!FRAME.matcher(line).lookingAt()) return List.of(first, line.strip());
    return List.of(first);
  }

  /// Python prints the root cause first, as the line after its indented frames.
  private static @Nullable String firstRaised(List<String> lines) {
    boolean isInTraceback = false;
    for (String line : lines) {
      if (isInTraceback && !Character.isWhitespace(line.charAt(0))) return line.strip();
      isInTraceback |= TRACEBACK.matcher(line).find();
    }
    return null;
  }

  private static String unwrapped(String line) {
    String text = line.strip();
    int from = 0;
    for (Matcher wrapper = WRAPPER.matcher(text); wrapper.find(); ) from = wrapper.end();
    return text.substring(from);
  }
}
