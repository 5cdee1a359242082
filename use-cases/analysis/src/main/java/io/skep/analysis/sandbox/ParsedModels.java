package io.skep.analysis.sandbox;

import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.Expression;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelReference;
import io.skep.domain.expression.ProcessReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A reader that parses each file once, so that many sandboxes can deploy the same files cheaply.
/// It keeps everything that it has read. Not thread-safe.
public final class ParsedModels implements ProcessReader {
  private final ProcessReader reader;
  private final Map<String, List<Parsed>> byName = new HashMap<>();

  private record Parsed(Resource file, Reading reading) {}

  public ParsedModels(ProcessReader reader) {
    this.reader = reader;
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    List<Parsed> versions = byName.computeIfAbsent(resourceName, _ -> new ArrayList<>());
    for (Parsed parsed : versions)
      if (Arrays.equals(parsed.file.content(), content)) return parsed.reading;
    Reading reading = reader.read(resourceName, content);
    versions.add(new Parsed(new Resource(resourceName, content), reading));
    return reading;
  }

  /// Forgets all files for which `files` has no equal file.
  public void retain(List<Resource> files) {
    for (List<Parsed> versions : byName.values())
      versions.removeIf(parsed -> files.stream().noneMatch(file -> equal(file, parsed.file)));
    byName.values().removeIf(List::isEmpty);
  }

  private static boolean equal(Resource a, Resource b) {
    return a.name().equals(b.name()) && Arrays.equals(a.content(), b.content());
  }

  @Override
  public List<ModelReference> references(Resource file) {
    return reader.references(file);
  }

  @Override
  public String text(Resource file) {
    return reader.text(file);
  }

  @Override
  public ModelDescription describe(byte[] file) {
    return reader.describe(file);
  }

  @Override
  public boolean isSketch(Resource file) {
    return reader.isSketch(file);
  }

  @Override
  public Expression readExpression(String text) {
    return reader.readExpression(text);
  }
}
