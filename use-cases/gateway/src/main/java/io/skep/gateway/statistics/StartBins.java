package io.skep.gateway.statistics;

import static io.skep.domain.view.ProcessInstanceFields.START_DATE;

import io.skep.domain.search.Bins;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;

/// A period in which instances started, divided into bins of equal width.
///
/// @param firstMs epoch milliseconds
/// @param lastMs epoch milliseconds, inclusive and not before `firstMs`
record StartBins(long firstMs, long lastMs) {
  private static final int MAX_BINS = 2_000;

  long widthMs() {
    return Math.ceilDiv(lastMs - firstMs + 1, MAX_BINS);
  }

  int size() {
    return indexOf(lastMs) + 1;
  }

  /// The bin of a time within the period.
  int indexOf(long timeMs) {
    return Math.toIntExact((timeMs - firstMs) / widthMs());
  }

  /// The number of bins, from the first, whose instances had all started at this time.
  int startedBy(long timeMs) {
    if (timeMs >= lastMs) return size();
    return timeMs < firstMs ? 0 : indexOf(timeMs + 1);
  }

  Condition condition() {
    return Condition.all(
        START_DATE.compare(Operator.GREATER_OR_EQUAL, firstMs),
        START_DATE.compare(Operator.LESS_OR_EQUAL, lastMs));
  }

  Bins bins() {
    return new Bins.OfDate(START_DATE, firstMs, widthMs());
  }
}
