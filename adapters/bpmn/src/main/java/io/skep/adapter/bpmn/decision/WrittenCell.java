package io.skep.adapter.bpmn.decision;

import io.skep.adapter.bpmn.feel.EmbeddedFeel;
import io.skep.adapter.bpmn.feel.syntax.FeelSyntaxException;
import io.skep.domain.json.Json;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.camunda.feel.syntaxtree.ArithmeticNegation;
import org.camunda.feel.syntaxtree.ClosedConstRangeBoundary;
import org.camunda.feel.syntaxtree.ConstBool;
import org.camunda.feel.syntaxtree.ConstDate;
import org.camunda.feel.syntaxtree.ConstNumber;
import org.camunda.feel.syntaxtree.ConstString;
import org.camunda.feel.syntaxtree.Exp;
import org.camunda.feel.syntaxtree.FunctionInvocation;
import org.camunda.feel.syntaxtree.InputEqualTo;
import org.camunda.feel.syntaxtree.InputGreaterOrEqual;
import org.camunda.feel.syntaxtree.InputGreaterThan;
import org.camunda.feel.syntaxtree.InputInRange;
import org.camunda.feel.syntaxtree.InputLessOrEqual;
import org.camunda.feel.syntaxtree.InputLessThan;
import org.camunda.feel.syntaxtree.Not;
import org.camunda.feel.syntaxtree.PositionalFunctionParameters;
import org.camunda.feel.syntaxtree.Ref;
import org.camunda.feel.syntaxtree.UnaryTestExpression;
import org.jspecify.annotations.Nullable;

/// The content of a table cell, as far as it consists of literals.
///
/// @param syntax `null` if the text is not FEEL
/// @param spans the comma-separated tests that have only literals, or the literal of an output
/// @param words the tests that are only a name, or the name that an output is
/// @param isLiteral whether the spans are all that it has
record WrittenCell(
    String text,
    @Nullable Exp syntax,
    boolean isNegated,
    List<Span> spans,
    List<String> words,
    boolean isLiteral) {

  /// The types whose literals are analyzed.
  enum LiteralType {
    STRING,
    NUMBER,
    BOOLEAN,
    DATE
  }

  /// A constant. Literals of one type are ordered.
  ///
  /// @param number of a date its epoch day, of a boolean 0 or 1, and of a string 0
  /// @param string empty unless it is a string
  record Literal(LiteralType type, BigDecimal number, String string)
      implements Comparable<Literal> {
    static Literal of(LiteralType type, BigDecimal number) {
      return new Literal(type, number.stripTrailingZeros(), "");
    }

    @Override
    public int compareTo(Literal other) {
      return type == LiteralType.STRING
          ? string.compareTo(other.string)
          : number.compareTo(other.number);
    }

    /// As FEEL.
    @Override
    public String toString() {
      return switch (type) {
        case STRING -> {
          var quoted = new StringBuilder();
          Json.appendQuoted(quoted, string);
          yield quoted.toString();
        }
        case NUMBER -> number.toPlainString();
        case BOOLEAN -> String.valueOf(number.signum() != 0);
        case DATE -> "date(\"%s\")".formatted(LocalDate.ofEpochDay(number.longValue()));
      };
    }
  }

  /// The values between two literals of one type, or a single value. An open end is `null`.
  record Span(@Nullable Literal from, boolean hasFrom, @Nullable Literal to, boolean hasTo) {
    Stream<Literal> ends() {
      return Stream.of(from, to).filter(Objects::nonNull);
    }

    boolean isPoint() {
      return from != null && from.equals(to) && hasFrom && hasTo;
    }

    boolean isEmpty() {
      return from != null && to != null && from.compareTo(to) >= 0 && !isPoint();
    }
  }

  /// FEEL rounds longer numbers.
  private static final int MAX_DIGITS = 30;

  static WrittenCell input(String text, EscapedNames names) {
    try {
      String tests = text.isBlank() ? "-" : names.escape(text);
      Exp syntax = EmbeddedFeel.parseUnaryTests(tests, text).expression();
      // That is how the parser gives `-`. As a negated empty list, it matches every value.
      if (syntax instanceof ConstBool) return of(text, syntax, true, List.of());
      return syntax instanceof Not not
          ? of(text, syntax, true, Syntax.testsOf(not.x()))
          : of(text, syntax, false, Syntax.testsOf(syntax));
    } catch (FeelSyntaxException _) {
      return new WrittenCell(text, null, false, List.of(), List.of(), false);
    }
  }

  /// An output entry, or the expression of an input column.
  static WrittenCell expression(String text, EscapedNames names) {
    try {
      Exp syntax = EmbeddedFeel.parse(names.escape(text), text).expression();
      return of(text, syntax, false, List.of(new InputEqualTo(syntax)));
    } catch (FeelSyntaxException _) {
      return new WrittenCell(text, null, false, List.of(), List.of(), false);
    }
  }

  private static WrittenCell of(String text, Exp syntax, boolean isNegated, List<Exp> tests) {
    var spans = new ArrayList<Span>();
    var words = new ArrayList<String>();
    for (Exp test : tests) {
      Exp value = valueOf(test);
      Span span = value == null ? rangeOf(test) : between(value, true, value, true);
      boolean isOrdered = span != null && span.ends().allMatch(WrittenCell::hasRanges);
      if (span != null && (value != null || isOrdered)) spans.add(span);
      if (value instanceof Ref name && name.names().size() == 1) words.add(name.names().head());
    }
    return new WrittenCell(text, syntax, isNegated, spans, words, spans.size() == tests.size());
  }

  private static boolean hasRanges(Literal literal) {
    return literal.type == LiteralType.NUMBER || literal.type == LiteralType.DATE;
  }

  private static @Nullable Exp valueOf(Exp test) {
    if (test instanceof InputEqualTo equal) return equal.x();
    return test instanceof UnaryTestExpression expression ? expression.exp() : null;
  }

  private static @Nullable Span rangeOf(Exp test) {
    return switch (test) {
      case InputLessThan less -> between(null, false, less.x(), false);
      case InputLessOrEqual less -> between(null, false, less.x(), true);
      case InputGreaterThan greater -> between(greater.x(), false, null, false);
      case InputGreaterOrEqual greater -> between(greater.x(), true, null, false);
      case InputInRange in ->
          between(
              in.range().start().value(),
              in.range().start() instanceof ClosedConstRangeBoundary,
              in.range().end().value(),
              in.range().end() instanceof ClosedConstRangeBoundary);
      default -> null;
    };
  }

  private static @Nullable Span between(
      @Nullable Exp from, boolean hasFrom, @Nullable Exp to, boolean hasTo) {
    Literal low = from == null ? null : literalOf(from);
    Literal high = to == null ? null : literalOf(to);
    if ((from != null && low == null) || (to != null && high == null)) return null;
    if (low != null && high != null && low.type != high.type) return null;
    return new Span(low, hasFrom, high, hasTo);
  }

  private static @Nullable Literal literalOf(Exp value) {
    return switch (value) {
      // The library resolves escapes only when it evaluates a string.
      case ConstString string when !string.value().contains("\\") ->
          new Literal(LiteralType.STRING, BigDecimal.ZERO, string.value());
      case ConstNumber number -> numberOf(number.value().bigDecimal());
      case ArithmeticNegation minus when minus.x() instanceof ConstNumber number ->
          numberOf(number.value().bigDecimal().negate());
      case ConstBool bool ->
          Literal.of(LiteralType.BOOLEAN, BigDecimal.valueOf(bool.value() ? 1 : 0));
      case ConstDate date -> dateOf(date.value().toString());
      case FunctionInvocation call
          when call.function().equals("date")
              && call.params() instanceof PositionalFunctionParameters arguments
              && arguments.params().size() == 1
              && arguments.params().head() instanceof ConstString string ->
          dateOf(string.value());
      default -> null;
    };
  }

  private static @Nullable Literal numberOf(BigDecimal number) {
    boolean isExact = number.precision() <= MAX_DIGITS && Math.abs(number.scale()) <= MAX_DIGITS;
    return isExact ? Literal.of(LiteralType.NUMBER, number) : null;
  }

  private static @Nullable Literal dateOf(String text) {
    if (text.length() != "2000-01-01".length()) return null;
    try {
      return Literal.of(LiteralType.DATE, BigDecimal.valueOf(LocalDate.parse(text).toEpochDay()));
    } catch (DateTimeParseException _) {
      return null;
    }
  }

  /// Whether it is an input entry that is empty or `-`.
  boolean isAny() {
    return isLiteral && spans.isEmpty();
  }

  Stream<Literal> literals() {
    return spans.stream().flatMap(Span::ends).distinct();
  }
}
