package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.element.ElementCommand.CompleteElement;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.definition.SignalDefinition;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.engine.process.incident.Incidents;
import io.skep.domain.engine.process.signal.SignalChains;
import io.skep.domain.engine.process.signal.Signals;
import io.skep.domain.engine.process.trace.Traces;
import io.skep.domain.engine.process.variable.Variables;
import java.util.List;

/// An intermediate or end event that broadcasts a signal, with the variables of its input mappings.
public record SignalThrowEvent(Node node, SignalDefinition signal) implements Element {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    String name = Extraction.text(self, signal.name(), turn);
    if (name == null || !SignalChains.allow(self, name, turn)) return;
    String excess = Signals.excessOf(name, self.definition().tenantId(), turn);
    if (excess != null) {
      Incidents.raise(self, IncidentType.MESSAGE_SIZE_EXCEEDED, excess, turn);
      return;
    }
    Elements.activated(self, turn);
    var variables = Variables.local(self.key(), List.of(), turn);
    TraceContext before =
        turn.continueTrace(turn.isTracing() ? Traces.contextOf(self.place(), turn) : null);
    long signalKey = Signals.broadcast(name, variables, self, turn);
    turn.inputs().signalThrown(self.processInstanceKey(), signalKey);
    turn.continueTrace(before);
    turn.then(new CompleteElement(self.key(), Turn.nothing()));
  }
}
