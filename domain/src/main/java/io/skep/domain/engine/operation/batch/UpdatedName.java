package io.skep.domain.engine.operation.batch;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.variable.Variables;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// What the name of a [VariableUpdate] means for one incident. `customer.zip` is a member of
/// `customer`, unless a variable has that whole name.
///
/// @param problem why the item fails; empty if it does not
/// @param warning empty for none
record UpdatedName(VariablePath path, String problem, String warning) {

  /// @param self has the incident
  static UpdatedName of(VariableUpdate update, ElementInstance self, Turn turn) {
    String name = update.name();
    var whole = new VariablePath(name, List.of());
    VariablePath path =
        turn.replays(Replayed.REPAIRS_IN_TWO_STEPS) ? whole : VariablePath.parse(name);
    if (whole.equals(path)) return new UpdatedName(whole, "", "");
    JsonObject visible =
        Variables.visible(
            self.key(), path == null ? List.of(name) : List.of(name, path.variable()), turn);
    boolean hasBackticks = name.indexOf('`') >= 0;
    if (visible.indexOf(name) >= 0) {
      if (path == null || hasBackticks || path.readIn(visible) == null)
        return new UpdatedName(whole, "", "");
      return new UpdatedName(
          whole,
          "Expected '%s' to be either a variable or a member, but both exist: write `%s` for the variable, or `%s`.%s for the member"
              .formatted(name, name, path.variable(), String.join(".", path.members())),
          "");
    }
    if (path != null && (hasBackticks || !visible.isEmpty())) return new UpdatedName(path, "", "");
    // It may be a mistyped path, and what a worker does after a retry cannot be undone.
    if (update.retries())
      return new UpdatedName(
          whole,
          "Expected '%s' to be a variable or a member of an object, but it is neither. A path cannot enter a list. To create a variable with this name, write `%s`"
              .formatted(name, name),
          "");
    return new UpdatedName(
        whole, "", "'%s' is no member of an object, so it becomes a variable.".formatted(name));
  }
}
