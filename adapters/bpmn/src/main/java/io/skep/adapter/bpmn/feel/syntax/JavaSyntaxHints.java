package io.skep.adapter.bpmn.feel.syntax;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Suggests FEEL for expressions that are written as in Java, or in the JUEL of other engines. For
/// messages only: nothing is run that was not written.
public final class JavaSyntaxHints {
  /// A user would not retype a longer expression from a hint.
  private static final int MAX_CHARACTERS = 500;

  private static final Pattern JUEL = Pattern.compile("[$#]\\{(.*)}", Pattern.DOTALL);
  private static final Pattern TOKEN =
      Pattern.compile(
          "\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^'\"]*+'|`[^`]*+`|[=!]==?|&&|\\|\\||[\\p{L}\\d_.]++|\\s++|.",
          Pattern.DOTALL);
  private static final Map<String, String> SIGNS =
      Map.of("==", "=", "===", "=", "!==", "!=", "&&", "and", "||", "or");
  private static final Map<String, String> JUEL_WORDS =
      Map.of("eq", "=", "ne", "!=", "lt", "<", "gt", ">", "le", "<=", "ge", ">=", "div", "/");

  private final List<String> tokens = new ArrayList<>();
  private final Set<String> changes = new LinkedHashSet<>();
  private final boolean isJuel;
  private final String feel;
  private int at;

  private JavaSyntaxHints(String text) {
    var juel = JUEL.matcher(text.strip());
    isJuel = juel.matches();
    if (isJuel) changes.add("no '%s{ }' around an expression".formatted(text.strip().charAt(0)));
    for (var token = TOKEN.matcher(isJuel ? juel.group(1) : text); token.find(); )
      tokens.add(token.group());
    var out = new StringBuilder();
    while (at < tokens.size()) translateNext(out);
    feel = out.toString().strip();
  }

  /// The text as FEEL; as it is if there is nothing to change.
  public static String asFeel(String text) {
    if (text.length() > MAX_CHARACTERS) return text;
    var habits = new JavaSyntaxHints(text);
    return habits.changes.isEmpty() ? text : habits.feel;
  }

  /// What to add to the message about a text that is no FEEL; empty if no habit shows in it.
  static String hint(String text) {
    if (text.length() > MAX_CHARACTERS) return "";
    var habits = new JavaSyntaxHints(text);
    return habits.changes.isEmpty()
        ? ""
        : ". FEEL has %s: write '%s'".formatted(String.join(", ", habits.changes), habits.feel);
  }

  private void translateNext(StringBuilder out) {
    String token = tokens.get(at++);
    String sign = SIGNS.getOrDefault(token, isJuel ? JUEL_WORDS.get(token) : null);
    if (sign != null) {
      changes.add("'%s' for '%s'".formatted(sign, token));
      if (!out.isEmpty() && !Character.isWhitespace(out.charAt(out.length() - 1))) out.append(' ');
      out.append(sign).append(' ');
      skipSpace();
    } else if (token.equals("!") || (isJuel && token.equals("not"))) {
      changes.add("'not(x)' for '%s'".formatted(token.equals("!") ? "!x" : "not x"));
      out.append("not(").append(operand()).append(')');
    } else if (isJuel && token.equals("empty")) {
      out.append("(%s in (null, \"\", []))".formatted(operand()));
    } else if (token.length() > 1 && token.startsWith("'")) {
      changes.add("texts in double quotes");
      out.append('"').append(token, 1, token.length() - 1).append('"');
    } else {
      out.append(token);
    }
  }

  /// A name with its arguments, or what stands in brackets, without these.
  private String operand() {
    skipSpace();
    boolean isInBrackets = isNext("(");
    var out = new StringBuilder();
    if (!isInBrackets && at < tokens.size()) translateNext(out);
    int depth = 0;
    while (at < tokens.size() && (depth > 0 || isNext("(") || isNext("[") || isMemberNext())) {
      if (isNext("(") || isNext("[")) depth++;
      if (isNext(")") || isNext("]")) depth--;
      translateNext(out);
    }
    boolean isClosed = isInBrackets && out.charAt(out.length() - 1) == ')';
    return isClosed ? out.substring(1, out.length() - 1) : out.toString();
  }

  private boolean isNext(String token) {
    return at < tokens.size() && tokens.get(at).equals(token);
  }

  private boolean isMemberNext() {
    return tokens.get(at).startsWith(".");
  }

  private void skipSpace() {
    while (at < tokens.size() && tokens.get(at).isBlank()) at++;
  }
}
