package io.skep.converter.report;

import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import io.skep.converter.xml.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Turns the text with which a deployment refuses a converted file into findings.
public final class Refusals {
  /// A path such as "pay > extensionElements > ioMapping" begins with the id.
  private static final Pattern PLACE = Pattern.compile("- (?:Element|Process): (.*)");

  private static final String ERROR = "- ERROR: ";
  private static final String PREFIX = "Deployment would reject it: ";

  private Refusals() {}

  /// Leaves out elements that have an error already, which says better what to do.
  ///
  /// @param definitions as converted: its elements know their lines in the file that was read
  public static void add(String refusal, Element definitions, Report report) {
    Set<String> explained =
        report.findings().stream()
            .filter(finding -> finding.severity() == Severity.ERROR)
            .map(Finding::elementId)
            .collect(Collectors.toSet());
    var byId = new HashMap<String, Element>();
    for (Element each : definitions.tree()) byId.putIfAbsent(each.id(), each);
    List<String> parts = refusal.lines().map(String::strip).toList();
    if (parts.stream().noneMatch(part -> part.startsWith(ERROR))) {
      // The parser's: its lines are those of the result.
      String problem = String.join(" ", parts);
      report.add(
          new Finding(
              Severity.ERROR,
              "",
              0,
              PREFIX + problem,
              "Fix the model. Line numbers refer to the converted file."));
      return;
    }
    Element at = definitions;
    for (String part : parts) {
      Matcher place = PLACE.matcher(part);
      if (place.matches()) at = follow(place.group(1), byId, definitions);
      if (!part.startsWith(ERROR) || explained.contains(Report.idOf(at))) continue;
      String problem = part.substring(ERROR.length());
      report.error(at, PREFIX + problem, adviceFor(problem));
    }
  }

  /// Follows a path as far as it is unambiguous, so that a finding has the element's own line.
  private static Element follow(String path, Map<String, Element> byId, Element definitions) {
    List<String> steps = List.of(path.split(" > ", -1));
    Element at = byId.getOrDefault(steps.getFirst(), definitions);
    for (String name : steps.subList(1, steps.size())) {
      List<Element> found =
          at.children().stream().filter(each -> each.is(name) && each.id().isEmpty()).toList();
      if (found.size() != 1) break;
      at = found.getFirst();
    }
    return at;
  }

  private static String adviceFor(String problem) {
    if (problem.contains("straight-through"))
      return "Put a task with a job, or a timer, into the loop.";
    if (problem.contains("at least 2 outgoing"))
      return "Remove the gateway: its one event waits by itself.";
    if (problem.contains("failed to parse expression")) return "Correct the FEEL.";
    return "Change the model so that it deploys.";
  }
}
