package io.skep.adapter.config.value;

/// Characters that look like a space or like nothing. Web pages, chat programs and word processors
/// put them where a plain space was typed.
public final class Blanks {
  private Blanks() {}

  static boolean isBlank(int c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c) || hasNoWidth(c);
  }

  private static boolean hasNoWidth(int c) {
    return c == 0x200b || c == 0x2060 || c == 0xfeff;
  }

  /// A value without what surrounds it by mistake: blanks, and quotes that a shell would have taken
  /// away but that `docker run --env-file` hands on.
  public static String strip(String value) {
    String text = stripBlanks(value);
    int last = text.length() - 1;
    boolean quoted =
        last > 0
            && text.charAt(0) == text.charAt(last)
            && (text.charAt(0) == '"' || text.charAt(0) == '\'');
    return quoted ? stripBlanks(text.substring(1, last)) : text;
  }

  private static String stripBlanks(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isBlank(text.charAt(start))) start++;
    while (start < end && isBlank(text.charAt(end - 1))) end--;
    return text.substring(start, end);
  }

  /// YAML with plain spaces for all others outside of quotes: it takes only those for an
  /// indentation or for the space after a colon. Positions of lines stay.
  public static String inYaml(String yaml) {
    if (yaml.chars().noneMatch(Blanks::isSpecial)) return yaml;
    var text = new StringBuilder(yaml.length());
    char quote = 0;
    boolean comment = false;
    char before = '\n';
    for (int i = 0; i < yaml.length(); i++) {
      char c = yaml.charAt(i);
      boolean startsToken = isBlank(before) || "[{,".indexOf(before) >= 0;
      if (c == '\n' || c == '\r') {
        comment = false;
      } else if (quote != 0) {
        boolean escapes = quote == '"' ? c == '\\' : yaml.startsWith("''", i);
        if (escapes && i + 1 < yaml.length()) text.append(yaml.charAt(i++));
        else if (c == quote) quote = 0;
        text.append(yaml.charAt(i));
        before = c;
        continue;
      } else if (!comment && startsToken) {
        if (c == '#') comment = true;
        else if (c == '"' || c == '\'') quote = c;
      }
      before = c;
      if (!isSpecial(c)) text.append(c);
      else if (!hasNoWidth(c)) text.append(' ');
    }
    return text.toString();
  }

  private static boolean isSpecial(int c) {
    return (c != ' ' && Character.isSpaceChar(c) && !isLineBreak(c)) || hasNoWidth(c);
  }

  private static boolean isLineBreak(int c) {
    return c == 0x2028 || c == 0x2029;
  }
}
