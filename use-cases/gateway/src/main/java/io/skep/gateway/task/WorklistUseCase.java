package io.skep.gateway.task;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.TaskAction;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.ErasureCommand.AttachDocuments;
import io.skep.domain.engine.process.usertask.UserTaskCommand.AssignUserTask;
import io.skep.domain.engine.process.usertask.UserTaskCommand.SaveTaskDraft;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.commands.PartitionBroadcast;
import io.skep.gateway.query.DocumentReferences;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.ReadingException;
import io.skep.port.in.query.Tasks;
import io.skep.port.in.query.Worklist;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Implements [Worklist]: reads tasks from the history, and changes them and their drafts by
/// commands.
final class WorklistUseCase implements Worklist {
  private final Queries queries;
  private final ProcessReader reader;
  private final Tasks tasks;
  private final CommandGateway commands;
  private final PartitionBroadcast partitions;

  @Inject
  WorklistUseCase(
      Queries queries,
      Tasks tasks,
      CommandGateway commands,
      PartitionBroadcast partitions,
      ProcessReader reader) {
    this.reader = reader;
    this.queries = queries;
    this.tasks = tasks;
    this.commands = commands;
    this.partitions = partitions;
  }

  // ---- reading

  @Override
  public CompletionStage<Listing> list(TenantScope scope, Search search, Wanted wanted) {
    var pages = new TaskPages(queries, scope);
    return pages
        .page(search)
        .thenCompose(
            found -> {
              if (found.isEmpty()) return completedFuture(new Listing(List.of(), false, Map.of()));
              CompletionStage<Map<Long, List<Value>>> variables =
                  wanted.names().isEmpty()
                      ? completedFuture(Map.of())
                      : values(scope, found.getFirst()).of(found, wanted);
              return entries(scope, found)
                  .thenCompose(
                      entries ->
                          pages
                              .beginsList(search, found)
                              .thenCombine(
                                  variables, (begins, seen) -> new Listing(entries, begins, seen)));
            });
  }

  @Override
  public CompletionStage<Entry> one(TenantScope scope, long taskKey) {
    return queries.one(scope, Entity.TASK, taskKey).thenCompose(task -> entry(scope, task));
  }

  private CompletionStage<Entry> entry(TenantScope scope, Hit task) {
    return entries(scope, List.of(task)).thenApply(List::getFirst);
  }

  private CompletionStage<List<Entry>> entries(TenantScope scope, List<Hit> found) {
    List<Long> keys =
        found.stream().map(TaskFields.FORM_KEY::of).filter(Objects::nonNull).distinct().toList();
    CompletionStage<List<Hit>> forms =
        keys.isEmpty()
            ? completedFuture(List.of())
            : queries.all(
                PermissionBypass.toPartsOf(found.getFirst(), scope),
                Entity.FORM,
                FormFields.FORM_KEY.in(keys),
                false);
    return forms.thenApply(
        deployed -> {
          var byKey = new HashMap<Long, Hit>();
          for (Hit form : deployed) byKey.put(form.id(), form);
          return found.stream()
              .map(task -> withForm(task, byKey.get(TaskFields.FORM_KEY.of(task))))
              .toList();
        });
  }

  private static Entry withForm(Hit task, @Nullable Hit form) {
    if (form != null)
      return new Entry(task, FormFields.FORM_ID.of(form), FormFields.VERSION.of(form));
    String reference = requireNonNullElse(TaskFields.EXTERNAL_FORM_REFERENCE.of(task), "");
    return new Entry(
        task, reference.startsWith(TasksUseCase.EMBEDDED_FORM) ? formId(reference) : null, null);
  }

  /// Some clients name an embedded form by its whole reference.
  private static String formId(String reference) {
    return reference.startsWith(TasksUseCase.EMBEDDED_FORM)
        ? reference.substring(TasksUseCase.EMBEDDED_FORM.length())
        : reference;
  }

  @Override
  public CompletionStage<List<Value>> variables(TenantScope scope, long taskKey, Wanted wanted) {
    return queries
        .one(scope, Entity.TASK, taskKey)
        .thenCompose(task -> values(scope, task).of(task, wanted));
  }

  private TaskValues values(TenantScope scope, Hit readable) {
    return new TaskValues(queries, PermissionBypass.toPartsOf(readable, scope));
  }

  @Override
  public CompletionStage<Tasks.Form> form(
      TenantScope scope, long processDefinitionKey, String formId, long version) {
    return new ProcessForms(queries, scope, reader)
        .find(processDefinitionKey, formId(formId), version);
  }

  // ---- changing

  @Override
  public CompletionStage<Entry> assign(
      TenantScope scope,
      Caller caller,
      long taskKey,
      @Nullable String assignee,
      boolean allowOverride) {
    String name = assignee == null && isUser(caller) ? caller.name() : assignee;
    if (name == null || name.isBlank()) {
      return CompletableFuture.failedStage(
          new QueryRejectedException(
              Rejection.Reason.INVALID_ARGUMENT,
              "Expected an assignee, but there is none. Only a signed-in user can omit it"));
    }
    var command = new AssignUserTask(taskKey, name, allowOverride, "");
    return open(scope, taskKey, TaskAction.CLAIM, TaskAction.UPDATE)
        .thenCompose(task -> change(scope, caller, task, scope.restrict(command)));
  }

  @Override
  public CompletionStage<Entry> unassign(TenantScope scope, Caller caller, long taskKey) {
    return open(scope, taskKey, TaskAction.UPDATE)
        .thenCompose(
            task -> {
              if (TaskFields.ASSIGNEE.of(task) == null)
                throw refusal(task, "to have an assignee, but it is not assigned");
              return change(
                  scope,
                  caller,
                  task,
                  scope.restrict(new AssignUserTask(taskKey, "", true, "unassign")));
            });
  }

  @Override
  public CompletionStage<Entry> complete(
      TenantScope scope, Caller caller, long taskKey, JsonObject variables) {
    return own(scope, caller, taskKey)
        .thenCompose(
            task ->
                tasks
                    .completion(
                        scope, taskKey, variables, List.of(), caller.name(), !isUser(caller))
                    .thenCompose(command -> change(scope, caller, task, command)));
  }

  @Override
  public CompletionStage<Void> saveDraft(
      TenantScope scope, Caller caller, long taskKey, JsonObject variables) {
    return own(scope, caller, taskKey)
        .thenCompose(
            task ->
                withMaskedValues(scope, task, variables)
                    .thenCompose(
                        draft -> {
                          // The caller's own values have passed the guard already.
                          TenantScope keeping = scope.guarding(scope.guard().allowingOverwrite());
                          return send(
                              caller.attribute(
                                  keeping.restrict(new SaveTaskDraft(taskKey, draft))));
                        })
                    .thenCompose(_ -> attachDocuments(scope, task, variables)));
  }

  /// The draft is saved whatever the reply is. The next save sends the command again.
  private CompletionStage<Void> attachDocuments(TenantScope scope, Hit task, JsonObject draft) {
    List<String> ids = DocumentReferences.idsIn(draft.toString());
    if (ids.isEmpty()) return completedFuture(null);
    long instanceKey = requireNonNull(TaskFields.PROCESS_INSTANCE_KEY.of(task));
    return partitions
        .ask(
            Document.PARTITION,
            new AttachDocuments(ids, instanceKey, scope.tenantIds()),
            Done.class)
        .handle((_, _) -> null);
  }

  /// A draft replaces the previous one as a whole, so it has to repeat the values that are kept.
  private CompletionStage<JsonObject> withMaskedValues(
      TenantScope scope, Hit task, JsonObject sent) {
    if (scope.guard().personal().isEmpty()) return completedFuture(sent);
    // The values are copied, and not shown.
    return values(scope.masking(MaskedVariables.NONE), task)
        .draftOf(task)
        .thenApply(previous -> scope.guard().replacement(previous, sent));
  }

  private static boolean isUser(Caller caller) {
    return caller.name() != null && !caller.isClient();
  }

  /// Finds an open task that the caller may complete. A user must also be its assignee.
  private CompletionStage<Hit> own(TenantScope scope, Caller caller, long taskKey) {
    return open(scope, taskKey, TaskAction.COMPLETE)
        .thenApply(
            task -> {
              String assignee = TaskFields.ASSIGNEE.of(task);
              if (!isUser(caller) || caller.name().equals(assignee)) return task;
              throw refusal(
                  task,
                  "to be assigned to '%s', but it is %s. Assign it first"
                      .formatted(
                          caller.name(),
                          assignee == null ? "not assigned" : "assigned to '" + assignee + "'"));
            });
  }

  /// Finds an open task. The permission is checked first, so that others learn nothing of the task.
  /// The engine checks it again against the task's current state.
  ///
  /// @param actions the permission for any one of them is enough
  private CompletionStage<Hit> open(TenantScope scope, long taskKey, TaskAction... actions) {
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.TASK, taskKey)
        .thenApply(
            task -> {
              String assignee = requireNonNullElse(TaskFields.ASSIGNEE.of(task), "");
              if (Stream.of(actions)
                  .noneMatch(action -> InboxUseCase.may(scope.grants(), action, task, assignee)))
                throw new ReadForbiddenException(
                    actions[0].permits(), "task with key '%d'".formatted(taskKey));
              if (TaskFields.COMPLETION_DATE.of(task) == null) return task;
              throw refusal(task, "to be active, but it is " + TaskFields.STATE.of(task));
            });
  }

  private static QueryRejectedException refusal(Hit task, String reason) {
    return new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Expected the task with key '%d' %s".formatted(task.id(), reason));
  }

  /// Sends a command, and returns the changed task, even if the caller may no longer read it.
  /// Returns the unchanged task if the history has already deleted it.
  private CompletionStage<Entry> change(
      TenantScope scope, Caller caller, Hit task, Command command) {
    return send(caller.attribute(command))
        .thenCompose(
            _ ->
                queries.search(
                    PermissionBypass.toPartsOf(task, scope), Search.one(Entity.TASK, task.id())))
        .thenCompose(
            found -> entry(scope, found.hits().isEmpty() ? task : found.hits().getFirst()));
  }

  private CompletionStage<Void> send(Command command) {
    return commands.ask(command, 0).thenAccept(WorklistUseCase::check);
  }

  private static void check(Reply reply) {
    if (reply instanceof Reply.Answered(Rejection rejection)) throw failure(rejection, reply);
    if (reply instanceof Reply.Refused refused)
      throw new ReadingException(refused.message(), reply);
  }

  private static RuntimeException failure(Rejection rejection, Reply reply) {
    return switch (rejection.reason()) {
      case FORBIDDEN, PROCESSING_ERROR -> new ReadingException(rejection.message(), reply);
      default -> new QueryRejectedException(rejection.reason(), rejection.message());
    };
  }
}
