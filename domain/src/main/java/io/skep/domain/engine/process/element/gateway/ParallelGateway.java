package io.skep.domain.engine.process.element.gateway;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Node;

/// Joins: waits for a token on every incoming flow. Forks: takes every outgoing flow.
public record ParallelGateway(Node node) implements Element {

  @Override
  public boolean isJoin() {
    return node.incoming().size() > 1;
  }

  @Override
  public void enter(ElementInstance self, Turn turn) {
    Elements.passOverAll(self, turn);
  }
}
