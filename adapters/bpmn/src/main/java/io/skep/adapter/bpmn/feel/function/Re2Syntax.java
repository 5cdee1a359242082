package io.skep.adapter.bpmn.feel.function;

/// Puts a regular expression of Java into the syntax of RE2, as far as both mean the same by it.
///
/// RE2 takes time in proportion to the text, whatever the pattern. What it does not know, or does
/// in another way, is left to Java: references to groups, looking ahead and behind, possessive
/// repetitions, named groups, classes within classes, Unicode's properties.
final class Re2Syntax {
  /// What repetitions make of a pattern, in characters and classes.
  private static final long MAX_SIZE = 2_000;

  private static final int MAX_REPETITIONS = 1_000;
  private static final int MAX_GROUPS_WITHIN = 50;
  private static final String ANY = "[^\\n\\r\\x{85}\\x{2028}\\x{2029}]";
  private static final String SPACE = "\\t\\n\\x0b\\f\\r ";

  private final String pattern;
  private final boolean dotAll;
  private final boolean atEndOnly;
  private final boolean ascii;
  private final StringBuilder out = new StringBuilder();
  private int at;
  private int groups;

  private Re2Syntax(String pattern, boolean dotAll, boolean atEndOnly, boolean ascii) {
    this.pattern = pattern;
    this.dotAll = dotAll;
    this.atEndOnly = atEndOnly;
    this.ascii = ascii;
  }

  /// A part of the pattern: how large it is, and whether it matches an empty text.
  private record Part(long size, boolean nullable) {}

  private static final class UnknownException extends Exception {
    private static final long serialVersionUID = 1L;

    private UnknownException() {
      super(null, null, false, false);
    }
  }

  /// `null` if it is left to Java.
  ///
  /// @param text what will be searched
  static String of(String pattern, boolean dotAll, String text) {
    boolean atEndOnly = text.isEmpty() || !isTerminator(text.charAt(text.length() - 1));
    var syntax = new Re2Syntax(pattern, dotAll, atEndOnly, isAscii(text));
    try {
      syntax.alternatives();
      return syntax.at == pattern.length() ? syntax.out.toString() : null;
    } catch (UnknownException e) {
      return null;
    }
  }

  static boolean isAscii(String text) {
    return text.chars().allMatch(c -> c < 0x80);
  }

  /// Java's `$` also matches before one of these at the end.
  private static boolean isTerminator(char c) {
    return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
  }

  private boolean ends() {
    return at == pattern.length() || pattern.charAt(at) == '|' || pattern.charAt(at) == ')';
  }

  private boolean skip(char c) {
    if (at == pattern.length() || pattern.charAt(at) != c) return false;
    at++;
    return true;
  }

  private char next() throws UnknownException {
    if (at == pattern.length()) throw new UnknownException();
    return pattern.charAt(at++);
  }

  private Part alternatives() throws UnknownException {
    var first = sequence();
    long size = first.size();
    boolean nullable = first.nullable();
    while (skip('|')) {
      out.append('|');
      var further = sequence();
      size += further.size() + 1;
      nullable |= further.nullable();
    }
    return new Part(size, nullable);
  }

  private Part sequence() throws UnknownException {
    long size = 0;
    boolean nullable = true;
    while (!ends()) {
      var part = repeated(atom());
      size += part.size();
      nullable &= part.nullable();
      if (size > MAX_SIZE) throw new UnknownException();
    }
    return new Part(size, nullable);
  }

  private Part repeated(Part part) throws UnknownException {
    if (at == pattern.length()) return part;
    int start = at;
    boolean optional = false;
    int times = 1;
    switch (pattern.charAt(at)) {
      case '*', '?' -> {
        at++;
        optional = true;
      }
      case '+' -> at++;
      case '{' -> {
        at++;
        int least = number();
        times = least;
        if (skip(',') && pattern.charAt(Math.min(at, pattern.length() - 1)) != '}')
          times = number();
        if (!skip('}') || times < least) throw new UnknownException();
        optional = least == 0;
      }
      default -> {
        return part;
      }
    }
    // Java ends a repetition after an empty match, but RE2 continues with another.
    if (part.nullable()) throw new UnknownException();
    skip('?');
    if (at < pattern.length() && "*+?{".indexOf(pattern.charAt(at)) >= 0)
      throw new UnknownException();
    out.append(pattern, start, at);
    return new Part(part.size() * Math.max(times, 1) + 1, optional);
  }

  private int number() throws UnknownException {
    int start = at;
    int value = 0;
    while (at < pattern.length() && pattern.charAt(at) >= '0' && pattern.charAt(at) <= '9') {
      value = 10 * value + next() - '0';
      if (value > MAX_REPETITIONS) throw new UnknownException();
    }
    if (at == start) throw new UnknownException();
    return value;
  }

  private Part atom() throws UnknownException {
    char c = next();
    switch (c) {
      case '(' -> {
        return group();
      }
      case '[' -> characterClass();
      case '.' -> out.append(dotAll ? "(?s:.)" : ANY);
      case '\\' -> {
        return escape();
      }
      case '^' -> {
        out.append("\\A");
        return new Part(1, true);
      }
      case '$' -> {
        if (!atEndOnly) throw new UnknownException();
        out.append("\\z");
        return new Part(1, true);
      }
      case '*', '+', '?', '{' -> throw new UnknownException();
      case ']', '}' -> out.append('\\').append(c);
      default -> {
        out.append(c);
        if (Character.isHighSurrogate(c)) out.append(next());
      }
    }
    return new Part(1, false);
  }

  private Part group() throws UnknownException {
    if (++groups > MAX_GROUPS_WITHIN) throw new UnknownException();
    out.append('(');
    if (skip('?')) {
      if (!skip(':')) throw new UnknownException();
      out.append("?:");
    }
    var content = alternatives();
    if (!skip(')')) throw new UnknownException();
    out.append(')');
    groups--;
    return new Part(content.size() + 2, content.nullable());
  }

  private Part escape() throws UnknownException {
    char c = next();
    switch (c) {
      case 's' -> out.append('[').append(SPACE).append(']');
      case 'S' -> out.append("[^").append(SPACE).append(']');
      case 'b', 'B' -> {
        if (!ascii) throw new UnknownException();
        out.append('\\').append(c);
        return new Part(1, true);
      }
      default -> plainEscape(c);
    }
    return new Part(1, false);
  }

  /// An escape that is the same within a class.
  private void plainEscape(char c) throws UnknownException {
    boolean known =
        "dDwWntrf".indexOf(c) >= 0 || (c > ' ' && c < 0x7f && !Character.isLetterOrDigit(c));
    if (!known) throw new UnknownException();
    out.append('\\').append(c);
  }

  private void characterClass() throws UnknownException {
    out.append('[');
    if (skip('^')) out.append('^');
    int start = at;
    while (true) {
      char c = next();
      if (c == ']' && at > start + 1) break;
      boolean isSet = c == '&' && at < pattern.length() && pattern.charAt(at) == '&';
      if (c == '[' || c == ']' || isSet) throw new UnknownException();
      if (c != '\\') out.append(c);
      else if (skip('s')) out.append(SPACE);
      else plainEscape(next());
    }
    out.append(']');
  }
}
