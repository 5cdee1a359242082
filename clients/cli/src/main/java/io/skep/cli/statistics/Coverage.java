package io.skep.cli.statistics;

import io.skep.api.View;
import io.skep.api.model.HistoryLoss;
import io.skep.cli.output.Output;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// What the figures of a period may lack.
///
/// @param oldestEndDate empty if the history has no ended instance
record Coverage(boolean isIncomplete, List<HistoryLoss> losses, String oldestEndDate) {

  /// @param answer of durations or of throughput, which report this in the same properties
  static Coverage of(View answer) {
    var figures = new io.skep.api.model.Throughput(answer.json());
    return new Coverage(figures.isIncomplete(), figures.losses(), figures.oldestEndDate());
  }

  /// One line for each reason why instances are missing; none if the period is complete.
  List<String> warnings() {
    return losses.stream()
        .collect(Collectors.groupingBy(HistoryLoss::cause, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(each -> warning(each.getFirst(), each.getLast()))
        .toList();
  }

  private static String warning(HistoryLoss first, HistoryLoss last) {
    String to = Output.time(last.to());
    return switch (first.cause()) {
      case "RETENTION" ->
          "Incomplete: the retention may have removed instances that ended by %s".formatted(to);
      case "DELETION" ->
          "Incomplete: deleted instances that ran %s %s are not counted"
              .formatted(
                  first.hasFrom() ? "between " + Output.time(first.from()) + " and" : "before", to);
      case "GAP" ->
          "The history has a gap in this period. Instances that ended during the gap are not counted";
      default -> "Possibly incomplete: a broker cannot report whether instances are missing";
    };
  }

  /// Prints the warnings, or else where the history begins if that is after the period's start.
  void print(long fromMs, Output output) {
    var lines = new ArrayList<>(warnings());
    if (losses.isEmpty()
        && !oldestEndDate.isEmpty()
        && Instant.parse(oldestEndDate).toEpochMilli() > fromMs)
      lines.add("The history has no instance that ended before " + Output.time(oldestEndDate));
    lines.forEach(line -> output.say("%s", line));
  }
}
