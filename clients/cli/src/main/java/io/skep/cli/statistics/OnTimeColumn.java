package io.skep.cli.statistics;

import io.skep.api.model.OnTime;
import io.skep.cli.output.Table;
import java.util.stream.Stream;

/// The share of completed instances that have met their target time.
final class OnTimeColumn {
  private OnTimeColumn() {}

  /// Adds the column, unless no row has a target time.
  static void addTo(Table table, Stream<OnTime> rows) {
    table.optionalColumn("ON TIME", rows.map(OnTimeColumn::text).toList());
  }

  /// Rounded down, so that 100% means all.
  private static String text(OnTime onTime) {
    if (onTime.total() == 0) return "";
    return "%d%% (%d of %d)"
        .formatted(100 * onTime.count() / onTime.total(), onTime.count(), onTime.total());
  }
}
