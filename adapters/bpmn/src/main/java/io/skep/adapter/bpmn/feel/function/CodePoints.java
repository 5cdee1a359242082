package io.skep.adapter.bpmn.feel.function;

import io.skep.adapter.bpmn.feel.Budget;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValError;
import org.camunda.feel.syntaxtree.ValString;
import org.jspecify.annotations.NullMarked;

/// Treats strings as sequences of Unicode code points, as FEEL does. The library counts and
/// compares UTF-16 units, of which an emoji has two.
@NullMarked
public final class CodePoints {
  private CodePoints() {}

  /// Compares like [String#compareTo], and pays for the characters that both strings start with.
  public static int compare(String a, String b) {
    int length = Math.min(a.length(), b.length());
    int at = 0;
    while (at < length && a.charAt(at) == b.charAt(at)) at++;
    Budget.current().spend(at >> 6);
    return at == length ? a.length() - b.length() : a.codePointAt(at) - b.codePointAt(at);
  }

  /// Whether the two orders can differ for this string and another one.
  public static boolean affectsOrder(String text) {
    for (int at = 0; at < text.length(); at++)
      if (text.charAt(at) >= Character.MIN_SURROGATE) return true;
    return false;
  }

  /// Prepares the operand of a unary test: returns a string that the library puts on the same side
  /// of the input as FEEL puts the operand.
  public static ValString align(ValString operand, String input) {
    int order = compare(operand.value(), input);
    if (Integer.signum(order) == Integer.signum(operand.value().compareTo(input))) return operand;
    return new ValString(order < 0 ? "" : input + '\0');
  }

  static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  /// Whether a position in UTF-16 units lies between the two units of one code point.
  static boolean isInside(String text, int at) {
    return at > 0
        && at < text.length()
        && Character.isSurrogatePair(text.charAt(at - 1), text.charAt(at));
  }

  /// @param start from 1, or from -1 for the last character; may be just behind the end
  /// @param length at most so many characters
  static Val substring(String text, int start, int length) {
    int count = length(text);
    int from = start > 0 ? start - 1 : count + start;
    if (start == 0 || from < 0 || from > count)
      return new ValError(
          "Expected a start position from 1 to %1$d or from -%1$d to -1, but got %2$d"
              .formatted(count, start));
    if (length < 0)
      return new ValError("Expected a length of 0 or more, but got %d".formatted(length));
    int begin = text.offsetByCodePoints(0, from);
    int end = text.offsetByCodePoints(begin, Math.min(length, count - from));
    return new ValString(text.substring(begin, end));
  }
}
