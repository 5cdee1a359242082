package io.skep.adapter.history.store.pack;

import io.skep.domain.view.Entity;
import java.util.List;

/// What a search learns about a block, a segment or a slice of a run without reading its items.
public interface Portion {
  /// The groups of an entity's items; none if it has no such items.
  List<Group> groups(Entity entity);

  /// Returns `false` only if no item has this row ID, and no cell this key.
  default boolean mayHaveKey(long key) {
    return true;
  }

  /// Returns `false` only if no cell has the text with a [ValueFilter#hash].
  default boolean mayHaveText(long hash) {
    return true;
  }
}
