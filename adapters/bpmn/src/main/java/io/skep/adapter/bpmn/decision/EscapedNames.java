package io.skep.adapter.bpmn.decision;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Marks the names that a model declares where its expressions use them, if FEEL could not tell
/// them from several words or a subtraction: `Monthly Salary * 12` becomes `` `Monthly Salary` * 12
/// ``.
final class EscapedNames {
  /// Longest first, by first character.
  private final Map<Character, List<String>> names = new HashMap<>();

  /// @param declared all names of the model
  EscapedNames(Collection<String> declared) {
    declared.stream()
        .filter(EscapedNames::needsEscape)
        .distinct()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .forEach(name -> names.computeIfAbsent(name.charAt(0), _ -> new ArrayList<>()).add(name));
  }

  private static boolean needsEscape(String name) {
    return !name.isEmpty()
        && isStart(name.charAt(0))
        && !Character.isWhitespace(name.charAt(name.length() - 1))
        && name.indexOf('`') < 0
        && name.chars().anyMatch(c -> c == ' ' || c == '-');
  }

  /// Leaves strings, comments and names that are marked already as they are.
  String escape(String expression) {
    if (names.isEmpty()) return expression;
    var escaped = new StringBuilder();
    for (int at = 0; at < expression.length(); ) {
      int end = endOfQuoted(expression, at);
      if (end == at && isStart(expression.charAt(at))) {
        String name = nameAt(expression, at);
        if (name != null) {
          escaped.append('`').append(name).append('`');
          at += name.length();
          continue;
        }
        end = endOfWord(expression, at);
      }
      end = Math.max(end, at + 1);
      escaped.append(expression, at, end);
      at = end;
    }
    return escaped.toString();
  }

  private @Nullable String nameAt(String expression, int at) {
    for (String name : names.getOrDefault(expression.charAt(at), List.of())) {
      int end = at + name.length();
      if (expression.startsWith(name, at)
          && (end == expression.length() || !isPart(expression.charAt(end)))) return name;
    }
    return null;
  }

  /// Where a string, comment or marked name ends that begins here; else where it is.
  private static int endOfQuoted(String text, int at) {
    return switch (text.charAt(at)) {
      case '"' -> {
        int end = at + 1;
        while (end < text.length() && text.charAt(end) != '"')
          end += text.charAt(end) == '\\' ? 2 : 1;
        yield Math.min(end + 1, text.length());
      }
      case '`' -> endOf("`", text, at + 1);
      case '/' -> endOfComment(text, at);
      default -> at;
    };
  }

  private static int endOfComment(String text, int at) {
    if (text.startsWith("//", at)) return endOf("\n", text, at + 2);
    return text.startsWith("/*", at) ? endOf("*/", text, at + 2) : at;
  }

  private static int endOf(String closing, String text, int from) {
    int found = text.indexOf(closing, from);
    return found < 0 ? text.length() : found + closing.length();
  }

  private static int endOfWord(String text, int at) {
    int end = at;
    while (end < text.length() && isPart(text.charAt(end))) end++;
    return end;
  }

  private static boolean isStart(char c) {
    return Character.isLetter(c) || c == '_';
  }

  private static boolean isPart(char c) {
    return Character.isLetterOrDigit(c) || c == '_';
  }
}
