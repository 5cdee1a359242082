package io.skep.converter.juel;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the Unified Expression Language 2.2, by recursive descent. The libraries that evaluate it
/// keep their syntax trees to themselves.
public final class JuelParser {
  /// With [#MOST_OPERANDS], bounds the stack of all that walks a tree.
  private static final int DEEPEST = 50;

  private static final int MOST_OPERANDS = 400;

  /// From the loosest to the tightest; a sign before those that it begins with.
  private static final List<List<String>> LEVELS =
      List.of(
          List.of("||", "or"),
          List.of("&&", "and"),
          List.of("==", "!=", "eq", "ne"),
          List.of("<=", ">=", "<", ">", "le", "ge", "lt", "gt"),
          List.of("+", "-"),
          List.of("*", "/", "%", "div", "mod"));

  private static final Map<String, String> SIGNS =
      Map.of(
          "or", "||", "and", "&&", "eq", "==", "ne", "!=", "le", "<=", "ge", ">=", "lt", "<", "gt",
          ">", "div", "/", "mod", "%");
  private static final Set<String> KEYWORDS = Set.of("empty", "not", "instanceof");
  private static final Pattern NUMERAL =
      Pattern.compile("(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d{1,3})?");
  private static final Pattern PREFIXED = Pattern.compile(":(\\w+)\\s*\\(");

  private final String source;
  private int at;
  private int depth;
  private int operands;
  private int openChoices;

  private JuelParser(String source) {
    this.source = source;
  }

  /// Whether a text has `${` or `#{`.
  public static boolean hasExpression(String text) {
    return text.contains("${") || text.contains("#{");
  }

  /// Parses text with expressions in `${...}` or `#{...}`.
  ///
  /// @throws UntranslatableException if it is no JUEL, or too large
  public static Juel parse(String text) {
    return new JuelParser(text).template();
  }

  /// Parses what would stand between the braces.
  ///
  /// @throws UntranslatableException if it is no JUEL, or too large
  public static Juel parseBare(String text) {
    var parser = new JuelParser(text);
    Juel expression = parser.expression();
    parser.skipSpace();
    if (parser.at < text.length()) throw parser.expected("an operator");
    return expression;
  }

  private Juel template() {
    var parts = new ArrayList<Juel>();
    var text = new StringBuilder();
    while (at < source.length()) {
      if (source.charAt(at) == '\\' && opensAt(at + 1)) {
        text.append(source, at + 1, at + 3);
        at += 3;
      } else if (opensAt(at)) {
        if (!text.isEmpty()) parts.add(new Juel.Text(text.toString()));
        text.setLength(0);
        at += 2;
        parts.add(expression());
        expect("}");
      } else {
        text.append(source.charAt(at++));
      }
    }
    if (!text.isEmpty() || parts.isEmpty()) parts.add(new Juel.Text(text.toString()));
    return parts.size() == 1 ? parts.getFirst() : new Juel.Template(List.copyOf(parts));
  }

  private boolean opensAt(int index) {
    return source.startsWith("${", index) || source.startsWith("#{", index);
  }

  private Juel expression() {
    if (++depth > DEEPEST) throw new UntranslatableException("it is nested too deeply");
    Juel result = binary(0);
    if (accept("?")) {
      openChoices++;
      Juel then = expression();
      openChoices--;
      expect(":");
      result = new Juel.Choice(result, then, expression());
    }
    depth--;
    return result;
  }

  private Juel binary(int level) {
    if (level == LEVELS.size()) return unary();
    Juel left = binary(level + 1);
    for (String operator = operator(level); operator != null; operator = operator(level))
      left = new Juel.Binary(operator, left, binary(level + 1));
    return left;
  }

  private @Nullable String operator(int level) {
    for (String operator : LEVELS.get(level))
      if (accept(operator)) return SIGNS.getOrDefault(operator, operator);
    return null;
  }

  private Juel unary() {
    count();
    if (accept("!") || accept("not")) return new Juel.Unary("!", unary());
    if (accept("-")) return new Juel.Unary("-", unary());
    if (accept("empty")) return new Juel.Unary("empty", unary());
    Juel value = primary();
    for (; ; count()) {
      Juel key;
      if (accept(".")) {
        key = new Juel.Text(name());
      } else if (accept("[")) {
        key = expression();
        expect("]");
      } else {
        return value;
      }
      value =
          key instanceof Juel.Text(String method) && accept("(")
              ? new Juel.Method(value, method, arguments())
              : new Juel.Member(value, key);
    }
  }

  private void count() {
    if (++operands > MOST_OPERANDS) throw new UntranslatableException("it is too long");
  }

  private Juel primary() {
    if (accept("(")) {
      Juel inner = expression();
      expect(")");
      return inner;
    }
    if (accept("'") || accept("\"")) return text(source.charAt(at - 1));
    if (accept("null")) return new Juel.Null();
    if (accept("true")) return new Juel.Bool(true);
    if (accept("false")) return new Juel.Bool(false);
    Matcher numeral = NUMERAL.matcher(source).region(at, source.length());
    if (numeral.lookingAt()) {
      at = numeral.end();
      return new Juel.Numeral(new BigDecimal(numeral.group()), numeral.group().matches("\\d+"));
    }
    String name = name();
    if (SIGNS.containsKey(name) || KEYWORDS.contains(name)) {
      at -= name.length();
      throw expected("a value");
    }
    Matcher prefixed = PREFIXED.matcher(source).region(at, source.length());
    if (openChoices == 0 && prefixed.lookingAt()) {
      at = prefixed.end();
      return new Juel.Function(name + ":" + prefixed.group(1), arguments());
    }
    return accept("(") ? new Juel.Function(name, arguments()) : new Juel.Name(name);
  }

  private List<Juel> arguments() {
    if (accept(")")) return List.of();
    var arguments = new ArrayList<Juel>();
    do arguments.add(expression());
    while (accept(","));
    expect(")");
    return List.copyOf(arguments);
  }

  private Juel text(char quote) {
    var text = new StringBuilder();
    while (at < source.length()) {
      char c = source.charAt(at++);
      if (c == quote) return new Juel.Text(text.toString());
      if (c == '\\') {
        if (at == source.length() || "\\'\"".indexOf(source.charAt(at)) < 0)
          throw expected("a quote or a backslash");
        c = source.charAt(at++);
      }
      text.append(c);
    }
    throw expected("a closing quote");
  }

  private String name() {
    skipSpace();
    if (at == source.length() || !Character.isJavaIdentifierStart(source.charAt(at)))
      throw expected("a name or a value");
    int start = at;
    while (continuesName(at)) at++;
    return source.substring(start, at);
  }

  private boolean continuesName(int index) {
    return index < source.length() && Character.isJavaIdentifierPart(source.charAt(index));
  }

  private boolean accept(String token) {
    skipSpace();
    if (!source.startsWith(token, at)) return false;
    if (Character.isLetter(token.charAt(0)) && continuesName(at + token.length())) return false;
    at += token.length();
    return true;
  }

  private void expect(String token) {
    if (!accept(token)) throw expected("'" + token + "'");
  }

  private void skipSpace() {
    while (at < source.length() && Character.isWhitespace(source.charAt(at))) at++;
  }

  private UntranslatableException expected(String what) {
    return new UntranslatableException(
        "it is not valid JUEL (expected %s at character %d)".formatted(what, at + 1));
  }
}
