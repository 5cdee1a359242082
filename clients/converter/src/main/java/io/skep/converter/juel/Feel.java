package io.skep.converter.juel;

import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// FEEL as text, without a leading `=`, with what is known of its value.
///
/// @param binding how tightly it holds together, so that only needed brackets are written
public record Feel(String text, Type type, boolean isNullable, Binding binding) {
  /// Some translations repeat an operand, so that nested ones grow exponentially.
  private static final int LONGEST = 100_000;

  private static final Pattern PLAIN_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");
  private static final Set<String> RESERVED =
      Set.of(
          "null true false function if then else for between instance of not and or in some every return satisfies"
              .split(" "));

  public static final Feel NULL = new Feel("null", Type.NULL, true, Binding.ATOM);

  public enum Type {
    NULL,
    BOOLEAN,
    NUMBER,
    /// A number that may have a fraction.
    DOUBLE,
    STRING,
    LIST,
    MOMENT,
    /// A moment that Java holds as `java.util.Date`, which counts years from 1900.
    UTIL_DATE,
    /// A node of Spin, which prints as JSON even if it is a string.
    JSON,
    /// Such as a variable.
    ANY;

    boolean isNumber() {
      return this == NUMBER || this == DOUBLE;
    }

    public boolean isDate() {
      return this == MOMENT || this == UTIL_DATE;
    }
  }

  /// From the loosest to the tightest.
  public enum Binding {
    IF,
    OR,
    AND,
    COMPARISON,
    SUM,
    PRODUCT,
    ATOM
  }

  /// @throws UntranslatableException if the text is too long
  public Feel {
    if (text.length() > LONGEST) throw new UntranslatableException("its FEEL would be too long");
  }

  /// A literal, a name, a path or a call, which is never null.
  public static Feel atom(String text, Type type) {
    return new Feel(text, type, false, Binding.ATOM);
  }

  /// A name or a path of which nothing is known.
  public static Feel any(String path) {
    return new Feel(path, Type.ANY, true, Binding.ATOM);
  }

  public static Feel string(String value) {
    return atom(quote(value), Type.STRING);
  }

  /// A string literal.
  public static String quote(String value) {
    String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + escaped.replace("\n", "\\n").replace("\r", "\\r").replace("\t", "\\t") + '"';
  }

  /// Whether a variable of this name needs no backticks.
  public static boolean isPlainName(String name) {
    return PLAIN_NAME.matcher(name).matches() && !RESERVED.contains(name);
  }

  /// The name of a variable or a member, in backticks if it needs them.
  ///
  /// @throws UntranslatableException if it cannot be written
  public static String name(String name) {
    if (isPlainName(name)) return name;
    if (name.isEmpty() || name.contains("`"))
      throw new UntranslatableException("FEEL cannot name the variable '" + name + "'");
    return "`" + name + "`";
  }

  /// An expression that raises an incident with this message.
  public static Feel failing(String message) {
    return any("assert(null, false, " + quote(message) + ")");
  }

  /// The same within `juel()`, which coerces operands and fails on errors as JUEL does.
  public Feel withJuelRules() {
    return new Feel("juel(" + text + ")", type, isNullable, Binding.ATOM);
  }

  static Feel call(Type type, String function, Feel... arguments) {
    String list = Arrays.stream(arguments).map(Feel::text).collect(Collectors.joining(", "));
    return atom(function + "(" + list + ")", type);
  }

  static Feel choice(Feel condition, Feel then, Feel otherwise) {
    Type type = then.type == otherwise.type ? then.type : Type.ANY;
    if (then.type.isNumber() && otherwise.type.isNumber() && type == Type.ANY) type = Type.DOUBLE;
    return new Feel(
        "if %s then %s else %s"
            .formatted(condition.within(Binding.OR), then.within(Binding.OR), otherwise.text),
        type,
        then.isNullable || otherwise.isNullable,
        Binding.IF);
  }

  /// Its text as an operand, in brackets if it binds more loosely than that.
  public String within(Binding outer) {
    return binding.compareTo(outer) < 0 ? "(" + text + ")" : text;
  }

  Feel compare(String operator, Feel right) {
    String both = within(Binding.SUM) + " " + operator + " " + right.within(Binding.SUM);
    return new Feel(both, Type.BOOLEAN, false, Binding.COMPARISON);
  }

  Feel and(Feel right) {
    String both = within(Binding.AND) + " and " + right.within(Binding.AND);
    return new Feel(both, Type.BOOLEAN, false, Binding.AND);
  }

  Feel or(Feel right) {
    String both = within(Binding.OR) + " or " + right.within(Binding.OR);
    return new Feel(both, Type.BOOLEAN, false, Binding.OR);
  }

  /// @param operator one of `+ - * /`
  Feel calculate(String operator, Feel right, Type result) {
    boolean isSum = operator.equals("+") || operator.equals("-");
    Binding own = isSum ? Binding.SUM : Binding.PRODUCT;
    String second = right.within(isSum ? Binding.PRODUCT : Binding.ATOM);
    return new Feel(within(own) + " " + operator + " " + second, result, false, own);
  }

  Feel member(String key) {
    // The grammar has no path after a literal.
    boolean isLiteral = text.matches("(?s)[\"\\d].*|null|true|false");
    return any((isLiteral ? "(" + text + ")" : within(Binding.ATOM)) + "." + key);
  }

  Feel nullable() {
    return new Feel(text, type, true, binding);
  }

  Feel as(Type other) {
    return new Feel(text, other, isNullable, binding);
  }

  /// The value of a string literal without escapes; empty for all else.
  String plainString() {
    return text.matches("\"[^\"\\\\]*\"") ? text.substring(1, text.length() - 1) : "";
  }

  boolean isWholeLiteral() {
    return text.matches("\\d{1,9}");
  }
}
