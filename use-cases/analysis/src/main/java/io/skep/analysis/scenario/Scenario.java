package io.skep.analysis.scenario;

import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Map;

/// One test of a process: how an instance starts, what happens to it, and what is expected.
///
/// @param line of the scenario in its file, from 1; 0 if it has no file
/// @param checks what must hold after the last step
public record Scenario(
    String name,
    int line,
    Start start,
    Environment environment,
    List<Step> steps,
    List<Check> checks) {

  /// The time at which a scenario starts by default: Monday, 5 January 2026, 09:00 UTC.
  public static final long DEFAULT_TIME_MS = 1_767_603_600_000L;

  /// Whether it follows the rules of Camunda's test cases: its steps start the instances, a step or
  /// check waits up to ten seconds for timers, and incidents may remain at the end.
  public boolean isTestCase() {
    return start.processId().isEmpty();
  }

  /// How the tested instance starts.
  ///
  /// @param processId empty in a [test case][Scenario#isTestCase]
  /// @param elementIds one start event of any kind, or other elements; empty for the none start
  ///   event, or else the only start event
  /// @param businessId empty for none
  /// @param timeMs epoch milliseconds
  /// @param formFields those that the form of the start event must have, as paths with dots
  public record Start(
      String processId,
      JsonObject variables,
      List<String> elementIds,
      String businessId,
      long timeMs,
      List<String> formFields) {

    /// A start that expects nothing of a form.
    public Start(
        String processId,
        JsonObject variables,
        List<String> elementIds,
        String businessId,
        long timeMs) {
      this(processId, variables, elementIds, businessId, timeMs, List.of());
    }
  }

  /// What surrounds the tested instance. Each list of responses or results is used in order, and
  /// its last item repeats.
  ///
  /// @param workers by element, job type or [#ANY_JOB]
  /// @param processes called processes that are mocked, by ID
  /// @param decisions mocked decisions by ID, with their results as canonical JSON
  /// @param clusterVariables the global ones
  /// @param tenantVariables the cluster variables of the instance's tenant
  /// @param hasManualTimers whether timers fire only in a [Step.Fire]
  public record Environment(
      Map<String, List<Response>> workers,
      Map<String, List<Response>> processes,
      Map<String, List<String>> decisions,
      JsonObject clusterVariables,
      JsonObject tenantVariables,
      boolean hasManualTimers) {

    /// The name of the worker for all jobs that no other worker handles, except user tasks.
    public static final String ANY_JOB = "*";

    /// An environment whose tenant has no cluster variables of its own.
    public Environment(
        Map<String, List<Response>> workers,
        Map<String, List<Response>> processes,
        Map<String, List<String>> decisions,
        JsonObject clusterVariables,
        boolean hasManualTimers) {
      this(workers, processes, decisions, clusterVariables, JsonObject.empty(), hasManualTimers);
    }
  }
}
