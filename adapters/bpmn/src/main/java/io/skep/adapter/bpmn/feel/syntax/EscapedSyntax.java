package io.skep.adapter.bpmn.feel.syntax;

import io.skep.domain.engine.Feature;
import java.util.HexFormat;
import java.util.Objects;
import org.camunda.feel.syntaxtree.AtLeastOne;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.Not;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.jspecify.annotations.NullMarked;
import scala.Product;

/// The two syntax trees of an expression whose string literals have Unicode escapes. The library's
/// parser keeps such an escape as text, and its tree no longer shows which backslashes were
/// escaped.
///
/// The trees differ only in literals, so code that walks over this node sees the earlier one.
///
/// @param standard applies with [Feature#STANDARD_EXPRESSIONS]
@NullMarked
public record EscapedSyntax(Exp earlier, Exp standard) implements Exp, Product {

  /// Joins two trees below the structure of unary tests, which decision tables read.
  static Exp of(Exp earlier, Exp standard) {
    if (earlier.equals(standard)) return earlier;
    if (earlier instanceof Not a && standard instanceof Not b) return new Not(of(a.x(), b.x()));
    if (earlier instanceof UnaryTestExpression a && standard instanceof UnaryTestExpression b)
      return new UnaryTestExpression(of(a.exp(), b.exp()));
    if (earlier instanceof AtLeastOne a && standard instanceof AtLeastOne b) {
      var others = b.xs().iterator();
      return new AtLeastOne(a.xs().map(test -> of(test, others.next())));
    }
    return new EscapedSyntax(earlier, standard);
  }

  /// Replaces the Unicode escapes in the string literals of an expression by their characters.
  static String unescape(String text) {
    if (!text.contains("\\u") && !text.contains("\\U")) return text;
    var result = new StringBuilder(text.length());
    int at = 0;
    while (at < text.length()) {
      if (text.charAt(at) == '"') {
        at = appendLiteral(text, at, result);
      } else {
        int end = endOfToken(text, at);
        result.append(text, at, end);
        at = end;
      }
    }
    return result.toString();
  }

  /// Comments and quoted names may contain quotes.
  private static int endOfToken(String text, int at) {
    if (text.startsWith("//", at)) return after(text, "\n", at + 2);
    if (text.startsWith("/*", at)) return after(text, "*/", at + 2);
    return text.charAt(at) == '`' ? after(text, "`", at + 1) : at + 1;
  }

  private static int after(String text, String end, int from) {
    int found = text.indexOf(end, from);
    return found < 0 ? text.length() : found + end.length();
  }

  /// @return the position behind the closing quote
  private static int appendLiteral(String text, int start, StringBuilder result) {
    result.append('"');
    int at = start + 1;
    while (at < text.length() && text.charAt(at) != '"') {
      int digits = text.startsWith("\\u", at) ? 4 : text.startsWith("\\U", at) ? 6 : 0;
      int codePoint = digits == 0 ? -1 : hex(text, at + 2, at + 2 + digits);
      if (Character.isValidCodePoint(codePoint)) {
        if (codePoint == '"' || codePoint == '\\') result.append('\\');
        result.appendCodePoint(codePoint);
        at += 2 + digits;
      } else {
        int end = Math.min(text.length(), at + (text.charAt(at) == '\\' ? 2 : 1));
        result.append(text, at, end);
        at = end;
      }
    }
    if (at < text.length()) result.append('"');
    return at + 1;
  }

  /// -1 unless the range has only hexadecimal digits.
  private static int hex(String text, int from, int to) {
    boolean isHex =
        to <= text.length() && text.substring(from, to).chars().allMatch(HexFormat::isHexDigit);
    return isHex ? HexFormat.fromHexDigits(text, from, to) : -1;
  }

  @Override
  public int productArity() {
    return 1;
  }

  @Override
  public Object productElement(int index) {
    Objects.checkIndex(index, 1);
    return earlier;
  }

  @Override
  public boolean canEqual(Object other) {
    return other instanceof EscapedSyntax;
  }
}
