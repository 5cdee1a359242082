package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.instance.Calls;
import io.skep.domain.expression.Expression;

/// Runs another process and waits for it.
///
/// @param processId gives a string
/// @param binding which version is called
/// @param givesAll whether the other process gets all variables that can be seen here, and not only
///   those of the activity itself
/// @param takesAll whether all variables of the other process come back; those that output mappings
///   name do in any case
/// @param businessId gives a string, empty for none; `null` if the other process has that of this
///   one
public record CallActivity(
    Node node,
    Expression processId,
    Binding binding,
    boolean givesAll,
    boolean takesAll,
    Expression businessId)
    implements Element {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    Calls.begin(self, this, turn);
  }
}
