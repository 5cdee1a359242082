package io.skep.port.in;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.admin.savedview.SavedView;
import io.skep.domain.engine.admin.savedview.SavedViewTable;
import io.skep.domain.engine.admin.savedview.ViewContent;
import io.skep.domain.engine.admin.savedview.ViewSelection;
import io.skep.domain.engine.admin.savedview.Viewer;
import java.util.concurrent.CompletionStage;

/// Reads and changes the saved views and dashboards of the console.
///
/// A stage fails with a [io.skep.port.in.query.ReadingException] that has the rejection or refusal.
public interface SavedViewStore {
  /// Identifies a caller who was admitted with this scope.
  Viewer viewerOf(Caller caller, TenantScope scope);

  /// Returns one page, with every change that was acknowledged before.
  ///
  /// @param afterKey the last key of the previous page; 0 for the first page
  CompletionStage<SavedViewTable.Page> list(ViewSelection selection, long afterKey);

  /// Returns a view, or fails with `NOT_FOUND` if there is none that the viewer may read.
  CompletionStage<SavedView> get(Viewer viewer, long key);

  /// Creates a view that the viewer owns. The viewer must have the tenant that it is shared in.
  CompletionStage<SavedView> create(Viewer viewer, ViewContent content);

  /// Replaces the content of a view, or fails with `INVALID_STATE` if it has another version.
  CompletionStage<SavedView> update(Viewer viewer, long key, int version, ViewContent content);

  /// Deletes a view and returns it, or fails with `INVALID_STATE` if it has another version.
  CompletionStage<SavedView> delete(Viewer viewer, long key, int version);
}
