package io.skep.bootstrap.replay.recorder;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A line of a scenario, with the lines that are indented below it.
record Line(String text, List<Line> children) {
  /// Reads the outermost lines, without empty ones and comments.
  static List<Line> parse(String text) {
    var roots = new ArrayList<Line>();
    for (String line : text.lines().toList()) {
      if (line.isBlank() || line.strip().startsWith("//")) continue;
      List<Line> siblings = roots;
      for (int depth = line.length() - line.stripLeading().length(); depth > 0; depth -= 2)
        siblings = siblings.getLast().children;
      siblings.add(new Line(line.strip(), new ArrayList<>()));
    }
    return roots;
  }

  /// Splits a text at the separators that are outside of brackets and quotes.
  static List<String> split(String text, char separator) {
    var parts = new ArrayList<String>();
    int depth = 0;
    int start = 0;
    char quote = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote != 0) quote = c == quote ? 0 : quote;
      else if ("\"'`".indexOf(c) >= 0) quote = c;
      else if ("([{".indexOf(c) >= 0) depth++;
      else if (")]}".indexOf(c) >= 0) depth--;
      else if (c == separator && depth == 0) {
        parts.add(text.substring(start, i).strip());
        start = i + 1;
      }
    }
    parts.add(text.substring(start).strip());
    parts.removeIf(String::isEmpty);
    return parts;
  }

  /// A text without its first and last character.
  static String inner(String text) {
    return text.substring(1, text.length() - 1);
  }

  List<String> words() {
    return split(text, ' ');
  }

  String body() {
    return children.stream().map(Line::text).collect(Collectors.joining("\n"));
  }

  Line replace(String name, String value) {
    return new Line(
        text.replace(name, value),
        children.stream().map(child -> child.replace(name, value)).toList());
  }
}
