package io.skep.domain.engine.operation.batch;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.variable.MappedSources;
import java.util.List;

/// The variable that a batch sets for each of its incidents. Its components follow the
/// compatibility rule of [io.skep.domain.encoding.RecordForm].
///
/// @param name of the variable, or a [VariablePath]
/// @param value canonical JSON text; empty if there is an expression
/// @param expression FEEL with its leading `=`; empty if there is a value
/// @param retries whether each incident is resolved afterward
/// @param masked patterns of the variables whose values the sender may not read
/// @param isPersonal whether the variable is masked for some callers, so that it must not be set to
///   the mask
public record VariableUpdate(
    String name,
    String value,
    String expression,
    boolean retries,
    List<String> masked,
    boolean isPersonal) {

  /// Whether the sender may not read a variable in a scope, because it is masked or a copy of a
  /// masked one.
  boolean hides(String variable, ElementInstance scope, Turn turn) {
    if (masked.isEmpty()) return false;
    List<String> own = List.of(variable);
    return new MaskedVariables(masked)
        .hasAny(
            turn.replays(Replayed.REPAIRS_IN_TWO_STEPS)
                ? own
                : MappedSources.including(own, scope, turn.state()));
  }

  /// Leaves out the value, which can be personal data.
  @Override
  public String toString() {
    return "update of '%s'".formatted(name);
  }
}
