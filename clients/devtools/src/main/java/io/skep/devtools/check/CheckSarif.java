package io.skep.devtools.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.CheckReport.Exploration;
import io.skep.analysis.check.Finding;
import io.skep.analysis.check.PathStep;
import io.skep.analysis.check.Rule;
import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;

/// Writes a report in SARIF 2.1.0, which code review tools show next to the changed lines.
final class CheckSarif {
  private CheckSarif() {}

  static ObjectNode of(CheckReport report) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    root.put("$schema", "https://json.schemastore.org/sarif-2.1.0.json").put("version", "2.1.0");
    ObjectNode run = root.putArray("runs").addObject();
    ArrayNode rules =
        run.putObject("tool").putObject("driver").put("name", "skep check").putArray("rules");
    for (Rule rule : Rule.values()) {
      ObjectNode entry = rules.addObject().put("id", rule.id());
      entry.putObject("shortDescription").put("text", rule.description());
      entry.putObject("defaultConfiguration").put("level", rule.severity());
    }
    ArrayNode results = run.putArray("results");
    for (Finding finding : report.findings()) {
      // Code review tools drop a result without a location.
      String file = finding.file().isEmpty() ? report.files().getFirst() : finding.file();
      addResult(results.addObject(), finding, file);
    }
    ArrayNode notes =
        run.putArray("invocations")
            .addObject()
            .put("executionSuccessful", true)
            .putArray("toolExecutionNotifications");
    for (Exploration search : report.searches()) {
      if (search.isComplete()) continue;
      ObjectNode note = notes.addObject().put("level", "note");
      putMessage(note, CheckText.stoppedEarly(search));
      putLocation(note.putArray("locations").addObject(), search.file(), search.line());
    }
    return root;
  }

  private static void addResult(ObjectNode result, Finding finding, String file) {
    result.put("ruleId", finding.rule().id()).put("level", finding.severity());
    putMessage(result, finding.message());
    ObjectNode location = result.putArray("locations").addObject();
    putLocation(location, file, finding.line());
    if (!finding.elementId().isEmpty())
      location.putArray("logicalLocations").addObject().put("name", finding.elementId());
    if (finding.path().isEmpty()) return;
    ArrayNode steps =
        result
            .putArray("codeFlows")
            .addObject()
            .putArray("threadFlows")
            .addObject()
            .putArray("locations");
    for (PathStep step : finding.path()) {
      ObjectNode stepLocation = steps.addObject().putObject("location");
      putLocation(stepLocation, file, step.line());
      putMessage(stepLocation, step.text());
    }
  }

  /// In a SARIF message, brackets make a link and braces a placeholder.
  private static void putMessage(ObjectNode owner, String text) {
    String escaped = text.replaceAll("[\\[\\]]", "\\\\$0").replaceAll("[{}]", "$0$0");
    owner.putObject("message").put("text", escaped);
  }

  private static void putLocation(ObjectNode location, String file, int line) {
    ObjectNode physical = location.putObject("physicalLocation");
    physical.putObject("artifactLocation").put("uri", uriOf(Path.of(file)));
    physical.putObject("region").put("startLine", Math.max(1, line));
  }

  /// A relative path stays relative, so that it matches the path in a repository.
  private static String uriOf(Path file) {
    if (file.isAbsolute()) return file.toUri().toASCIIString();
    try {
      String path = "/" + file.toString().replace(File.separatorChar, '/');
      return new URI(null, null, path, null).toASCIIString().substring(1).replace(":", "%3A");
    } catch (URISyntaxException e) {
      throw new IllegalStateException("Expected a URI for the path '%s'".formatted(file), e);
    }
  }
}
