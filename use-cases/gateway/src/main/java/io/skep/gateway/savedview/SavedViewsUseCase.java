package io.skep.gateway.savedview;

import io.skep.domain.access.OwnerType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Principal;
import io.skep.domain.access.caller.Role;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Identity;
import io.skep.domain.engine.Answer.SavedViewChanged;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.savedview.SavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.CreateSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.DeleteSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewCommand.UpdateSavedView;
import io.skep.domain.engine.admin.savedview.SavedViewTable;
import io.skep.domain.engine.admin.savedview.SavedViews;
import io.skep.domain.engine.admin.savedview.ViewContent;
import io.skep.domain.engine.admin.savedview.ViewOwner;
import io.skep.domain.engine.admin.savedview.ViewSelection;
import io.skep.domain.engine.admin.savedview.Viewer;
import io.skep.domain.protocol.PartitionQuery.ListSavedViews;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.SavedViewsListed;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.SavedViewStore;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Identifies the owners of saved views, and sends their requests to the leader of partition 1.
final class SavedViewsUseCase implements SavedViewStore {
  private static final long CONFIGURED_TIMEOUT = 0;

  private final CommandGateway commands;

  private final Access access;

  @Inject
  SavedViewsUseCase(CommandGateway commands, Access access) {
    this.commands = commands;

    this.access = access;
  }

  @Override
  public Viewer viewerOf(Caller caller, TenantScope scope) {
    Standing standing = access.standingOf(caller);
    return new Viewer(
        ownerOf(caller, standing),
        caller.may(Role.ADMINISTER),
        scope.tenantIds(),
        standing.memberships().ids(OwnerType.GROUP));
  }

  private static ViewOwner ownerOf(Caller caller, Standing standing) {
    String name = Objects.toString(caller.name(), "");
    Principal principal = caller.principal();
    if (principal == null || caller.isClient())
      return new ViewOwner(name, caller.isClient(), 0, "");
    if (!principal.hasPassword())
      return new ViewOwner(name, false, 0, Objects.toString(principal.claims().get("sub"), ""));
    Identity user = standing.directory().user(name);
    return new ViewOwner(name, false, user == null ? 0 : user.key(), "");
  }

  @Override
  public CompletionStage<SavedViewTable.Page> list(ViewSelection selection, long afterKey) {
    return ask(new ListSavedViews(selection, afterKey), SavedViewsListed.class)
        .thenApply(SavedViewsListed::page);
  }

  @Override
  public CompletionStage<SavedView> get(Viewer viewer, long key) {
    return list(new ViewSelection(viewer, "", key, true), 0)
        .thenApply(
            page ->
                page.views().stream()
                    .filter(view -> view.key() == key)
                    .findAny()
                    .orElseThrow(() -> rejected(SavedViews.notFound(key))));
  }

  @Override
  public CompletionStage<SavedView> create(Viewer viewer, ViewContent content) {
    return save(content, new CreateSavedView(viewer.self(), content));
  }

  @Override
  public CompletionStage<SavedView> update(
      Viewer viewer, long key, int version, ViewContent content) {
    return save(content, new UpdateSavedView(viewer, key, version, content));
  }

  @Override
  public CompletionStage<SavedView> delete(Viewer viewer, long key, int version) {
    return send(new DeleteSavedView(viewer, key, version));
  }

  /// The engine checks the content too, but by then a text of any length would be in the log.
  private CompletionStage<SavedView> save(ViewContent content, SavedViewCommand command) {
    String problem = content.problem();
    if (problem == null) problem = unknownGroup(content.sharing());
    return problem == null
        ? send(command)
        : CompletableFuture.failedFuture(
            rejected(new Rejection(Rejection.Reason.INVALID_ARGUMENT, problem)));
  }

  private @Nullable String unknownGroup(ViewContent.@Nullable Sharing sharing) {
    if (sharing == null) return null;
    for (String id : sharing.groupIds())
      if (access.knowsNoneOf(List.of(), List.of(id)))
        return "Expected a group with the ID '%s', but there is none".formatted(id);
    return null;
  }

  private CompletionStage<SavedView> send(SavedViewCommand command) {
    return ask(command, SavedViewChanged.class).thenApply(SavedViewChanged::view);
  }

  private <T> CompletionStage<T> ask(PartitionRequest request, Class<T> type) {
    return commands.ask(request, CONFIGURED_TIMEOUT).thenApply(reply -> answerOf(reply, type));
  }

  private static <T> T answerOf(Reply reply, Class<T> type) {
    return switch (reply) {
      case Reply.Refused refused -> throw new ReadingException(refused.message(), reply);
      case Reply.Answered(Rejection rejection) -> throw rejected(rejection);
      case Reply.Answered(var answer) -> type.cast(answer);
    };
  }

  private static ReadingException rejected(Rejection rejection) {
    return new ReadingException(rejection.message(), new Reply.Answered(rejection));
  }
}
