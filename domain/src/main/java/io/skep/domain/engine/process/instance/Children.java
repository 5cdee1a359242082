package io.skep.domain.engine.process.instance;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.process.element.ElementInstance;
import java.util.ArrayList;
import java.util.List;

/// Finds the children of an element instance.
public final class Children {
  private Children() {}

  /// The direct children of a scope, in the order in which they were entered.
  public static List<ElementInstance> of(ElementInstance scope, Turn turn) {
    var children = new ArrayList<ElementInstance>();
    for (long key = scope.firstChild(); key != 0; key = children.getLast().nextSibling())
      children.add(turn.state().elements().get(key));
    return children;
  }

  /// An element instance in its current state, and all its descendants except called instances.
  public static List<ElementInstance> withDescendants(ElementInstance scope, Turn turn) {
    var all = new ArrayList<ElementInstance>();
    all.add(turn.state().elements().get(scope.key()));
    for (int i = 0; i < all.size(); i++)
      for (long key = all.get(i).firstChild(); key != 0; key = all.getLast().nextSibling())
        all.add(turn.state().elements().get(key));
    return all;
  }
}
