package io.skep.domain.search;

import io.skep.domain.search.Bins.OfDuration;
import io.skep.domain.search.Bins.OfDuration.Range;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import org.jspecify.annotations.Nullable;

/// Computes in Java the bins that the databases compute in SQL.
public final class ExpectedBins {
  private ExpectedBins() {}

  /// Returns the lowest value of an item's bin in milliseconds, or `null` if the item lacks a date.
  public static @Nullable Long of(Bins bins, Hit item) {
    return switch (bins) {
      case Bins.OfExtreme(Field date, _) -> (Long) item.value(date);
      case Bins.OfDate(Field date, long fromMs, long widthMs) ->
          item.value(date) instanceof Long ms ? fromMs + (ms - fromMs) / widthMs * widthMs : null;
      case OfDuration(Field start, Field end) ->
          item.value(start) instanceof Long from && item.value(end) instanceof Long to
              ? floor(to - from)
              : null;
    };
  }

  /// Returns the lowest value of a duration's bin, both in milliseconds.
  public static long floor(long durationMs) {
    if (durationMs < 0) return 0;
    Range range =
        OfDuration.RANGES.stream()
            .filter(each -> durationMs < each.belowMs())
            .findFirst()
            .orElse(OfDuration.RANGES.getLast());
    return durationMs / range.widthMs() * range.widthMs();
  }
}
