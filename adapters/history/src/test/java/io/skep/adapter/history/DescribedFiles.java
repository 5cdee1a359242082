package io.skep.adapter.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ModelDescription.Forms;
import io.skep.domain.expression.ModelDescription.StaticNames;
import io.skep.domain.expression.ProcessReader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A reader for the files that [#with] creates. Any other file has an empty description.
final class DescribedFiles implements ProcessReader {
  static final ProcessReader READER = new DescribedFiles();

  private static final Map<String, ModelDescription> BY_CONTENT = new ConcurrentHashMap<>();
  private static final ModelDescription EMPTY = description(Map.of(), Map.of(), Map.of());

  private DescribedFiles() {}

  /// Returns the content of a file whose elements have these names.
  static String with(Map<String, String> names) {
    return with(names, Map.of(), Map.of());
  }

  /// Returns the content of a file with this description.
  static String with(
      Map<String, String> names,
      Map<String, String> startFormIds,
      Map<String, Map<String, String>> properties) {
    String content = "<described>%s %s %s</described>".formatted(names, startFormIds, properties);
    BY_CONTENT.put(content, description(names, startFormIds, properties));
    return content;
  }

  private static ModelDescription description(
      Map<String, String> names,
      Map<String, String> startFormIds,
      Map<String, Map<String, String>> properties) {
    return new ModelDescription(
        Map.of(),
        names,
        Map.of(),
        properties,
        Map.of(),
        Map.of(),
        List.of(),
        new Forms(startFormIds, Map.of(), Map.of(), Set.of()),
        new StaticNames(Set.of(), Set.of(), Set.of()),
        List.of(),
        "");
  }

  @Override
  public Reading read(String resourceName, byte[] content) {
    throw new AssertionError("The history must not compile models");
  }

  @Override
  public ModelDescription describe(byte[] file) {
    return describe(new String(file, UTF_8));
  }

  @Override
  public ModelDescription describe(String xml) {
    return BY_CONTENT.getOrDefault(xml, EMPTY);
  }
}
