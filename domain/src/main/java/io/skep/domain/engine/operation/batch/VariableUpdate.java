package io.skep.domain.engine.operation.batch;

import java.util.List;

/// The variable that a batch sets for each of its incidents. Its components follow the
/// compatibility rule of [io.skep.domain.encoding.RecordForm].
///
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

  /// Leaves out the value, which can be personal data.
  @Override
  public String toString() {
    return "update of '%s'".formatted(name);
  }
}
