package io.skep.adapter.connector.job;

import java.util.ArrayList;
import java.util.List;

/// Splits FEEL into strings, names and single signs, without comments and blanks. Takes any text.
final class FeelTokens {
  enum Kind {
    STRING,
    NAME,
    SIGN
  }

  /// @param text of a string its content
  record Token(Kind kind, String text) {
    boolean is(String sign) {
      return kind == Kind.SIGN && text.equals(sign);
    }

    /// 1 for a bracket that opens, -1 for one that closes, else 0.
    int nesting() {
      if (kind != Kind.SIGN) return 0;
      return "([{".contains(text) ? 1 : ")]}".contains(text) ? -1 : 0;
    }
  }

  private final String feel;
  private final List<Token> tokens = new ArrayList<>();
  private int at;

  private FeelTokens(String feel) {
    this.feel = feel;
  }

  static List<Token> of(String feel) {
    var reader = new FeelTokens(feel);
    while (reader.at < feel.length()) reader.next();
    return reader.tokens;
  }

  private void next() {
    char first = feel.charAt(at);
    if (Character.isWhitespace(first)) {
      at++;
    } else if (feel.startsWith("//", at)) {
      upTo("\n", 2);
    } else if (feel.startsWith("/*", at)) {
      upTo("*/", 2);
    } else if (first == '`') {
      tokens.add(new Token(Kind.NAME, upTo("`", 1)));
    } else if (first == '"') {
      string();
    } else if (Character.isJavaIdentifierPart(first)) {
      int start = at;
      while (at < feel.length() && Character.isJavaIdentifierPart(feel.charAt(at))) at++;
      tokens.add(new Token(Kind.NAME, feel.substring(start, at)));
    } else {
      tokens.add(new Token(Kind.SIGN, String.valueOf(feel.charAt(at++))));
    }
  }

  private String upTo(String end, int opening) {
    int start = at + opening;
    int found = feel.indexOf(end, start);
    at = found < 0 ? feel.length() : found + end.length();
    return feel.substring(start, found < 0 ? feel.length() : found);
  }

  private void string() {
    var content = new StringBuilder();
    for (at++; at < feel.length() && feel.charAt(at) != '"'; at++) {
      char c = feel.charAt(at);
      if (c == '\\' && at + 1 < feel.length()) {
        c = feel.charAt(++at);
        int control = "nrt".indexOf(c);
        if (control >= 0) c = "\n\r\t".charAt(control);
      }
      content.append(c);
    }
    at++;
    tokens.add(new Token(Kind.STRING, content.toString()));
  }
}
