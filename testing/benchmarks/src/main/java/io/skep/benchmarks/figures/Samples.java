package io.skep.benchmarks.figures;

import java.math.BigDecimal;
import java.math.MathContext;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/// The values of one figure, one for each round.
final class Samples {
  private final List<Double> values = new ArrayList<>();

  void add(double value) {
    values.add(value);
  }

  /// Divides each value by that of the same round, so that a slow phase of the machine cancels out.
  Samples relativeTo(Samples base) {
    var ratios = new Samples();
    for (int round = 0; round < values.size(); round++)
      ratios.add(values.get(round) / base.values.get(round));
    return ratios;
  }

  double median() {
    List<Double> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  /// The median, followed by the range if there was more than one round.
  @Override
  public String toString() {
    if (values.size() == 1) return rounded(median());
    return "%s (%s to %s)"
        .formatted(
            rounded(median()), rounded(Collections.min(values)), rounded(Collections.max(values)));
  }

  /// Rounds to two significant digits, since the rounds never agree on a third.
  static String rounded(double value) {
    var format = new DecimalFormat("#,##0.####", DecimalFormatSymbols.getInstance(Locale.ROOT));
    return format.format(new BigDecimal(value, new MathContext(2)));
  }
}
