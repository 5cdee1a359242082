package io.skep.domain.engine.admin.savedview;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// Commands that change saved views. The gateway checks the caller's role and writes the audit
/// entry; the engine checks ownership, versions and [ViewLimits].
///
/// Each is answered with [io.skep.domain.engine.Answer.SavedViewChanged].
public sealed interface SavedViewCommand extends Command {
  /// The partition that stores the views.
  int PARTITION = Routing.DEPLOYMENT_PARTITION;

  /// The kind of the commands that can add data.
  CommandKind KIND = kind(Adds.SAVED_VIEWS);

  /// The kind of a deletion, which is accepted while the heap is full.
  CommandKind DELETING = kind(Adds.NOTHING);

  private static CommandKind kind(Adds adds) {
    return CommandKind.to(null, null, _ -> new Destination.Fixed(PARTITION))
        .roleOnly()
        .notAudited()
        .runsWhileSuspended()
        .size(adds, _ -> 0);
  }

  @Override
  default CommandKind kind() {
    return this instanceof DeleteSavedView ? DELETING : KIND;
  }

  /// Creates a view. Rejected with `ALREADY_EXISTS` if the owner has one with this name and path.
  record CreateSavedView(ViewOwner owner, ViewContent content) implements SavedViewCommand {}

  /// Replaces the content of a view, which keeps its owner.
  ///
  /// @param version rejected with `INVALID_STATE` if the view has another
  record UpdateSavedView(Viewer viewer, long viewKey, int version, ViewContent content)
      implements SavedViewCommand {}

  /// Deletes a view.
  ///
  /// @param version rejected with `INVALID_STATE` if the view has another
  record DeleteSavedView(Viewer viewer, long viewKey, int version) implements SavedViewCommand {}
}
