package io.skep.domain.engine.process.element.gateway;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.event.AwaitedEvent;
import io.skep.domain.engine.process.element.event.Subscriptions;
import io.skep.domain.engine.process.element.lifecycle.Elements;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.ProcessModel;
import java.util.ArrayList;
import java.util.List;

/// Waits for the events behind it and goes on with the first that occurs.
public record EventBasedGateway(Node node) implements Element {

  @Override
  public List<AwaitedEvent> awaitedEvents(ProcessModel model) {
    var behind = new ArrayList<AwaitedEvent>();
    for (Flow flow : node.outgoing())
      behind.addAll(model.element(flow.target()).awaitedEvents(model));
    return behind;
  }

  @Override
  public boolean isLeftByEvents() {
    return true;
  }

  @Override
  public void enter(ElementInstance self, Turn turn) {
    if (Subscriptions.open(self, turn)) Elements.activated(self, turn);
  }
}
