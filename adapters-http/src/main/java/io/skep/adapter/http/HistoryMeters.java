package io.skep.adapter.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.skep.port.in.HistoryMoves;
import io.skep.port.in.HistoryMoves.MoveReport;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Tells when process instances cannot leave a broker's history for where they are kept next.
@Singleton
final class HistoryMeters {
  private final HistoryMoves moves;
  private final MultiGauge waiting;

  @Inject
  HistoryMeters(MeterRegistry registry, Optional<HistoryMoves> moves) {
    this.moves = moves.orElse(List::of);
    waiting =
        MultiGauge.builder("skep_history_move_waiting")
            .description("For how long moves to PostgreSQL, or deletions there, have failed")
            .baseUnit("seconds")
            .register(registry);
  }

  /// To be called before a scrape.
  void refresh() {
    waiting.register(
        moves.all().stream()
            .map(
                report ->
                    Row.of(
                        Tags.of("partition", Integer.toString(report.partitionId())),
                        report.waitingMs() / 1_000.0))
            .collect(Collectors.toList()),
        true);
  }

  /// What is in the way, empty if nothing is.
  String problems() {
    return moves.all().stream()
        .filter(report -> !report.problem().isEmpty())
        .map(HistoryMeters::problem)
        .collect(Collectors.joining("; "));
  }

  private static String problem(MoveReport report) {
    return "for %d seconds partition %d %s"
        .formatted(report.waitingMs() / 1_000, report.partitionId(), report.problem());
  }
}
