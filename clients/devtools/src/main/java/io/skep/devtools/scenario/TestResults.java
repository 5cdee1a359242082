package io.skep.devtools.scenario;

import io.skep.analysis.scenario.ScenarioResult;
import io.skep.analysis.scenario.ScenarioResult.Failure;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The results of `skep test`.
///
/// @param coverage of the processes of which an instance has run
/// @param warnings about models that were left out, and unused workers and mocks
public record TestResults(List<OfFile> files, List<Coverage> coverage, List<String> warnings) {

  /// The results of one scenario file.
  ///
  /// @param error why none of its scenarios could run; `null` if they did
  public record OfFile(Path path, List<Timed> scenarios, @Nullable Failure error) {}

  /// The result of one scenario, and how long it took.
  public record Timed(ScenarioResult result, long nanos) {}

  /// Which parts of a process the scenarios have reached.
  ///
  /// @param elements how often each element was entered, by ID, including those that never were
  /// @param flows how often each sequence flow was taken, in the same way
  public record Coverage(
      Resource file,
      ProcessModel process,
      Map<String, Integer> elements,
      Map<String, Integer> flows) {

    /// Such as `6 of 7 elements, 5 of 8 sequence flows`.
    public String summary() {
      return "%d of %d elements, %d of %d sequence flows"
          .formatted(reached(elements), elements.size(), reached(flows), flows.size());
    }

    private static long reached(Map<String, Integer> visits) {
      return visits.values().stream().filter(count -> count > 0).count();
    }
  }

  /// Whether there was no scenario to run and no file with an error.
  public boolean isEmpty() {
    return files.isEmpty();
  }

  /// Whether no scenario failed and every file could be read.
  public boolean passed() {
    return failedCount() == 0 && errorCount() == 0;
  }

  /// The number of scenarios that ran.
  public int scenarioCount() {
    return files.stream().mapToInt(file -> file.scenarios().size()).sum();
  }

  public long failedCount() {
    return files.stream()
        .flatMap(file -> file.scenarios().stream())
        .filter(scenario -> !scenario.result().passed())
        .count();
  }

  /// The number of files that could not run.
  public long errorCount() {
    return files.stream().filter(file -> file.error() != null).count();
  }
}
