package io.skep.analysis.check;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.expression.SourcePosition;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The lines and names of a file's elements. The file is scanned when the first one is needed.
final class SourceFile {
  private static final SourcePosition UNKNOWN = new SourcePosition(0, "");

  private final Resource file;
  private final ProcessReader reader;
  private @Nullable Map<String, SourcePosition> positions;

  SourceFile(Resource file, ProcessReader reader) {
    this.file = file;
    this.reader = reader;
  }

  String name() {
    return file.name();
  }

  /// From 1; 0 if no element has the ID.
  int line(String id) {
    return position(id).line();
  }

  /// The quoted name of an element, or its quoted ID if it has no name.
  String label(String id) {
    String name = position(id).name().strip().replaceAll("\\s+", " ");
    return "'" + (name.isEmpty() ? id : name) + "'";
  }

  /// A finding that needs no run.
  Finding finding(Rule rule, String processId, String elementId, String message) {
    return finding(rule, processId, elementId, message, List.of());
  }

  Finding finding(
      Rule rule, String processId, String elementId, String message, List<PathStep> path) {
    return new Finding(rule, name(), line(elementId), processId, elementId, message, path);
  }

  private SourcePosition position(String id) {
    if (positions == null) positions = reader.positions(file);
    return positions.getOrDefault(id, UNKNOWN);
  }
}
