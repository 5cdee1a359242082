package io.skep.adapter.bpmn.feel;

import static java.math.MathContext.DECIMAL128;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.camunda.feel.syntaxtree.Val;
import org.camunda.feel.syntaxtree.ValDate;
import org.camunda.feel.syntaxtree.ValDateTime;
import org.camunda.feel.syntaxtree.ValDayTimeDuration;
import org.camunda.feel.syntaxtree.ValList;
import org.camunda.feel.syntaxtree.ValNumber;
import org.camunda.feel.syntaxtree.ValTime;
import org.camunda.feel.syntaxtree.ValYearMonthDuration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The operations on durations and times for which the library differs from the DMN standard: it
/// cuts factors and quotients to 32-bit integers, and drops the sign of a difference of times.
///
/// A duration of days and time is rounded to nanoseconds, and one of years and months is cut to
/// whole months. The operations return `null` for operands that are left to the library, and throw
/// an [ArithmeticException] if a duration would be too long.
@NullMarked
public final class TemporalArithmetic {
  private static final int NANO_DIGITS = 9;

  /// Digits of the number of seconds, and of months, that a duration certainly has room for.
  private static final int SECOND_DIGITS = 18;

  private static final int MONTH_DIGITS = 10;

  private TemporalArithmetic() {}

  /// A duration times a number, in either order.
  public static @Nullable Val product(Val x, Val y) {
    Val duration = x instanceof ValNumber ? y : x;
    BigDecimal length = length(duration);
    if (length == null || !((x instanceof ValNumber ? x : y) instanceof ValNumber factor))
      return null;
    return withLength(duration, length.multiply(checked(factor), DECIMAL128));
  }

  static @Nullable Val negation(Val x) {
    BigDecimal length = length(x);
    return length == null ? null : withLength(x, length.negate());
  }

  /// A duration divided by a number, or by a duration of the same kind.
  static @Nullable Val quotient(Val x, Val y) {
    BigDecimal length = length(x);
    if (length == null) return null;
    BigDecimal divisor =
        y instanceof ValNumber number
            ? checked(number)
            : x.getClass() == y.getClass() ? length(y) : null;
    if (divisor == null || divisor.signum() == 0) return null;
    BigDecimal quotient = length.divide(divisor, DECIMAL128);
    return y instanceof ValNumber
        ? withLength(x, quotient)
        : new ValNumber(new scala.math.BigDecimal(quotient, DECIMAL128));
  }

  /// The difference of two times with offsets, or of a date and a date and time with an offset.
  static @Nullable Val difference(Val x, Val y) {
    if (x instanceof ValTime a && y instanceof ValTime b)
      return new ValDayTimeDuration(Duration.ofNanos(a.value().nanos() - b.value().nanos()));
    if (x instanceof ValDate a && y instanceof ValDateTime b)
      return new ValDayTimeDuration(Duration.between(b.value(), midnight(a)));
    if (x instanceof ValDateTime a && y instanceof ValDate b)
      return new ValDayTimeDuration(Duration.between(midnight(b), a.value()));
    return null;
  }

  /// Prepares a value, or each item of a list, for reading a property. The library rounds a
  /// negative duration down, so that `-PT59.5S` would have -1 minutes.
  static Val withWholeSeconds(Val value) {
    if (value instanceof ValList list)
      return Instants.map(list, TemporalArithmetic::withWholeSeconds);
    return value instanceof ValDayTimeDuration duration
            && duration.value().isNegative()
            && duration.value().toNanosPart() != 0
        ? new ValDayTimeDuration(Duration.ofSeconds(duration.value().toSeconds() + 1))
        : value;
  }

  private static ZonedDateTime midnight(ValDate date) {
    return date.value().atStartOfDay(ZoneOffset.UTC);
  }

  private static BigDecimal checked(ValNumber number) {
    Budget.current().check(number);
    return number.value().bigDecimal();
  }

  /// In seconds or months; `null` if the value is not a duration.
  private static @Nullable BigDecimal length(Val value) {
    return switch (value) {
      case ValDayTimeDuration duration ->
          BigDecimal.valueOf(duration.value().toSeconds())
              .add(BigDecimal.valueOf(duration.value().toNanosPart(), NANO_DIGITS));
      case ValYearMonthDuration period -> BigDecimal.valueOf(period.value().toTotalMonths());
      default -> null;
    };
  }

  private static Val withLength(Val kind, BigDecimal length) {
    if (kind instanceof ValYearMonthDuration) {
      // Rounded first, so that a year times 0.3333333333333333 has four months.
      long months = rounded(length, MONTH_DIGITS).longValue();
      return new ValYearMonthDuration(Period.of((int) (months / 12), (int) (months % 12), 0));
    }
    BigDecimal seconds = rounded(length, SECOND_DIGITS);
    long whole = seconds.longValue();
    long nanos = seconds.subtract(BigDecimal.valueOf(whole)).unscaledValue().longValue();
    return new ValDayTimeDuration(Duration.ofSeconds(whole, nanos));
  }

  /// Rounds to nine decimal places, without computing with the many zeros of an extreme number.
  private static BigDecimal rounded(BigDecimal length, int maxDigits) {
    int digits = length.precision() - length.scale();
    if (length.signum() == 0 || digits < -NANO_DIGITS) return BigDecimal.valueOf(0, NANO_DIGITS);
    if (digits > maxDigits) throw new ArithmeticException("The duration is too long");
    return length.setScale(NANO_DIGITS, RoundingMode.HALF_EVEN);
  }
}
