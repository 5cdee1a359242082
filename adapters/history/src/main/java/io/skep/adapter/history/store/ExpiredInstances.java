package io.skep.adapter.history.store;

import io.skep.adapter.history.store.pack.Layout;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.view.Entity;
import java.util.HashSet;
import java.util.function.Predicate;

/// Decides which process instances an expiry covers. Unless it archives them, a called instance
/// expires with its root, or by its own end if the root is gone.
public final class ExpiredInstances {
  private ExpiredInstances() {}

  /// Returns a test for the instances among some items.
  public static Predicate<Item> of(Expiry expiry, Items items) {
    Predicate<Item> isInCut = inCut(expiry.instances(), Layout.END);
    return instance ->
        instance.has(Layout.END)
            && isInCut.test(expiry.isMoved() ? instance : deciding(instance, items));
  }

  /// The instance's root, or the instance itself if it has none or that is gone.
  public static Item deciding(Item instance, Items items) {
    Item root =
        instance.has(Layout.ROOT)
            ? items.find(Entity.PROCESS_INSTANCE, instance.number(Layout.ROOT))
            : null;
    return root == null ? instance : root;
  }

  /// Returns a test whether a cut covers an item, by the time in a column.
  public static Predicate<Item> inCut(Expiry.Cut cut, int timeColumn) {
    var listed = new HashSet<>(cut.ids());
    return item -> {
      long timeMs = item.number(timeColumn);
      return item.has(timeColumn)
          && (timeMs < cut.beforeMs() || (timeMs == cut.beforeMs() && listed.contains(item.id())));
    };
  }
}
