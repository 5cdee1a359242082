package io.skep.domain.limit;

/// Counts the elements, attributes, rules and expression terms of an XML file without parsing it,
/// for limits and heap estimates. Zero bytes are skipped, so UTF-16 and UTF-32 count like UTF-8,
/// except that a letter beyond Latin-1 may be mistaken for markup.
final class XmlCounts {
  private final byte[] text;
  private int at;

  /// Includes comments, CDATA sections and processing instructions, because each is also a node.
  int elements;

  int attributes;
  int rules;

  /// The terms of expressions: in DMN's `text` elements, and in any value that begins with `=`.
  int terms;

  private boolean isInText;

  XmlCounts(byte[] text) {
    this.text = text;
    while (at < text.length) {
      int start = at;
      skipBehind("<");
      if (isExpression(start)) terms += terms(text, start, at);
      if (at < text.length) markup();
    }
  }

  private void markup() {
    if (skips("/")) {
      isInText = false;
      skipBehind(">");
      return;
    }
    elements++;
    if (skips("!--")) skipBehind("-->");
    else if (skips("![CDATA[")) value("]]>", isInText);
    else if (skips("?")) skipBehind("?>");
    else tag();
  }

  private void tag() {
    boolean isRule = false;
    int c = ':';
    for (; c > ' ' && c != '>' && c != '/'; c = next()) {
      isRule = c == ':' && skips("rule");
      isInText = c == ':' && !isRule && skips("text");
    }
    if (isRule) rules++;
    for (; c >= 0 && c != '>'; c = next()) {
      if (c != '"' && c != '\'') continue;
      attributes++;
      value(c == '"' ? "\"" : "'", false);
    }
  }

  private void value(String end, boolean isKnownExpression) {
    int start = at;
    skipBehind(end);
    if (isKnownExpression || beginsWithEquals(start)) terms += terms(text, start, at);
  }

  private boolean isExpression(int start) {
    return isInText || beginsWithEquals(start);
  }

  private boolean beginsWithEquals(int start) {
    int first = start;
    while (first < at && text[first] >= 0 && text[first] <= ' ') first++;
    if (first + 1 >= at) return false;
    // A numeric character reference may also stand for `=`.
    return text[first] == '=' || (text[first] == '&' && text[first + 1] == '#');
  }

  /// How many words, numbers and opening brackets an expression has, also within its strings. An
  /// entity such as `&quot;` counts as a word.
  static int terms(byte[] text, int from, int to) {
    int count = 0;
    boolean isInWord = false;
    for (int i = from; i < to; i++) {
      byte b = text[i];
      if (b == 0) continue;
      boolean isLetter = b < 0 || b == '_' || b == '?' || Character.isLetterOrDigit(b);
      boolean isEmptyString = b == '"' && i > from && text[i - 1] == '"';
      if ((isLetter && !isInWord) || isEmptyString || b == '[' || b == '{' || b == '(') count++;
      isInWord = isLetter;
    }
    return count;
  }

  private void skipBehind(String end) {
    while (at < text.length && !skips(end)) next();
  }

  /// Skips these characters if they come next, and returns whether they did.
  private boolean skips(String expected) {
    int start = at;
    for (int i = 0; i < expected.length(); i++) {
      if (next() == expected.charAt(i)) continue;
      at = start;
      return false;
    }
    return true;
  }

  /// The next byte that is not zero, -1 at the end.
  private int next() {
    while (at < text.length) if (text[at++] != 0) return text[at - 1] & 0xff;
    return -1;
  }
}
