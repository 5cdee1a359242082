package io.skep.gateway.task;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.TaskAction;
import io.skep.domain.engine.Rejection;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.query.FormVersions;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Tasks.Form;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Finds a form by the process whose tasks show it.
record ProcessForms(Queries queries, TenantScope scope, ProcessReader reader) {
  /// See [io.skep.port.in.query.Worklist#form].
  CompletionStage<Form> find(long processDefinitionKey, String formId, long version) {
    var missing =
        new QueryRejectedException(
            Rejection.Reason.NOT_FOUND,
            "Expected a form with id '%s'%s in the process with key '%d', but there is none"
                .formatted(
                    formId, version == 0 ? "" : " and version " + version, processDefinitionKey));
    return queries
        .search(
            PermissionBypass.toFindTarget(scope),
            Search.one(Entity.PROCESS_DEFINITION, processDefinitionKey))
        .thenCompose(
            found -> {
              if (found.hits().isEmpty()) throw missing;
              return find(found.hits().getFirst(), formId, version);
            })
        .thenApply(form -> form.orElseThrow(() -> missing));
  }

  private CompletionStage<Optional<Form>> find(Hit process, String formId, long version) {
    ModelDescription model =
        reader.describe(requireNonNull(ProcessDefinitionFields.XML.of(process))).requireComplete();
    String tenantId = requireNonNull(ProcessDefinitionFields.TENANT_ID.of(process));
    String processId = requireNonNull(ProcessDefinitionFields.PROCESS_DEFINITION_ID.of(process));
    boolean readsAllTasks = scope.grants().tasks(TaskAction.READ).processes().has(processId);
    Optional<String> embedded = version == 0 ? model.embeddedForm(formId) : Optional.empty();
    if (embedded.isPresent()) {
      long ofProcess = requireNonNull(ProcessDefinitionFields.VERSION.of(process));
      CompletionStage<Boolean> may =
          readsAllTasks
              ? completedFuture(true)
              : isShown(
                  process,
                  TaskFields.EXTERNAL_FORM_REFERENCE,
                  List.of(TasksUseCase.EMBEDDED_FORM + formId));
      return may.thenApply(
          is ->
              embedded
                  .filter(_ -> is)
                  .map(schema -> new Form(0, formId, ofProcess, tenantId, schema)));
    }
    Condition named =
        Condition.all(FormFields.TENANT_ID.equalTo(tenantId), FormFields.FORM_ID.equalTo(formId));
    boolean isReadable = readsAllTasks && model.forms().linkedIds().contains(formId);
    return queries
        .all(PermissionBypass.toFindTarget(scope), Entity.FORM, named, false)
        .thenCompose(versions -> deployed(process, versions, version, isReadable));
  }

  /// @param isReadable whether that is known without a look at the tasks
  private CompletionStage<Optional<Form>> deployed(
      Hit process, List<Hit> versions, long version, boolean isReadable) {
    Optional<Hit> form =
        version == 0
            ? FormVersions.latestFor(process, versions)
            : versions.stream().filter(each -> versionOf(each) == version).findFirst();
    if (form.isEmpty()) return completedFuture(Optional.empty());
    CompletionStage<Boolean> may =
        isReadable
            ? completedFuture(true)
            : isShown(process, TaskFields.FORM_KEY, versions.stream().map(Hit::id).toList());
    return may.thenCompose(
        is ->
            is
                ? queries
                    .one(PermissionBypass.toFindTarget(scope), Entity.FORM, form.get().id())
                    .thenApply(whole -> Optional.of(TasksUseCase.deployed(whole)))
                : completedFuture(Optional.empty()));
  }

  private static long versionOf(Hit form) {
    return requireNonNull(FormFields.VERSION.of(form));
  }

  /// Whether a task of the process that the caller may read has one of these values.
  private CompletionStage<Boolean> isShown(Hit process, Field field, List<?> values) {
    var tally =
        new Tally(
            Entity.TASK,
            TaskFields.PROCESS_DEFINITION_KEY.equalTo(process.id()),
            List.of(field),
            null);
    return queries
        .count(scope, tally)
        .thenApply(
            groups ->
                groups.stream()
                    .map(group -> group.values().getFirst())
                    .filter(Objects::nonNull)
                    .anyMatch(values::contains));
  }
}
