package io.skep.domain.engine.process.element.gateway;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.lifecycle.Extraction;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.incident.Incidents;
import java.util.ArrayList;
import java.util.List;

/// Joins: waits for all tokens that can still come. Forks: takes every flow whose condition is
/// true, else the default flow.
///
/// @param defaultFlow one of the outgoing flows, or `null` if there is none
public record InclusiveGateway(Node node, Flow defaultFlow) implements Element {

  @Override
  public boolean isJoin() {
    return node.incoming().size() > 1;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a model has one object for each flow
  public void enter(ElementInstance self, Turn turn) {
    if (node.outgoing().isEmpty()) {
      Elements.passOverAll(self, turn);
      return;
    }
    var taken = new ArrayList<Flow>();
    for (Flow flow : node.outgoing()) {
      if (flow == defaultFlow) continue;
      Boolean holds =
          flow.condition() == null
              ? Boolean.TRUE
              : Extraction.condition(self, flow.condition(), turn);
      if (holds == null) return;
      if (holds) taken.add(flow);
    }
    if (taken.isEmpty() && defaultFlow != null) taken.add(defaultFlow);
    if (taken.isEmpty()) {
      Incidents.raiseNoFlow(self, turn);
      return;
    }
    Elements.passOver(self, List.copyOf(taken), turn);
  }
}
