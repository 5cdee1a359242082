package io.skep.domain.engine.operation.modification;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import io.skep.domain.engine.process.element.PartKind;
import org.jspecify.annotations.Nullable;

/// Finds reasons to reject a valid modification in the present state of an instance. Each reason
/// names what has to happen first.
final class ModificationObstacles {
  private ModificationObstacles() {}

  /// Why nothing can be activated in a scope, `null` if something can.
  static @Nullable String toActivationIn(ElementInstance scope, Turn turn) {
    for (ElementInstance at = scope; at != null; at = turn.state().elements().get(at.aroundKey())) {
      String name = "instance '%d' of element '%s'".formatted(at.key(), at.element().id());
      if (at.isTerminating() || at.endedBy() >= 0)
        return name + " is being terminated, so nothing can be activated in it";
      if (at.state() == ElementState.ACTIVATING)
        return "%s has not begun yet: %s".formatted(name, remedy(at, "start"));
      if (at.isCompleting()) return "%s is completing: %s".formatted(name, remedy(at, "end"));
      if (at.isInterrupted())
        return name
            + " is interrupted, and all in it is being terminated. Complete the jobs of the canceling and cancel listeners in it first, and resolve their incidents";
    }
    return null;
  }

  private static String remedy(ElementInstance waiting, String listener) {
    long incident = waiting.part(PartKind.INCIDENT);
    if (incident != 0) return "resolve its incident '%d' first".formatted(incident);
    return "it waits for the job of its %s listener".formatted(listener);
  }
}
