package io.skep.domain.engine.admin.savedview;

import java.util.List;
import java.util.function.Predicate;

/// Selects saved views for a caller. It never matches a view that the caller may not read.
///
/// @param path only the views of this page; empty for those of all pages
/// @param viewKey only the view with this key; 0 for any key
/// @param includesManaged whether an administrator also gets views that are not shared with it
public record ViewSelection(Viewer viewer, String path, long viewKey, boolean includesManaged)
    implements Predicate<SavedView> {

  /// All views of all owners, for the search of an erasure.
  public static final ViewSelection ALL =
      new ViewSelection(
          new Viewer(new ViewOwner("", false, 0, ""), true, List.of(), List.of()), "", 0, true);

  @Override
  public boolean test(SavedView view) {
    return (path.isEmpty() || path.equals(view.content().path()))
        && (viewKey == 0 || viewKey == view.key())
        && (includesManaged ? viewer.reads(view) : viewer.uses(view));
  }
}
