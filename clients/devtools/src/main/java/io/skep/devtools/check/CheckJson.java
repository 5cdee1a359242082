package io.skep.devtools.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.analysis.check.CheckReport;
import io.skep.analysis.check.CheckReport.Exploration;
import io.skep.analysis.check.Finding;
import io.skep.analysis.check.PathStep;
import org.jspecify.annotations.Nullable;

/// Writes a report as JSON. What is not known is `null`.
final class CheckJson {
  private CheckJson() {}

  static ObjectNode of(CheckReport report) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    report.files().forEach(root.putArray("files")::add);
    root.put("errors", report.errors()).put("warnings", report.warnings());
    ArrayNode findings = root.putArray("findings");
    for (Finding finding : report.findings()) {
      ArrayNode path =
          findings
              .addObject()
              .put("severity", finding.severity())
              .put("rule", finding.rule().id())
              .put("file", orNull(finding.file()))
              .put("line", orNull(finding.line()))
              .put("processId", orNull(finding.processId()))
              .put("elementId", orNull(finding.elementId()))
              .put("message", finding.message())
              .putArray("path");
      for (PathStep step : finding.path())
        path.addObject()
            .put("action", step.action().name())
            .put("elementId", step.elementId())
            .put("code", orNull(step.code()))
            .put("line", orNull(step.line()))
            .put("text", step.text());
    }
    ArrayNode searches = root.putArray("searches");
    for (Exploration search : report.searches())
      searches
          .addObject()
          .put("file", search.file())
          .put("processId", search.processId())
          .put("states", search.states())
          .put("complete", search.isComplete())
          .put("reason", orNull(search.stoppedEarly()));
    return root;
  }

  private static @Nullable String orNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private static @Nullable Integer orNull(int line) {
    return line == 0 ? null : line;
  }
}
