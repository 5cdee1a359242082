package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.camunda7.Camunda7Errors;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.definition.ErrorDefinition;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.expression.Expression;
import java.util.List;

/// An end event that throws an error. It is terminated together with the scope that catches the
/// error. An uncaught error raises an incident.
///
/// @param code evaluates to the error code, a string
public record ErrorEndEvent(Node node, Expression code) implements Element {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    String thrown = Extraction.text(self, code, turn);
    if (thrown == null) return;
    Catcher catcher = Catcher.of(self, ErrorDefinition.class, thrown, turn);
    if (catcher == null) {
      String problem = Catcher.describeUncaught(self, thrown, "", turn);
      Incidents.raiseQuoting(
          self, IncidentType.UNHANDLED_ERROR_EVENT, problem, List.of(code), turn);
      return;
    }
    String message = Camunda7Errors.messageOf(self, turn);
    if (message == null) return;
    Elements.activated(self, turn);
    catcher.take(thrown, message, Turn.nothing(), turn);
  }
}
