package io.skep.devtools.scenario;

import io.skep.cli.output.Problem;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reads the workers and mocks of a scenario file for `skep replay`.
public final class ReplayStubs {
  private ReplayStubs() {}

  /// Returns the JSON of the file's top-level keys `workers` and `mocks`, by these names.
  ///
  /// @throws Problem.Misuse if the file is unreadable or malformed, or has neither key
  public static Map<String, String> read(Path file) {
    var stubs = new LinkedHashMap<String, String>();
    try {
      YamlValue content = YamlParser.parse(ScenarioFiles.text(file));
      for (String key : List.of("workers", "mocks"))
        if (content.has(key)) stubs.put(key, content.get(key).json());
    } catch (MalformedScenario e) {
      throw new Problem.Misuse("%s:%d: %s".formatted(file, e.line(), e.getMessage()));
    }
    if (stubs.isEmpty())
      throw new Problem.Misuse("Add 'workers' or 'mocks' at the top level of '%s'".formatted(file));
    return stubs;
  }
}
