package io.skep.adapter.bpmn.feel.comparison;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Period;
import java.util.List;
import java.util.function.Predicate;

/// Where Skep and KIE differ for a reason. `docs/reference/feel.md` lists them for users.
enum KnownDifference {
  // Skep keeps Camunda's behavior.

  /// An undefined operation raises an incident instead of giving null.
  FAILURE(d -> d.hasFailed() && d.kie() == null && isUndefined(d)),

  /// These functions have the precision of a 64-bit float.
  FLOAT_PRECISION(
      d -> d.is("sqrt", "log", "exp", "stddev", "#number ** 0.5") && areClose(d.skep(), d.kie())),

  /// Null stays null in tests, filters and loops, where KIE takes false or an empty list.
  NULL_OPERAND(
      d ->
          (d.skep() == null || (d.isCell() && Boolean.FALSE.equals(d.skep())))
              && (d.operands().contains(null) || testsNullMinimum(d))),

  /// A null item makes the result null.
  NULL_ITEM(
      d ->
          d.is("some", "every", "sort")
              && d.skep() == null
              && d.operand(0) instanceof List<?> list
              && list.contains(null)),

  /// `between` is false if one bound is null and the other is not met.
  NULL_BOUND(d -> d.is("#number between") && d.operands().contains(null) && d.has(false)),

  /// A year above 9999 is written with a sign.
  SIGNED_YEAR(d -> d.is("string(#date", "string(#local", "string(#zoned") && d.has("+" + d.kie())),

  /// A date with a signed year cannot be read.
  SIGNED_YEAR_AS_INPUT(
      d -> d.is("date(string(") && d.skep() == null && String.valueOf(d.kie()).startsWith("+")),

  /// An argument that is not a list is added as an item.
  NULL_AS_ITEM(
      d -> d.term().form().matches(".*(concatenate|union)\\(.*") && d.operands().contains(null)),

  /// A position outside the list or just behind the string is accepted, and so is a length of 0.
  OUTSIDE(
      d ->
          d.is("sublist", "remove", "insert before", "substring(")
              && d.kie() == null
              && isOutside(d)),

  /// A range whose start is behind its end includes nothing.
  REVERSED_RANGE(
      d ->
          d.is("#number in [", "#date in (")
              && Boolean.FALSE.equals(d.skep())
              && d.kie() == null
              && !d.operands().contains(null)
              && Reference.order(d.operand(1), d.operand(2)) > 0),

  /// A number with a fraction is neither odd nor even.
  PARITY_OF_FRACTION(
      d ->
          d.is("odd", "even")
              && Boolean.FALSE.equals(d.skep())
              && d.operand(0) instanceof BigDecimal number
              && number.scale() > 0),

  /// `odd` and `even` fail for a number with more digits than a number keeps.
  PARITY_OF_ROUNDED(
      d ->
          d.is("odd", "even")
              && d.hasFailed()
              && d.operand(0) instanceof BigDecimal number
              && number.precision() - number.scale() > 34),

  /// `\w` is Java's: ASCII letters, digits and `_`, without other letters and symbols.
  WORD_CHARACTERS(
      d ->
          "\\w".equals(d.operand(1))
              && !String.valueOf(d.operand(0)).matches("(?s)[\\p{ASCII}&&[^_<>+]]*")),

  /// The grammar reads `x between (1)` as the call of a function.
  BETWEEN_AS_CALL(d -> d.term().text().matches("(?s)[a-z]+ between \\(.*") && d.skep() == null),

  /// A duration of zero has another notation.
  ZERO_DURATION(
      d ->
          (d.is("string(#days") && "P0D".equals(d.skep()) && "PT0S".equals(d.kie()))
              || (d.is("string(#months") && "P0Y".equals(d.skep()) && "P0M".equals(d.kie()))),

  /// Skep writes plain digits, and keeps the zeros of a fraction.
  NUMBER_NOTATION(
      d ->
          (d.is("number(string") && d.kie() == null && d.has(d.operand(0)))
              || (d.is("string(#number")
                  && d.skep() instanceof String digits
                  && digits.matches("[-0-9.]+")
                  && d.operand(0) instanceof BigDecimal number
                  && new BigDecimal(digits).compareTo(number) == 0)),

  // KIE differs from the standard. Skep's result must then be that of the Reference.

  /// KIE compares items with Java's `equals`, for which 1.0 is not 1.
  KIE_ITEM_EQUALITY(d -> !d.is("#string in") && d.has(Reference.byEquality(d))),

  /// KIE does not find a string in some lists that contain it, such as a result of `distinct
  /// values`.
  KIE_STRING_IN_LIST(d -> d.is("#string in") && d.has(true) && d.has(Reference.byEquality(d))),

  /// KIE rounds the product of the divisor and the quotient.
  KIE_MODULO(d -> d.is("modulo") && d.has(Reference.modulo(d))),

  /// KIE loses the variables after an empty loop, and lets an inner loop overwrite an outer one's.
  KIE_LOOP_VARIABLES(KnownDifference::followsLoop),

  /// KIE orders strings by UTF-16 units.
  KIE_STRING_ORDER(d -> d.operands().toString().contains("～") && d.has(Reference.byOrder(d))),

  /// KIE ignores fractions of a second, and mishandles the offset of a time, in comparisons.
  KIE_TIME_ORDER(d -> d.is("#time", "#offset", "#local", "#zoned") && d.has(Reference.byOrder(d))),

  /// KIE cuts durations to whole seconds in some operations, and overflows in others.
  KIE_DURATION_ARITHMETIC(Reference::hasScaledDuration),

  /// KIE rounds the parts of a negative duration down, and does not carry months into years.
  KIE_DURATION_PARTS(
      d ->
          (d.operand(0) instanceof Period
                  || (d.operand(0) instanceof Duration span
                      && span.isNegative()
                      && span.toNanosPart() > 0))
              && d.has(Reference.ofDuration(d))),

  /// KIE gives null if the second list of a loop is empty.
  KIE_EMPTY_LOOP(d -> d.is("for x in #numbers, y") && d.size(1) == 0 && List.of().equals(d.skep()));

  @SuppressWarnings("ImmutableEnumChecker") // the rules have no state
  private final Predicate<Difference> rule;

  KnownDifference(Predicate<Difference> rule) {
    this.rule = rule;
  }

  /// `null` if no reason is known.
  static KnownDifference of(Difference difference) {
    for (KnownDifference known : values()) if (known.rule.test(difference)) return known;
    return null;
  }

  /// The minimum of a list is null if it has no item, or a null item.
  private static boolean testsNullMinimum(Difference d) {
    return d.is("#numbers :: not(min")
        && d.operand(0) instanceof List<?> list
        && (list.isEmpty() || list.contains(null));
  }

  private static boolean isUndefined(Difference d) {
    if (d.term().form().matches("#[a-z]+ [+-] #[a-z]+"))
      return d.operands().stream().anyMatch(KnownDifference::isBeyondAllDates);
    if (d.is("stddev")) return d.size(0) == 1;
    if (d.is("modulo")) return d.operand(1) instanceof BigDecimal divisor && divisor.signum() == 0;
    return d.is("log", "#number **") && d.operand(0) instanceof BigDecimal x && x.signum() <= 0;
  }

  private static boolean isBeyondAllDates(Object value) {
    return (value instanceof Duration span && span.abs().toDays() > 100_000_000L * 365)
        || (value instanceof Period period && Math.abs(period.getYears()) > 100_000_000);
  }

  private static boolean followsLoop(Difference d) {
    for (int i = 0; i < d.operands().size(); i++) {
      String text = d.term().operands().get(i).text();
      boolean isEmpty = d.size(i) == 0 || text.contains(" in none return");
      if (text.contains("for x in") && (isEmpty || d.is("for x in #numbers, y"))) return true;
    }
    return false;
  }

  private static boolean areClose(Object skep, Object kie) {
    return skep instanceof BigDecimal a
        && kie instanceof BigDecimal b
        && a.subtract(b).abs().doubleValue() <= 1e-15 * Math.max(1, b.abs().doubleValue());
  }

  private static boolean isOutside(Difference d) {
    if (!(d.operand(1) instanceof BigDecimal position)) return false;
    int size = d.size(0);
    int from = position.signum() > 0 ? position.intValue() - 1 : size + position.intValue();
    if (from < 0 || from >= size) return true;
    return d.is("sub")
        && d.operand(2) instanceof BigDecimal length
        && (length.signum() <= 0 || from + length.intValue() > size);
  }
}
