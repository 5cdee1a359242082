package io.skep.adapter.history.sql;

import io.skep.domain.search.Bins;
import io.skep.domain.search.Bins.OfDuration;
import io.skep.domain.view.field.Field;
import java.util.function.Function;

/// Translates the [Bins] of a histogram to SQL, in integer arithmetic that all databases share.
final class BinSql {
  private BinSql() {}

  /// @param value gives the expression for a field
  static String of(Bins bins, Function<Field, String> value) {
    return switch (bins) {
      case Bins.OfDate(Field date, long fromMs, long widthMs) ->
          "(" + fromMs + ") + " + floor("(" + value.apply(date) + " - (" + fromMs + "))", widthMs);
      case OfDuration(Field start, Field end) ->
          duration("(" + value.apply(end) + " - " + value.apply(start) + ")");
    };
  }

  private static String duration(String ms) {
    var sql = new StringBuilder("CASE WHEN " + ms + " < 0 THEN 0");
    for (OfDuration.Range range : OfDuration.RANGES)
      sql.append(" WHEN " + ms + " < " + range.belowMs() + " THEN " + floor(ms, range.widthMs()));
    return sql + " ELSE " + floor(ms, OfDuration.RANGES.getLast().widthMs()) + " END";
  }

  private static String floor(String ms, long widthMs) {
    return ms + " / " + widthMs + " * " + widthMs;
  }
}
