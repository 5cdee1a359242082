package io.skep.analysis.replay;

import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a process instance and the instances that it called did in one run.
///
/// @param steps in the order of their starts, beginning with the process itself
/// @param variables the last values in the scope of the process; masked ones hold the mask
/// @param writers for each of these variables, the element that set it last
public record Trace(
    List<Step> steps,
    List<Move> moves,
    List<Raised> incidents,
    JsonObject variables,
    Map<String, Address> writers) {

  /// An element instance.
  ///
  /// @param startMs epoch milliseconds
  /// @param endMs epoch milliseconds; [Long#MAX_VALUE] if it has not ended
  public record Step(Address at, ElementType type, long startMs, long endMs, boolean isCompleted) {}

  /// A token's way from one element to another. An element without incoming flows is reached from
  /// its scope, and a boundary event from its activity.
  ///
  /// @param flowId `null` if there is no sequence flow between them
  public record Move(Address from, String toId, @Nullable String flowId) {}

  /// An incident.
  public record Raised(Address at, IncidentType type, String message) {}
}
