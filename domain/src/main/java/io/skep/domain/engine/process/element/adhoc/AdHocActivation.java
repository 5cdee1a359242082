package io.skep.domain.engine.process.element.adhoc;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.model.Container;
import io.skep.domain.engine.process.element.model.Node;
import java.util.List;

/// The inner scope that an ad-hoc sub-process creates for each activated activity. It contains the
/// activity, the elements that follow it, and the variables of the activation.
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
