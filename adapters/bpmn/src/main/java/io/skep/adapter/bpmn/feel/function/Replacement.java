package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.function.TextSearch.Matches;

/// What comes in the place of a match, in the syntax of
/// [java.util.regex.Matcher#appendReplacement]: `$1` and `${name}` are groups, `\` takes the next
/// character as it is.
record Replacement(String text) {

  /// @throws IllegalArgumentException if a name is unknown, or something is missing
  /// @throws IndexOutOfBoundsException if there is no such group
  void appendTo(StringBuilder out, Matches match) {
    for (int at = 0; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '\\') {
        if (++at == text.length())
          throw new IllegalArgumentException("character to be escaped is missing");
        out.append(text.charAt(at));
      } else if (c == '$') {
        at = appendGroup(at + 1, out, match);
      } else {
        out.append(c);
      }
    }
  }

  /// @return the place of the last character of the reference
  private int appendGroup(int at, StringBuilder out, Matches match) {
    if (at < text.length() && text.charAt(at) == '{') {
      int end = text.indexOf('}', at);
      if (end < 0) throw new IllegalArgumentException("named group is missing trailing '}'");
      append(match.group(text.substring(at + 1, end)), out);
      return end;
    }
    if (at == text.length() || !isDigit(text.charAt(at)))
      throw new IllegalArgumentException("Illegal group reference");
    int group = text.charAt(at) - '0';
    if (group > match.groupCount()) throw new IndexOutOfBoundsException("No group " + group);
    // Further digits belong to it as long as there is such a group.
    while (at + 1 < text.length() && isDigit(text.charAt(at + 1))) {
      int longer = group * 10 + text.charAt(at + 1) - '0';
      if (longer > match.groupCount()) break;
      group = longer;
      at++;
    }
    append(match.group(group), out);
    return at;
  }

  /// @param group `null` if it has no part in the match
  private static void append(String group, StringBuilder out) {
    if (group != null) out.append(group);
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }
}
