package io.skep.domain.engine.process.decision;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// Events of decision evaluations.
public sealed interface DecisionEvent extends Event {

  /// A decision was evaluated, or its evaluation failed. Changes nothing.
  ///
  /// @param variables that came with the command
  /// @param place the element that asked for it, `null` if a client did
  record DecisionEvaluated(DecisionResult result, JsonObject variables, @Nullable Place place)
      implements DecisionEvent {
    @Override
    public long key() {
      return result.key();
    }
  }
}
