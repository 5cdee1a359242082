package io.skep.cli.rollout;

import io.skep.api.ProblemCode;
import io.skep.api.model.ComparedIncidentType;
import io.skep.api.model.ComparedMeasure;
import io.skep.api.model.ComparedVersion;
import io.skep.api.model.VersionComparison;
import io.skep.cli.argument.TimeSpans;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.output.Table;
import java.util.TreeSet;
import java.util.function.Function;

/// Shows two versions side by side. All verdicts are the server's.
final class ComparisonReport {
  private final VersionComparison comparison;
  private final ComparedVersion baseline;
  private final ComparedVersion candidate;
  private final Table table;

  private ComparisonReport(VersionComparison comparison) {
    this.comparison = comparison;
    baseline = comparison.baseline();
    candidate = comparison.candidate();
    table =
        new Table(
            "MEASURE",
            "VERSION " + baseline.version(),
            "VERSION " + candidate.version(),
            "VERDICT");
  }

  static void print(VersionComparison comparison, Output output) {
    output.say("Instances that started since %s:", Output.time(comparison.since()));
    output.table(new ComparisonReport(comparison).filled());
    output.say("%s", Table.whole(comparison.summary()));
    StatusReport.warn(comparison.warnings(), output);
  }

  /// Whether the server has refused a comparison because it has nothing to compare or no history,
  /// or because the user may not read the instances.
  static boolean isUnavailable(Problem.Refusal refusal) {
    return refusal.isOtherState()
        || refusal.isForbidden()
        || refusal.hasCode(ProblemCode.HISTORY_DISABLED);
  }

  /// Whether the candidate is clearly worse than the baseline in any measure.
  static boolean isWorse(VersionComparison comparison) {
    return comparison.verdict().equals("WORSE");
  }

  private Table filled() {
    add("Instances", each -> "%,d".formatted(each.instances()));
    add("Running", each -> Percent.ofCount(each.running(), each.instances()));
    add("Completed", each -> Percent.ofCount(each.completed(), each.instances()));
    if (baseline.migrated() + candidate.migrated() > 0)
      add("Migrated later", each -> Percent.ofCount(each.migrated(), each.instances()));
    for (ComparedMeasure measure : comparison.measures()) {
      switch (measure.measure()) {
        case "DURATION" -> addDurations(measure);
        case "INCIDENTS" -> addIncidents(measure);
        default -> addCounts(measure);
      }
    }
    return table;
  }

  private void addCounts(ComparedMeasure measure) {
    table.wholeRow(
        measure.label(),
        Percent.ofCount(measure.baselineValue(), baseline.instances()),
        Percent.ofCount(measure.candidateValue(), candidate.instances()),
        measure.text());
  }

  private void addIncidents(ComparedMeasure measure) {
    addCounts(measure);
    var types = new TreeSet<String>();
    for (var each : baseline.incidentTypes()) types.add(each.errorType());
    for (var each : candidate.incidentTypes()) types.add(each.errorType());
    for (String type : types)
      add("  " + type, each -> Percent.ofCount(withIncident(each, type), each.instances()));
  }

  private static long withIncident(ComparedVersion version, String type) {
    return version.incidentTypes().stream()
        .filter(each -> each.errorType().equals(type))
        .mapToLong(ComparedIncidentType::instances)
        .sum();
  }

  private void addDurations(ComparedMeasure measure) {
    table.wholeRow(
        measure.label(),
        duration(measure.hasBaselineValue(), measure.baselineValue()),
        duration(measure.hasCandidateValue(), measure.candidateValue()),
        measure.text());
    add("  95th percentile", each -> duration(each.hasP95Ms(), each.p95Ms()));
    add("  Maximum", each -> duration(each.hasMaxMs(), each.maxMs()));
  }

  private static String duration(boolean exists, long ms) {
    return exists ? TimeSpans.text(ms) : "-";
  }

  private void add(String label, Function<ComparedVersion, String> value) {
    table.wholeRow(label, value.apply(baseline), value.apply(candidate), "");
  }
}
