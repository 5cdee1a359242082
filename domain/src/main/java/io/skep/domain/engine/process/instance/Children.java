package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import java.util.ArrayList;
import java.util.List;

/// Finds the children of an element instance.
public final class Children {
  private Children() {}

  /// In the order in which they were entered, without what lives in them.
  public static List<ElementInstance> of(ElementInstance scope, Turn turn) {
    var children = new ArrayList<ElementInstance>();
    for (long key = scope.firstChild(); key != 0; key = children.getLast().nextSibling())
      children.add(turn.state().elements().get(key));
    return children;
  }
}
