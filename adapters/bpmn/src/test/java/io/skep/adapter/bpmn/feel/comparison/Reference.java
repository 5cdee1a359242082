package io.skep.adapter.bpmn.feel.comparison;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// Computes in plain Java what the standard defines for the operations in which KIE differs from
/// it, so that Skep's result is still checked. The methods return `null` for other operations.
final class Reference {
  private Reference() {}

  static Object byEquality(Difference d) {
    Object first = d.operand(0);
    Object second = d.operand(1);
    if (d.is("#number in #", "#string in", "#context in", "#context ::"))
      return second instanceof List<?> items ? items.contains(first) : null;
    if (!(first instanceof List<?> list)) return null;
    if (d.is("list contains(#")) return list.contains(second);
    if (d.is("list contains([#contexts", "#list =")) return list.equals(second);
    if (d.is("distinct values")) return union(list, List.of());
    if (d.is("union") && second instanceof List<?> other) return union(list, other);
    if (d.is("#numbers :: count(union"))
      return union(list, List.of(BigDecimal.ONE)).size() > ((BigDecimal) second).intValue();
    if (d.is("index of"))
      return IntStream.range(0, list.size())
          .filter(i -> Objects.equals(list.get(i), second))
          .mapToObj(i -> number(i + 1L))
          .toList();
    return d.is("mode") && !list.contains(null) ? mode(list) : null;
  }

  private static List<Object> union(List<?> first, List<?> second) {
    var all = new ArrayList<Object>(first);
    all.addAll(second);
    return all.stream().distinct().toList();
  }

  private static List<Object> mode(List<?> list) {
    int most = list.stream().mapToInt(item -> Collections.frequency(list, item)).max().orElse(0);
    return union(list, List.of()).stream()
        .filter(item -> Collections.frequency(list, item) == most)
        .sorted(Reference::order)
        .toList();
  }

  static Object byOrder(Difference d) {
    if (d.operand(0) instanceof List<?> list) {
      if (!d.is("min(#strings", "max(#strings", "sort(#strings") || list.contains(null))
        return null;
      List<?> sorted = list.stream().sorted(Reference::order).toList();
      return d.is("sort") ? sorted : d.is("min") ? sorted.getFirst() : sorted.getLast();
    }
    if (!d.term().form().matches("#[a-z]+ (:: )?[<>=]+ #[a-z]+") || d.operands().contains(null))
      return null;
    int order = order(d.operand(0), d.operand(1));
    return d.term().form().contains(order < 0 ? "<" : order > 0 ? ">" : "=");
  }

  @SuppressWarnings("unchecked")
  static int order(Object x, Object y) {
    return switch (x) {
      case String text ->
          Arrays.compare(text.codePoints().toArray(), ((String) y).codePoints().toArray());
      case OffsetTime time ->
          time.isBefore((OffsetTime) y) ? -1 : time.isAfter((OffsetTime) y) ? 1 : 0;
      case ZonedDateTime dateTime ->
          dateTime.toInstant().compareTo(((ZonedDateTime) y).toInstant());
      default -> ((Comparable<Object>) x).compareTo(y);
    };
  }

  /// A part of a duration, or what gives the duration back.
  static Object ofDuration(Difference d) {
    if (d.is("duration(string")) return d.operand(0);
    if (d.operand(0) instanceof Period period) {
      if (d.is("abs")) return period.isNegative() ? period.negated() : period;
      if (d.is("string")) return period.isNegative() ? "-" + period.negated() : period.toString();
      if (d.is("#months.years")) return number(period.getYears());
      return d.is("#months.months") ? number(period.getMonths()) : null;
    }
    Duration length = ((Duration) d.operand(0)).abs();
    if (d.is("string") && d.skep() instanceof String text)
      return Duration.parse(text).equals(d.operand(0)) ? text : null;
    return switch (d.term().form()) {
      case "#days.days" -> number(-length.toDaysPart());
      case "#days.hours" -> number(-length.toHoursPart());
      case "#days.minutes" -> number(-length.toMinutesPart());
      case "#days.seconds" -> number(-length.toSecondsPart());
      default -> null;
    };
  }

  /// Whether Skep has the product or quotient of a duration, as far as a float can check it, or
  /// fails because it is too long.
  static boolean hasScaledDuration(Difference d) {
    String form = d.term().form();
    if (!form.matches("#[a-z]+ [*/] #[a-z]+") || !form.matches(".*#(days|months).*")) return false;
    double x = length(d.operand(0));
    double y = length(d.operand(1));
    double exact = form.contains("*") ? x * y : x / y;
    if (d.hasFailed()) return Math.abs(exact) >= (form.contains("days") ? 1e18 : 1e10);
    double lost = d.skep() instanceof Period ? 1 : d.skep() instanceof Duration ? 1e-9 : 0;
    return Math.abs(length(d.skep()) - exact) <= lost + 1e-14 * Math.abs(exact);
  }

  static Object modulo(Difference d) {
    if (!(d.operand(0) instanceof BigDecimal x && d.operand(1) instanceof BigDecimal y))
      return null;
    if (y.signum() == 0) return null;
    BigDecimal whole = x.divide(y, 0, RoundingMode.FLOOR).multiply(y);
    BigDecimal rest = x.subtract(whole);
    return (x.signum() == y.signum() ? rest : rest.round(MathContext.DECIMAL128))
        .stripTrailingZeros();
  }

  private static double length(Object value) {
    return switch (value) {
      case Duration span when span.isNegative() -> -length(span.negated());
      case Duration span -> span.toSeconds() + span.toNanosPart() / 1e9;
      case Period period -> (double) period.toTotalMonths();
      case BigDecimal number -> number.doubleValue();
      case null, default -> Double.NaN;
    };
  }

  private static BigDecimal number(long value) {
    return BigDecimal.valueOf(value).stripTrailingZeros();
  }
}
