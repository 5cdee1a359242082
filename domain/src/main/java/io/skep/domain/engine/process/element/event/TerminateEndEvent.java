package io.skep.domain.engine.process.element.event;

import io.skep.domain.engine.process.element.model.Node;
import io.skep.domain.engine.process.element.model.PassingElement;

/// An end event that ends everything else in its scope, which then completes.
public record TerminateEndEvent(Node node) implements PassingElement {

  @Override
  public boolean endsScope() {
    return true;
  }
}
