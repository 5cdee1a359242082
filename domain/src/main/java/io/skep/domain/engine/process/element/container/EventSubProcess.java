package io.skep.domain.engine.process.element.container;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.lifecycle.Scopes;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Node;
import java.util.List;

/// A sub-process that an event starts while the scope around it is active.
///
/// @param startEvent index of that event
public record EventSubProcess(Node node, int startEvent, List<Integer> handlers)
    implements Container {

  @Override
  public void enter(ElementInstance self, Turn turn) {
    Scopes.begin(self, turn);
  }

  @Override
  public boolean hasStartToken() {
    return true;
  }

  @Override
  public boolean compensatesOutward() {
    return true;
  }
}
