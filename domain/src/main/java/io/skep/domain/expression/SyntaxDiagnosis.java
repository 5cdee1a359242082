package io.skep.domain.expression;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the first mistake in an expression or in unary tests that the FEEL parser has refused. It
/// only follows operands, operators and brackets, so it accepts more than FEEL does.
final class SyntaxDiagnosis {
  private static final Pattern TOKEN =
      Pattern.compile(
          "(\\s++|//[^\\n]*+|/\\*.*?(?:\\*/|\\z))|@?\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`"
              + "|\\d*+\\.\\d++|\\d++|[\\p{L}_$?][\\p{L}\\p{M}\\d_$]*+|\\.\\.|\\*\\*|[<>!]=|<>|=[<>]|.",
          Pattern.DOTALL);
  private static final Set<String> COMPARISONS = Set.of("<", "<=", ">", ">=");
  private static final Set<String> OPERATORS =
      Set.of(
          "+", "-", "*", "/", "**", "=", "!=", "<", "<=", ">", ">=", "and", "or", "in", ".", ":");
  private static final Set<String> CLOSERS = Set.of(")", "]", "}");
  private static final Set<String> CONTINUATIONS = Set.of("then", "else", "return", "satisfies");

  /// What must follow each word or bracket.
  private static final Map<String, String> PARTNERS =
      Map.of(
          "(",
          ")",
          "[",
          "]",
          "{",
          "}",
          "if",
          "then",
          "then",
          "else",
          "for",
          "return",
          "some",
          "satisfies",
          "every",
          "satisfies",
          "between",
          "and");

  private static final Map<String, String> FOREIGN =
      Map.of(
          "<>", "write '!=' instead of '<>'",
          "=>", "write '>=' instead of '=>'",
          "=<", "write '<=' instead of '=<'",
          "&", "write 'and' instead of '&', or '+' to join strings",
          "|", "write 'or' instead of '|'",
          "%", "FEEL has no '%': write modulo(a, b) for a remainder, or 0.1 for 10%",
          "'", "a string needs double quotes",
          "\"", "the closing \" of a string is missing",
          "`", "the closing ` of a name is missing");

  /// In the place of an open bracket, once `..` has shown that any bracket can close it.
  private static final String RANGE = "..";

  private final List<String> tokens = new ArrayList<>();
  private final Deque<String> open = new ArrayDeque<>();
  private boolean needsValue = true;
  private int at;

  /// Unary tests can list numbers, so this is reported only if nothing else is wrong.
  private @Nullable String commaInNumber;

  private SyntaxDiagnosis(String text) {
    for (Matcher token = TOKEN.matcher(text); token.find(); )
      if (token.group(1) == null) tokens.add(token.group());
  }

  /// Returns a clause without a final period, or `null` if it finds no mistake.
  static @Nullable String of(String text) {
    return new SyntaxDiagnosis(text).firstMistake();
  }

  private @Nullable String firstMistake() {
    if (tokens.isEmpty()) return "the expression is empty";
    if (tokens.equals(List.of("-"))) return null;
    for (; at < tokens.size(); at++) {
      String token = tokens.get(at);
      if (FOREIGN.containsKey(token)) return FOREIGN.get(token);
      if (token.matches("[“”„‘’]")) return "write straight double quotes instead of " + token;
      String mistake = needsValue ? readValue(token) : readOperator(token);
      if (mistake != null) return mistake;
    }
    if (needsValue) return missingValue();
    return open.isEmpty() ? commaInNumber : missingPartner();
  }

  private @Nullable String readValue(String token) {
    String before = token(at - 1);
    if (isWord(token) && (before.equals(".") || token(at + 1).equals(":"))) {
      needsValue = false;
    } else if (token.equals("function") && token(at + 1).equals("(")) {
      while (at < tokens.size() - 1 && !token(at).equals(")")) at++;
      if (!token(at).equals(")")) return "the closing ')' is missing";
    } else if (CLOSERS.contains(token) && token.equals(PARTNERS.get(before))) {
      return close(token);
    } else if (token.equals("]") && token(endOfRangeStart()).equals(RANGE)) {
      open.push("[");
    } else if (isOperator(token) && !isPrefix(token, before)) {
      if (at == 0 && token.equals("=")) return "remove the '=' at its start";
      boolean isFirst =
          at == 0
              || (CLOSERS.contains(PARTNERS.getOrDefault(before, "")) && OPERATORS.contains(token));
      return isFirst ? "a value is missing before '%s'".formatted(token) : missingValue();
    } else if (PARTNERS.containsKey(token)) {
      open.push(token);
    } else if (isValue(token)) {
      at = endOfName();
      needsValue = false;
    } else if (!isOperator(token)) {
      return unexpected(token);
    }
    return null;
  }

  private @Nullable String readOperator(String token) {
    if (CLOSERS.contains(token) || (token.equals("[") && endsRange())) return close(token);
    needsValue = true;
    if (token.equals(PARTNERS.get(innermost()))) {
      open.pop();
      if (token.equals("then")) open.push(token);
    } else if (CONTINUATIONS.contains(token)) {
      return open.isEmpty() ? unexpected(token) : missingPartner();
    } else if (token.equals(RANGE)) {
      if (innermost().equals("(") || innermost().equals("[")) {
        open.pop();
        open.push(RANGE);
      }
    } else if (token.equals("instance") && token(at + 1).equals("of")) {
      // The names of types have blanks.
      return skipType();
    } else if (token.equals("(") || token.equals("[") || token.equals("between")) {
      open.push(token);
    } else if (token.equals(",")) {
      String number = token(at - 1) + token + token(at + 1);
      if (open.isEmpty() && commaInNumber == null && number.matches("[\\d.]+,[\\d.]+"))
        commaInNumber =
            "the number '%s' has a comma: write numbers like 1000 or 0.5".formatted(number);
    } else if (!OPERATORS.contains(token)) {
      return isValue(token) ? missingOperator(token) : unexpected(token);
    }
    return null;
  }

  private @Nullable String skipType() {
    at++;
    if (!isWord(token(at + 1))) return "a type is missing after 'instance of'";
    at++;
    while (Set.of("time", "months", "duration").contains(token(at + 1))
        || (token(at + 1).equals("and") && Set.of("time", "months").contains(token(at + 2)))) at++;
    needsValue = false;
    return token(at + 1).equals("<") ? "a type cannot have parameters in '< >'" : null;
  }

  private @Nullable String close(String token) {
    if (open.isEmpty()) return "'%s' has no opening bracket".formatted(token);
    if (!token.equals(PARTNERS.get(innermost())) && !innermost().equals(RANGE))
      return missingPartner();
    open.pop();
    needsValue = false;
    return null;
  }

  private boolean endsRange() {
    return innermost().equals(RANGE) && (!isValue(token(at + 1)) || isOperator(token(at + 1)));
  }

  /// The position after the first value of a range such as `]1..5]`.
  private int endOfRangeStart() {
    int end = at + 1;
    while (end < at + 12 && !token(end).equals(RANGE)) end++;
    return end;
  }

  /// The names of functions, parameters and keys can have several words.
  private int endOfName() {
    int end = at;
    while (end < at + 8 && isWord(token(end)) && isWord(token(end + 1))) end++;
    if (token(end + 1).equals(":")) return end;
    List<String> words = tokens.subList(at, end + 1);
    boolean hasKeyword =
        words.stream().anyMatch(word -> CONTINUATIONS.contains(word) || word.equals("between"));
    boolean isKnown = words.equals(List.of("get", "or", "else"));
    boolean startsWithValue = innermost().equals("between") && words.contains("and");
    return token(end + 1).equals("(") && (isKnown || !(hasKeyword || startsWithValue)) ? end : at;
  }

  private String missingValue() {
    String before = token(at - 1);
    return "%s is missing after '%s'".formatted(before.equals(".") ? "a name" : "a value", before);
  }

  private String missingPartner() {
    String opener = innermost();
    if (opener.equals(RANGE)) return "the closing bracket of the range is missing";
    String partner = PARTNERS.get(opener);
    return isWord(opener)
        ? "'%s' is missing after '%s'".formatted(partner, opener)
        : "the closing '%s' is missing".formatted(partner);
  }

  private String missingOperator(String token) {
    String before = token(at - 1);
    String lower = token.toLowerCase(Locale.ROOT);
    if (!lower.equals(token) && isOperator(lower))
      return "write '%s' instead of '%s'".formatted(lower, token);
    if (token.equals("?")) return "FEEL has no '? :': write 'if a then b else c'";
    if (before.equals("not")) return "'not' needs brackets: write 'not(x)'";
    if (isWord(innermost())) return missingPartner();
    String gap =
        "%s is missing between '%s' and '%s'"
            .formatted(open.isEmpty() ? "an operator" : "an operator or a comma", before, token);
    return isWord(before) && isWord(token)
        ? gap + ". A string needs double quotes, and a name with blanks needs backticks"
        : gap;
  }

  private static String unexpected(String token) {
    return "'%s' is not allowed here".formatted(token);
  }

  /// A minus, or the comparison of a unary test.
  private static boolean isPrefix(String token, String before) {
    return token.equals("-")
        || (COMPARISONS.contains(token) && Set.of("", "(", "[", ",", "in").contains(before));
  }

  private static boolean isOperator(String token) {
    return OPERATORS.contains(token)
        || CONTINUATIONS.contains(token)
        || CLOSERS.contains(token)
        || token.equals(",")
        || token.equals(RANGE);
  }

  private static boolean isValue(String token) {
    return isWord(token) || token.matches("(?s)(@?\"|`|\\.?\\d).*");
  }

  private static boolean isWord(String token) {
    return !token.isEmpty()
        && (Character.isLetter(token.codePointAt(0)) || "_$?".indexOf(token.charAt(0)) >= 0);
  }

  private String innermost() {
    return open.isEmpty() ? "" : open.peek();
  }

  /// Empty outside the text.
  private String token(int index) {
    return index >= 0 && index < tokens.size() ? tokens.get(index) : "";
  }
}
