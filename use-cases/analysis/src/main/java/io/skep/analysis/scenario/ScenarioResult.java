package io.skep.analysis.scenario;

import io.skep.domain.engine.process.element.model.ElementType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The outcome of a scenario.
///
/// @param failures empty if it passed. The run stops at the first step that fails
/// @param situation lines that describe the instance at the end of a failed run
/// @param visits how often each element was entered and each sequence flow was taken
/// @param uses of its workers and mocks, which the caller must compare with those of the other
///   scenarios of the file
public record ScenarioResult(
    Scenario scenario,
    List<Failure> failures,
    List<String> situation,
    Map<Visit, Integer> visits,
    Map<Stubs.Stub, Stubs.Use> uses) {

  /// A copy with one more failure, at the scenario's line.
  public ScenarioResult failing(String message) {
    var all = new ArrayList<>(failures);
    all.add(new Failure(scenario.line(), message));
    return new ScenarioResult(scenario, all, situation, visits, uses);
  }

  public boolean passed() {
    return failures.isEmpty();
  }

  /// A step or check that failed.
  ///
  /// @param line in the scenario's file
  /// @param message may have several lines
  public record Failure(int line, String message) {}

  /// An element or sequence flow.
  ///
  /// @param file the name of the resource
  public record Visit(String file, String processId, String id) {

    /// Whether modelers see an element of this type as a step of its own.
    public static boolean isCounted(ElementType type) {
      return type != ElementType.PROCESS
          && type != ElementType.MULTI_INSTANCE_BODY
          && type != ElementType.AD_HOC_SUB_PROCESS_INNER_INSTANCE;
    }
  }
}
