package io.skep.converter.source;

import java.util.ArrayList;
import java.util.List;

/// A name, a literal or a punctuation character of Java, Kotlin or Groovy source code.
///
/// @param text a single quotation mark for any string literal
/// @param line from 1
record Token(String text, int line) {
  private static final String TEXT_BLOCK = "\"\"\"";

  boolean isName() {
    return Character.isJavaIdentifierStart(text.charAt(0));
  }

  /// Skips comments and white space. Accepts any text, including code that does not compile.
  static List<Token> split(String source) {
    var tokens = new ArrayList<Token>();
    int line = 1;
    int at = 0;
    while (at < source.length()) {
      char first = source.charAt(at);
      int end;
      if (source.startsWith("//", at)) {
        end = after(source, "\n", at);
      } else if (source.startsWith("/*", at)) {
        end = after(source, "*/", at + 2);
      } else if (first == '"' || first == '\'') {
        end =
            source.startsWith(TEXT_BLOCK, at)
                ? after(source, TEXT_BLOCK, at + TEXT_BLOCK.length())
                : afterString(source, at);
        tokens.add(new Token("\"", line));
      } else {
        end = at + 1;
        if (Character.isJavaIdentifierPart(first))
          while (end < source.length() && Character.isJavaIdentifierPart(source.charAt(end))) end++;
        if (!Character.isWhitespace(first)) tokens.add(new Token(source.substring(at, end), line));
      }
      for (; at < end; at++) if (source.charAt(at) == '\n') line++;
    }
    return tokens;
  }

  private static int after(String source, String closing, int from) {
    int found = source.indexOf(closing, from);
    return found < 0 ? source.length() : found + closing.length();
  }

  /// A string that is not closed ends with its line.
  private static int afterString(String source, int start) {
    for (int at = start + 1; at < source.length(); at++) {
      char next = source.charAt(at);
      if (next == '\\') at++;
      else if (next == source.charAt(start) || next == '\n') return at + 1;
    }
    return source.length();
  }
}
