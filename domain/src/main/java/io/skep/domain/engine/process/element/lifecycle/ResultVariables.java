package io.skep.domain.engine.process.element.lifecycle;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.IntermediateCatchEvent;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// Propagates the variables with which an element without output mappings completes.
final class ResultVariables {
  private ResultVariables() {}

  static void propagate(ElementInstance self, JsonObject variables, Turn turn) {
    if (variables.isEmpty()) return;
    boolean skipsOwnScope =
        !turn.replays(Replayed.UNCHANGED_VARIABLES_PROPAGATE) && hasLocalCopy(self);
    Variables.merge(skipsOwnScope ? self.scopeKey() : self.key(), variables, turn);
  }

  /// Whether the element holds its result in local variables until it completes: an output
  /// collection, or the payload of an event for which another element has waited.
  private static boolean hasLocalCopy(ElementInstance self) {
    Element element = self.element();
    return !element.results().isEmpty()
        || element.type() == ElementType.START_EVENT
        || element.type() == ElementType.BOUNDARY_EVENT
        || (element instanceof IntermediateCatchEvent && followsEventBasedGateway(self));
  }

  private static boolean followsEventBasedGateway(ElementInstance self) {
    List<Flow> incoming = self.element().node().incoming();
    for (int i = 0; i < incoming.size(); i++)
      if (self.definition().model().element(incoming.get(i).source()).isLeftByEvents()) return true;
    return false;
  }
}
