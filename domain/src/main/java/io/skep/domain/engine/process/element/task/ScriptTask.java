package io.skep.domain.engine.process.element.task;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.variable.VariableSizeLimit;
import io.skep.domain.expression.Expression;
import io.skep.domain.json.JsonObject;
import java.util.List;

/// A script task whose script is an expression.
///
/// @param script may give anything
/// @param resultVariable the name under which its value is known from then on
public record ScriptTask(Node node, Expression script, String resultVariable) implements Element {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    byte[] value = Extraction.any(self, script, turn);
    if (value == null || !VariableSizeLimit.fits(self, resultVariable, value, turn)) return;
    if (!Subscriptions.open(self, turn)) return;
    Elements.activated(self, turn);
    var result = JsonObject.of(List.of(resultVariable), List.of(value));
    turn.then(new CompleteElement(self.key(), result));
  }
}
