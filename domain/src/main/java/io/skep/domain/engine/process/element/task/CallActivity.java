package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.deployment.Binding;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.instance.Calls;
import io.skep.domain.expression.Expression;

/// A call activity, which starts an instance of another process and waits for it to end.
///
/// @param processId evaluates to the BPMN process ID
/// @param binding selects the called version
/// @param givesAll whether the called instance gets all variables that are visible here, and not
///   only the activity's local ones
/// @param takesAll whether all variables of the called instance are propagated back; output
///   mappings apply in any case
/// @param businessId evaluates to a string, empty for none; `null` if the called instance inherits
///   the caller's business ID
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
