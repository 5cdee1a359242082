package io.skep.adapter.history.sql;

import io.skep.domain.search.Bins;
import io.skep.domain.search.Bins.OfDuration;
import io.skep.domain.view.field.Field;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Translates the [Bins] of a histogram to SQL, in integer arithmetic that all databases share.
public final class BinSql {
  private BinSql() {}

  /// @param value gives the expression for a field
  static String of(Bins bins, Function<Field, String> value) {
    return switch (bins) {
      case Bins.OfDate(Field date, long fromMs, long widthMs) ->
          "(" + fromMs + ") + " + floor("(" + value.apply(date) + " - (" + fromMs + "))", widthMs);
      case Bins.OfExtreme(Field date, boolean isLatest) ->
          (isLatest ? "max(" : "min(") + value.apply(date) + ")";
      case OfDuration(Field start, Field end) ->
          duration("(" + value.apply(end) + " - " + value.apply(start) + ")");
    };
  }

  /// Computes in memory what [#of] computes in SQL.
  ///
  /// @param value gives the value of a field
  /// @return `null` if a date is missing
  public static @Nullable Long binOf(Bins bins, Function<Field, @Nullable Object> value) {
    return switch (bins) {
      case Bins.OfDate(Field date, long fromMs, long widthMs) ->
          value.apply(date) instanceof Long ms
              ? (Long) (fromMs + (ms - fromMs) / widthMs * widthMs)
              : null;
      case Bins.OfExtreme(Field date, _) -> (Long) value.apply(date);
      case OfDuration(Field start, Field end) ->
          value.apply(start) instanceof Long from && value.apply(end) instanceof Long to
              ? (Long) durationBin(Math.max(0, to - from))
              : null;
    };
  }

  private static long durationBin(long ms) {
    for (OfDuration.Range range : OfDuration.RANGES)
      if (ms < range.belowMs()) return ms - ms % range.widthMs();
    return ms - ms % OfDuration.RANGES.getLast().widthMs();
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
