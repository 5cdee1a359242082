package io.skep.domain.engine.process.element.adhoc;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Node;
import java.util.List;

/// One activity of an ad-hoc sub-process with all that follows it, and the variables that it was
/// given.
public record AdHocActivation(Node node) implements Container {

  @Override
  public int startEvent() {
    return -1;
  }

  @Override
  public List<Integer> handlers() {
    return List.of();
  }

  @Override
  public void enter(ElementInstance self, Turn turn) {
    throw new IllegalStateException("Expected it to begin with an activity");
  }

  @Override
  public boolean compensatesOutward() {
    return true;
  }
}
