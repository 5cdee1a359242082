package io.skep.cli.rollout;

import java.math.BigDecimal;
import java.math.RoundingMode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Percentages as people type and read them.
public final class Percent implements ITypeConverter<BigDecimal> {
  private static final BigDecimal ALL = BigDecimal.valueOf(100);

  @Override
  public BigDecimal convert(String text) {
    if (text.matches("\\d{1,3}(\\.\\d{1,2})? ?%?")) {
      var percent = new BigDecimal(text.replace("%", "").strip());
      if (percent.compareTo(ALL) <= 0) return percent;
    }
    throw new TypeConversionException(
        "'%s' is not a percentage. Use a number from 0 to 100 with at most two decimals"
            .formatted(text));
  }

  static String text(BigDecimal percent) {
    return percent.stripTrailingZeros().toPlainString() + " %";
  }

  /// A count with its share of a total, such as `3 (7.5 %)`.
  static String ofCount(long count, long total) {
    if (count == 0 || total == 0) return "%,d".formatted(count);
    BigDecimal share =
        ALL.multiply(BigDecimal.valueOf(count))
            .divide(BigDecimal.valueOf(total), 2, RoundingMode.HALF_UP);
    return "%,d (%s)".formatted(count, text(share));
  }
}
