package io.skep.converter.bpmn;

import io.skep.converter.report.Report;
import io.skep.converter.xml.Element;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Turns `failedJobRetryTimeCycle` into the retries and back-offs of an element's jobs.
final class Retries {
  private static final Pattern CYCLE = Pattern.compile("R(\\d{1,9})/([^/,]+)");

  private Retries() {}

  /// Runs after the element's jobs are made.
  ///
  /// @param isExternal whether it is an external task, whose worker has always chosen the retries
  static void convert(Element node, boolean isExternal, Report report) {
    for (Element cycle : Model.takeExtensions(node, "failedJobRetryTimeCycle")) {
      List<Element> jobs =
          Model.extensionElements(node).tree().stream()
              .filter(each -> each.namespace().equals(Model.ZEEBE))
              .filter(each -> each.name().matches("taskDefinition|(execution|task)Listener"))
              .filter(each -> !isExternal || !each.is("taskDefinition"))
              .toList();
      if (jobs.isEmpty() || cycle.text().isEmpty()) continue;
      Matcher repeated = CYCLE.matcher(cycle.text());
      boolean isCycle = repeated.matches();
      List<String> pauses =
          List.of((isCycle ? repeated.group(2) : cycle.text()).split("\\s*,\\s*"));
      if (pauses.isEmpty() || !pauses.stream().allMatch(Retries::isDuration)) {
        report.review(
            cycle,
            "The retry cycle %s is neither a count with a duration nor a list of durations, so jobs have 3 retries and no backoff."
                .formatted(Report.quote(cycle.text())),
            "Set 'retries', and the property skep.retry.backoff.");
        continue;
      }
      int retries = isCycle ? Math.max(1, Integer.parseInt(repeated.group(1))) : pauses.size() + 1;
      jobs.forEach(job -> job.set("retries", String.valueOf(retries)));
      if (!isExternal) Model.addProperty(node, "skep.retry.backoff", String.join(",", pauses));
    }
  }

  private static boolean isDuration(String text) {
    try {
      return !Duration.parse(text).isNegative();
    } catch (DateTimeParseException _) {
      return false;
    }
  }
}
