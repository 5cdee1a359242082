package io.skep.gateway.task;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.Leases;
import io.skep.domain.engine.process.usertask.UserTaskCommand.CompleteUserTask;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.TaskImplementation;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.Tasks;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the forms and variables of tasks from the history, and builds their completions. It covers
/// both implementations of user tasks: native ones and those based on jobs.
final class TasksUseCase implements Tasks {
  static final String EMBEDDED_FORM = "camunda-forms:bpmn:";

  private final Queries queries;
  private final ProcessReader reader;

  @Inject
  TasksUseCase(Queries queries, ProcessReader reader) {
    this.reader = reader;
    this.queries = queries;
  }

  @Override
  public CompletionStage<Optional<Form>> form(TenantScope scope, long taskKey) {
    return queries.one(scope, Entity.TASK, taskKey).thenCompose(task -> formOf(scope, task));
  }

  private CompletionStage<Optional<Form>> formOf(TenantScope scope, Hit task) {
    Long formKey = TaskFields.FORM_KEY.of(task);
    if (formKey != null) {
      return queries
          .all(
              PermissionBypass.toPartsOf(task, scope),
              Entity.FORM,
              FormFields.FORM_KEY.equalTo(formKey),
              true)
          .thenApply(forms -> forms.stream().findFirst().map(TasksUseCase::deployed));
    }
    String reference = TaskFields.EXTERNAL_FORM_REFERENCE.of(task);
    if (reference == null || !reference.startsWith(EMBEDDED_FORM))
      return completedFuture(Optional.empty());
    String elementId = requireNonNull(TaskFields.ELEMENT_ID.of(task));
    return model(scope, task)
        .thenApply(file -> file.map(this::describe))
        .thenApply(
            found ->
                found.flatMap(
                    model ->
                        embedded(task, model, reference)
                            // A job keeps its headers when it is migrated to a model with other
                            // ids.
                            .or(
                                () ->
                                    model
                                        .formKey(elementId)
                                        .flatMap(key -> embedded(task, model, key)))));
  }

  private ModelDescription describe(String xml) {
    return reader.describe(xml).requireComplete();
  }

  private static Optional<Form> embedded(Hit task, ModelDescription model, String formKey) {
    if (!formKey.startsWith(EMBEDDED_FORM)) return Optional.empty();
    String formId = formKey.substring(EMBEDDED_FORM.length());
    long version = requireNonNull(TaskFields.PROCESS_DEFINITION_VERSION.of(task));
    String tenantId = requireNonNull(TaskFields.TENANT_ID.of(task));
    return model.embeddedForm(formId).map(schema -> new Form(0, formId, version, tenantId, schema));
  }

  static Form deployed(Hit form) {
    return new Form(
        form.id(),
        requireNonNull(FormFields.FORM_ID.of(form)),
        requireNonNull(FormFields.VERSION.of(form)),
        requireNonNull(FormFields.TENANT_ID.of(form)),
        requireNonNull(FormFields.SCHEMA.of(form)));
  }

  @Override
  public CompletionStage<Optional<String>> documentation(TenantScope scope, long taskKey) {
    return queries
        .one(scope, Entity.TASK, taskKey)
        .thenCompose(
            task -> {
              String id = requireNonNull(TaskFields.ELEMENT_ID.of(task));
              return model(scope, task)
                  .thenApply(model -> model.flatMap(xml -> describe(xml).documentationOf(id)));
            });
  }

  @Override
  public CompletionStage<Optional<String>> diagram(TenantScope scope, long taskKey) {
    return queries
        .one(scope, Entity.TASK, taskKey)
        .thenCompose(task -> model(scope, task))
        .thenApply(model -> model.map(reader::drawing));
  }

  /// Empty if the process is gone, which a task that has ended can outlast.
  private CompletionStage<Optional<String>> model(TenantScope scope, Hit task) {
    long key = requireNonNull(TaskFields.PROCESS_DEFINITION_KEY.of(task));
    return queries
        .search(PermissionBypass.toPartsOf(task, scope), Search.one(Entity.PROCESS_DEFINITION, key))
        .thenApply(found -> found.hits().stream().findFirst().map(ProcessDefinitionFields.XML::of));
  }

  @Override
  public CompletionStage<List<Seen>> variables(
      TenantScope scope, List<Long> taskKeys, List<String> names) {
    if (taskKeys.isEmpty() || names.isEmpty()) return completedFuture(List.of());
    return queries
        .all(scope, Entity.TASK, TaskFields.USER_TASK_KEY.in(taskKeys), false)
        .thenCompose(
            tasks -> {
              if (tasks.isEmpty()) return completedFuture(List.of());
              Condition theirs =
                  Condition.all(
                      VariableFields.PROCESS_INSTANCE_KEY.in(
                          tasks.stream().map(TaskFields.PROCESS_INSTANCE_KEY::of).toList()),
                      VariableFields.SCOPE_KEY.in(
                          tasks.stream().flatMap(TasksUseCase::scopes).distinct().toList()),
                      VariableFields.NAME.in(names));
              TenantScope parts = PermissionBypass.toPartsOf(tasks.getFirst(), scope);
              return queries
                  .all(parts, Entity.VARIABLE, theirs, false)
                  .thenCompose(
                      variables ->
                          CompletedTasks.read(queries, parts, tasks, variables, _ -> false)
                              .thenApply(past -> innermost(tasks, names, variables, past)));
            });
  }

  /// The innermost first.
  private static Stream<Long> scopes(Hit task) {
    return TaskFields.scopes().stream().map(field -> field.of(task)).filter(Objects::nonNull);
  }

  private record Named(@Nullable Long scopeKey, @Nullable String name) {}

  private static List<Seen> innermost(
      List<Hit> tasks, List<String> names, List<Hit> variables, CompletedTasks past) {
    Map<Named, Hit> known = new HashMap<>();
    for (Hit each : variables)
      known.put(new Named(VariableFields.SCOPE_KEY.of(each), VariableFields.NAME.of(each)), each);
    var seen = new ArrayList<Seen>();
    for (Hit task : tasks)
      for (String name : names) {
        List<Hit> now =
            scopes(task)
                .distinct()
                .map(scopeKey -> known.get(new Named(scopeKey, name)))
                .filter(Objects::nonNull)
                .toList();
        List<Hit> own = past.rewind(task, now);
        if (!own.isEmpty()) seen.add(new Seen(task.id(), own.getFirst()));
      }
    return seen;
  }

  @Override
  public CompletionStage<Command> completion(
      TenantScope scope,
      long taskKey,
      JsonObject variables,
      List<MemberUpdate> members,
      @Nullable String username,
      boolean allowOverride) {
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.TASK, taskKey)
        .thenCompose(
            task -> {
              checkMayComplete(scope, task);
              checkIsOpen(task);
              if (!allowOverride) checkAssignee(task, username);
              return withMembers(scope, task, variables, members)
                  .thenCompose(
                      all ->
                          TaskFields.IMPLEMENTATION.of(task) == TaskImplementation.JOB
                              ? jobCompletion(scope, taskKey, all)
                              : CompletableFuture.<Command>completedStage(
                                  new CompleteUserTask(taskKey, all, "")));
            })
        .thenApply(
            plain -> {
              Command own =
                  Envelopes.restricted(
                      Envelopes.permittedOnTask(scope.withoutMasks(plain), scope.grants()),
                      scope.tenantIds());
              // Job completions usually carry no name, which would slow down workers.
              return username == null ? own : Envelopes.named(own, username);
            });
  }

  private CompletionStage<JsonObject> withMembers(
      TenantScope scope, Hit task, JsonObject variables, List<MemberUpdate> members) {
    if (members.isEmpty()) return completedFuture(variables);
    // The other members are copied, and not shown.
    TenantScope parts = PermissionBypass.toPartsOf(task, scope).masking(MaskedVariables.NONE);
    List<String> names = members.stream().map(each -> each.path().getFirst()).distinct().toList();
    return new TaskValues(queries, parts)
        .visible(task, names, true)
        .thenApply(
            found -> MemberUpdates.apply(members, CompletedTasks.effective(found), variables));
  }

  /// A person has no lease token, and overrides the lease of a worker. The override is sent only
  /// where it is needed, since older brokers cannot run it; without it the engine says what is
  /// wrong.
  private CompletionStage<Command> jobCompletion(
      TenantScope scope, long jobKey, JsonObject variables) {
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.JOB, jobKey)
        .thenApply(job -> Boolean.TRUE.equals(JobFields.IS_LEASED.of(job)))
        .exceptionally(_ -> false)
        .thenApply(
            isLeased -> new CompleteJob(jobKey, variables, null, isLeased ? Leases.ANY : "", ""));
  }

  /// Checked here so that others learn nothing of the task. The engine checks its current state
  /// again.
  private static void checkMayComplete(TenantScope scope, Hit task) {
    String assignee = requireNonNullElse(TaskFields.ASSIGNEE.of(task), "");
    if (!InboxUseCase.may(scope.grants(), TaskAction.COMPLETE, task, assignee))
      throw new ReadForbiddenException(
          TaskAction.COMPLETE.permits(), "task with key '%d'".formatted(task.id()));
  }

  private static void checkIsOpen(Hit task) {
    if (TaskFields.COMPLETION_DATE.of(task) == null) return;
    String state = requireNonNull(TaskFields.STATE.of(task)).name().toLowerCase(Locale.ROOT);
    String by = TaskFields.COMPLETED_BY.of(task);
    throw refusal(task, "it was " + state + (by == null ? "" : " by '" + by + "'"));
  }

  private static void checkAssignee(Hit task, @Nullable String username) {
    String assignee = TaskFields.ASSIGNEE.of(task);
    if (assignee == null || assignee.equals(username)) return;
    boolean isJob = TaskFields.IMPLEMENTATION.of(task) == TaskImplementation.JOB;
    throw refusal(
        task,
        "it is assigned to '%s'. %s"
            .formatted(
                assignee,
                isJob
                    ? "Only the assignee can complete it, unless you set allowOverride"
                    : "Claim it first, or set allowOverride"));
  }

  private static QueryRejectedException refusal(Hit task, String reason) {
    return new QueryRejectedException(
        Rejection.Reason.INVALID_STATE,
        "Expected to complete the task with key '%d', but %s".formatted(task.id(), reason));
  }
}
