package io.skep.domain.engine.process.deployment.rollout;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.json.JsonObject;

/// The version and the start event at which an instance begins.
///
/// @param event the index of the start event in that version
public record EventStart(ProcessDefinition definition, int event) {

  /// This start of the default version, or its counterpart in the candidate of a rollout.
  ///
  /// @see VersionChoice#candidate
  public EventStart rolledOut(String businessId, JsonObject variables, Turn turn) {
    ProcessDefinition candidate = VersionChoice.candidate(definition, businessId, variables, turn);
    if (candidate == null) return this;
    Element other =
        StartEventPairs.counterpart(definition.model().element(event), definition, candidate);
    return other == null ? this : new EventStart(candidate, other.index());
  }
}
