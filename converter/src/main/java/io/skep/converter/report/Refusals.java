package io.skep.converter.report;

import io.skep.converter.Finding;
import io.skep.converter.Finding.Severity;
import io.skep.converter.xml.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Turns the text with which a deployment refuses a converted file into findings.
public final class Refusals {
  private static final String ELEMENT = "- Element: ";
  private static final String ERROR = "- ERROR: ";
  private static final String ADVICE = "Change the model so that it deploys.";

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
    var lines = new HashMap<String, Integer>();
    for (Element each : definitions.tree()) lines.putIfAbsent(each.id(), each.line());
    List<String> parts = refusal.lines().map(String::strip).toList();
    if (parts.stream().noneMatch(part -> part.startsWith(ERROR)))
      parts = List.of(ERROR + String.join(" ", parts));
    String id = "";
    for (String part : parts) {
      // A path such as "pay > extensionElements > ioMapping" begins with the id.
      if (part.startsWith(ELEMENT)) id = part.substring(ELEMENT.length()).replaceFirst(" > .*", "");
      if (!part.startsWith(ERROR) || explained.contains(id)) continue;
      String message = "A deployment refuses it: " + part.substring(ERROR.length());
      report.add(
          new Finding(
              Severity.ERROR, id, id.isEmpty() ? 0 : lines.getOrDefault(id, 0), message, ADVICE));
    }
  }
}
