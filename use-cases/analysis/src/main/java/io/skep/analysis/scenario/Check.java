package io.skep.analysis.scenario;

import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// An expectation of a scenario.
public sealed interface Check {

  /// The line in the scenario's file, from 1; 0 if it has no file.
  int line();

  /// The states of a process instance.
  enum InstanceState {
    ACTIVE,
    COMPLETED,
    TERMINATED;

    /// As scenario files write it.
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// The state of the tested instance.
  record HasState(int line, InstanceState state) implements Check {}

  /// The elements that the tested instance has entered, in order.
  record HasPath(int line, List<String> elementIds) implements Check {
    /// Stands for any number of elements, including none.
    public static final String GAP = "...";
  }

  /// Elements that some instance has entered, or sequence flows that it has taken.
  record Visited(int line, List<String> ids) implements Check {}

  /// Elements and sequence flows that no instance has reached.
  record NotVisited(int line, List<String> ids) implements Check {}

  /// All innermost active elements of the tested instance, in any order.
  record WaitsAt(int line, List<String> elementIds) implements Check {}

  /// Some variables of the tested instance. `null` also matches a missing variable.
  record HasVariables(int line, JsonObject variables) implements Check {}

  /// All unresolved incidents, in any order.
  record HasIncidents(int line, List<ExpectedIncident> incidents) implements Check {}

  /// Applies checks to the oldest instance of a process, which must exist.
  record OfProcess(int line, String processId, List<Check> checks) implements Check {}

  /// Variables that the instance has, with any value.
  record HasVariableNames(int line, List<String> names) implements Check {}

  /// Whether the instance has an unresolved incident.
  record HasAnyIncident(int line, boolean hasAny) implements Check {}

  /// The state of some elements of the instance, including sub-processes and multi-instance bodies.
  ///
  /// @param amount how many instances of each element have the state; 0 for one or more
  record HasElements(int line, List<Selector> elements, ElementsState state, int amount)
      implements Check {}

  /// What [HasElements] can expect.
  enum ElementsState {
    ACTIVE,
    COMPLETED,
    TERMINATED,
    NOT_ACTIVE,
    NOT_ACTIVATED,
    ACTIVE_EXACTLY,
    COMPLETED_IN_ORDER
  }

  /// An incident at an element.
  ///
  /// @param type `null` for any
  /// @param message a part of its message; empty for any
  record ExpectedIncident(String elementId, @Nullable IncidentType type, String message) {}
}
