package io.skep.domain.engine.admin.savedview;

import io.skep.domain.directory.Identity;
import io.skep.domain.directory.IdentityType;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.CreateSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.DeleteSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.UpdateSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewEvent.ViewRemoved;
import io.skep.domain.engine.admin.savedview.SavedViewEvent.ViewStored;
import io.skep.domain.engine.admin.savedview.ViewContent.Sharing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Handles the commands that create, change and delete saved views.
public final class SavedViews {
  private SavedViews() {}

  public static void process(SavedViewCommand command, Turn turn) {
    switch (command) {
      case CreateSavedView(ViewOwner owner, ViewContent content) -> {
        if (!refuses(null, new SavedView(0, 1, owner, content), turn))
          store(new SavedView(turn.nextKey(), 1, owner, content), turn);
      }
      case UpdateSavedView(Viewer viewer, long key, int version, ViewContent content) -> {
        SavedView before = changeable(viewer, key, version, turn);
        if (before != null && !refuses(before, before.with(content), turn))
          store(before.with(content), turn);
      }
      case DeleteSavedView(Viewer viewer, long key, int version) -> {
        SavedView view = changeable(viewer, key, version, turn);
        if (view == null) return;
        turn.append(new ViewRemoved(key));
        turn.answer(new Answer.SavedViewChanged(view));
      }
    }
  }

  /// The rejection for a view that does not exist, or that the caller may not read.
  public static Rejection notFound(long key) {
    return new Rejection(
        Reason.NOT_FOUND, "Expected a saved view with key '%d', but there is none".formatted(key));
  }

  private static void store(SavedView view, Turn turn) {
    turn.append(new ViewStored(view));
    turn.answer(new Answer.SavedViewChanged(view));
  }

  /// Returns the view to change, or rejects the command and returns `null`.
  private static @Nullable SavedView changeable(Viewer viewer, long key, int version, Turn turn) {
    SavedView view = turn.state().savedViews().get(key);
    if (view == null || !viewer.reads(view)) {
      turn.reject(notFound(key));
    } else if (!viewer.manages(view)) {
      turn.reject(
          Reason.FORBIDDEN,
          "Expected the owner of saved view '%d' or an administrator, but the caller is neither: save a copy instead"
              .formatted(key));
    } else if (view.version() != version) {
      turn.reject(
          Reason.INVALID_STATE,
          "Expected saved view '%d' to have version %d, but it has version %d: read it again, and repeat the change"
              .formatted(key, version, view.version()));
    } else {
      return view;
    }
    return null;
  }

  /// Rejects a view that is invalid, has the name of another one, or does not fit.
  ///
  /// @param before the view that it replaces; `null` if it is new
  private static boolean refuses(@Nullable SavedView before, SavedView after, Turn turn) {
    ViewContent content = after.content();
    List<SavedView> own = turn.state().savedViews().ownedBy(after.owner());
    for (SavedView other : own) {
      if (other.key() == after.key()
          || !other.content().name().equals(content.name())
          || !other.content().path().equals(content.path())) continue;
      turn.reject(
          Reason.ALREADY_EXISTS,
          "Expected a new name, but the owner already has a saved view '%s' for this page"
              .formatted(content.name()));
      return true;
    }
    String problem = content.problem();
    if (problem == null) problem = excess(before, after, own, turn);
    if (problem != null) turn.reject(Reason.INVALID_ARGUMENT, problem);
    return problem != null;
  }

  /// A change that adds nothing always fits, also if the heap has become smaller.
  private static @Nullable String excess(
      @Nullable SavedView before, SavedView after, List<SavedView> own, Turn turn) {
    if (before == null && own.size() >= ViewLimits.MAX_OWN_VIEWS)
      return "Expected one owner to have at most %d saved views and dashboards, but there would be more: delete one first"
          .formatted(ViewLimits.MAX_OWN_VIEWS);
    int growth = after.bytes() - (before == null ? 0 : before.bytes());
    if (growth <= 0) return null;
    long ownBytes = own.stream().mapToLong(SavedView::bytes).sum() + growth;
    if (ownBytes > ViewLimits.MAX_OWN_BYTES)
      return "Expected the saved views and dashboards of one owner to take at most %d bytes, but they would take %d: delete one first"
          .formatted(ViewLimits.MAX_OWN_BYTES, ownBytes);
    int limit = ViewLimits.totalBytes(turn.limits());
    return turn.state().savedViews().bytes() + growth > limit
        ? "Expected the saved views and dashboards of all users to take at most %d bytes, but they would take more: delete one, or ask an administrator to delete unused ones"
            .formatted(limit)
        : null;
  }

  /// Deletes the private views of a user who is being deleted, and stops sharing views with a group
  /// or tenant that is being deleted, so that a later one with the same ID inherits nothing. The
  /// shared views of a deleted user stay, because others rely on them.
  public static void forget(Identity deleted, Turn turn) {
    for (SavedView view : turn.state().savedViews().all()) {
      Sharing sharing = view.content().sharing();
      if (sharing == null) {
        if (deleted.type() == IdentityType.USER && view.owner().userKey() == deleted.key())
          turn.append(new ViewRemoved(view.key()));
        continue;
      }
      Sharing rest = without(deleted, sharing);
      if (!sharing.equals(rest))
        turn.append(new ViewStored(view.with(view.content().sharedWith(rest))));
    }
  }

  /// `null` if the view is no longer shared with anyone.
  private static @Nullable Sharing without(Identity deleted, Sharing sharing) {
    if (deleted.type() == IdentityType.TENANT)
      return sharing.tenantId().equals(deleted.id()) ? null : sharing;
    if (deleted.type() != IdentityType.GROUP || !sharing.groupIds().contains(deleted.id()))
      return sharing;
    List<String> rest = sharing.groupIds().stream().filter(id -> !id.equals(deleted.id())).toList();
    return rest.isEmpty() ? null : new Sharing(sharing.tenantId(), rest);
  }
}
