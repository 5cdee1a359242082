package io.skep.devtools.scenario;

import static io.skep.devtools.scenario.Markup.escaped;

import io.skep.analysis.scenario.ScenarioResult;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.devtools.scenario.TestResults.OfFile;
import io.skep.devtools.scenario.TestResults.Timed;
import java.util.List;
import java.util.Locale;

/// Writes test results as JUnit XML, with one test suite for each scenario file.
final class JUnitReport {
  private JUnitReport() {}

  static String of(TestResults results) {
    var xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    xml.append(
        "<testsuites name=\"skep test\" tests=\"%d\" failures=\"%d\" errors=\"%d\">\n"
            .formatted(
                results.scenarioCount() + results.errorCount(),
                results.failedCount(),
                results.errorCount()));
    for (OfFile file : results.files()) appendSuite(file, results.warnings(), xml);
    return xml.append("</testsuites>\n").toString();
  }

  private static void appendSuite(OfFile file, List<String> warnings, StringBuilder xml) {
    Failure error = file.error();
    int errors = error == null ? 0 : 1;
    xml.append(
        "  <testsuite name=\"%s\" tests=\"%d\" failures=\"%d\" errors=\"%d\" skipped=\"0\" time=\"%s\">\n"
            .formatted(
                escaped(file.path().toString()),
                file.scenarios().size() + errors,
                file.scenarios().stream().filter(one -> !one.result().passed()).count(),
                errors,
                seconds(file.scenarios().stream().mapToLong(Timed::nanos).sum())));
    if (error != null) {
      String problem = problem("error", error, TextReport.located(file.path(), error));
      xml.append(
          testCase(file, String.valueOf(file.path().getFileName()), error.line(), 0, problem));
    }
    for (Timed scenario : file.scenarios()) {
      ScenarioResult result = scenario.result();
      String problem =
          result.passed()
              ? ""
              : problem(
                  "failure", result.failures().getFirst(), TextReport.details(file.path(), result));
      xml.append(
          testCase(
              file, result.scenario().name(), result.scenario().line(), scenario.nanos(), problem));
    }
    if (!warnings.isEmpty())
      xml.append(
          "    <system-err>%s</system-err>\n".formatted(escaped(String.join("\n", warnings))));
    xml.append("  </testsuite>\n");
  }

  private static String testCase(OfFile file, String name, int line, long nanos, String content) {
    String path = escaped(file.path().toString());
    return "    <testcase name=\"%s\" classname=\"%s\" file=\"%s\" line=\"%d\" time=\"%s\">%s</testcase>\n"
        .formatted(escaped(name), path, path, line, seconds(nanos), content);
  }

  private static String problem(String tag, Failure first, String details) {
    String message = first.message().lines().findFirst().orElse("");
    return "<%s message=\"%s\">%s</%s>".formatted(tag, escaped(message), escaped(details), tag);
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
  }
}
