package io.skep.converter.juel;

import java.math.BigDecimal;
import java.util.List;

/// The syntax of an expression.
public sealed interface Juel {

  record Null() implements Juel {}

  record Bool(boolean value) implements Juel {}

  /// A number, never negative.
  ///
  /// @param isWhole whether it is written without a point and an exponent
  record Numeral(BigDecimal value, boolean isWhole) implements Juel {}

  record Text(String value) implements Juel {}

  /// A variable or a bean, which have the same syntax.
  record Name(String name) implements Juel {}

  /// `target.key` and `target[key]`.
  record Member(Juel target, Juel key) implements Juel {}

  record Method(Juel target, String name, List<Juel> arguments) implements Juel {}

  /// A call without a target, such as `now()`.
  ///
  /// @param name with its prefix, if it has one
  record Function(String name, List<Juel> arguments) implements Juel {}

  /// An operator before its operand.
  ///
  /// @param operator `-`, `!` or `empty`
  record Unary(String operator, Juel operand) implements Juel {}

  /// An operator between two operands.
  ///
  /// @param operator in its spelling with signs, such as `&&` for `and`
  record Binary(String operator, Juel left, Juel right) implements Juel {}

  record Choice(Juel condition, Juel then, Juel otherwise) implements Juel {}

  /// Two or more texts and expressions, whose values are joined as text.
  record Template(List<Juel> parts) implements Juel {}
}
