package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementEvent.Escalated;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.definition.EscalationDefinition;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.expression.Expression;

/// An intermediate or end event that throws an escalation to the enclosing scopes. It completes
/// normally, unless the catch event is interrupting.
///
/// @param code evaluates to the escalation code, a string
public record EscalationThrowEvent(Node node, Expression code) implements Element {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    String thrown = Extraction.text(self, code, turn);
    if (thrown == null) return;
    Elements.activated(self, turn);
    Catcher catcher = Catcher.of(self, EscalationDefinition.class, thrown, turn);
    boolean goesOn = catcher == null || catcher.take(thrown, "", Turn.nothing(), turn);
    String caughtBy = catcher == null ? "" : catcher.element().id();
    turn.append(new Escalated(turn.nextKey(), self.place(), thrown, caughtBy));
    if (goesOn) turn.then(new CompleteElement(self.key(), Turn.nothing()));
  }
}
