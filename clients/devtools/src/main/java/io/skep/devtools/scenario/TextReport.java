package io.skep.devtools.scenario;

import io.skep.analysis.scenario.ScenarioResult;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.cli.output.Controls;
import io.skep.devtools.scenario.TestResults.Coverage;
import io.skep.devtools.scenario.TestResults.OfFile;
import io.skep.devtools.scenario.TestResults.Timed;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Prints test results for a terminal. Positions have the form `FILE:LINE`, which editors link.
public final class TextReport {
  private TextReport() {}

  /// Prints the warnings, each scenario with its failures, the coverage and a summary.
  public static void print(TestResults results, PrintWriter out) {
    print(results, out, true);
  }

  /// Prints only the warnings, the failures and the summary.
  public static void printFailures(TestResults results, PrintWriter out) {
    print(results, out, false);
  }

  private static void print(TestResults results, PrintWriter out, boolean isComplete) {
    var text = new StringBuilder();
    for (String warning : results.warnings()) text.append("Warning: ").append(warning).append('\n');
    for (OfFile file : results.files()) {
      String lines = linesOf(file, isComplete);
      if (!lines.isEmpty()) text.append(file.path()).append('\n').append(lines.indent(2));
    }
    if (!text.isEmpty()) text.append('\n');
    for (Coverage coverage : isComplete ? results.coverage() : List.<Coverage>of())
      text.append(
          "Coverage of %s: %s\n".formatted(coverage.process().bpmnProcessId(), coverage.summary()));
    Controls.shown(text.append(summary(results)).toString())
        .lines()
        .map(String::stripTrailing)
        .forEach(out::println);
    out.flush();
  }

  private static String linesOf(OfFile file, boolean showsPassed) {
    var text = new StringBuilder();
    if (file.error() != null) text.append("ERROR ").append(located(file.path(), file.error()));
    for (Timed scenario : file.scenarios()) {
      ScenarioResult result = scenario.result();
      String name = result.scenario().name();
      if (!result.passed())
        text.append("FAIL  ")
            .append(name)
            .append('\n')
            .append(details(file.path(), result).indent(6));
      else if (showsPassed) text.append("ok    ").append(name).append('\n');
    }
    return text.toString();
  }

  /// The failures of a scenario, and the state in which it left its instance.
  public static String details(Path file, ScenarioResult result) {
    var lines = new ArrayList<String>();
    for (Failure failure : result.failures()) lines.add(located(file, failure));
    lines.addAll(result.situation());
    return String.join("\n", lines);
  }

  /// A failure with its position.
  public static String located(Path file, Failure failure) {
    return "%s:%d: %s".formatted(file, failure.line(), failure.message());
  }

  /// Such as `2 passed, 1 failed`.
  public static String summary(TestResults results) {
    long failed = results.failedCount();
    String counts = "%d passed, %d failed".formatted(results.scenarioCount() - failed, failed);
    long errors = results.errorCount();
    if (errors == 0) return counts;
    return "%s, %d %s"
        .formatted(counts, errors, errors == 1 ? "file has an error" : "files have errors");
  }
}
