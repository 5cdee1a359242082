package io.skep.domain.engine.process.element.gateway;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.incident.Incidents;

/// Takes the first flow whose condition is true, else the default flow.
///
/// @param defaultFlow one of the outgoing flows, or `null` if there is none
public record ExclusiveGateway(Node node, Flow defaultFlow) implements Element {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    if (node.outgoing().isEmpty()) {
      Elements.passOverAll(self, turn);
      return;
    }
    for (Flow flow : node.outgoing()) {
      if (flow == defaultFlow) continue;
      if (flow.condition() == null) {
        Elements.passOver(self, flow, turn);
        return;
      }
      Boolean holds = Extraction.condition(self, flow.condition(), turn);
      if (holds == null) return;
      if (holds) {
        Elements.passOver(self, flow, turn);
        return;
      }
    }
    if (defaultFlow != null) {
      Elements.passOver(self, defaultFlow, turn);
    } else {
      Incidents.raiseNoFlow(self, turn);
    }
  }
}
