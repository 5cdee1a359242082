package io.skep.gateway.query;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.query.DefinitionFiles;
import io.skep.port.in.query.Queries;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// Reads deployed files, such as start forms. It first finds the item that uses the file within the
/// caller's scope, so that access to the item decides access to the file.
final class DefinitionFilesUseCase implements DefinitionFiles {
  private final Queries queries;

  @Inject
  DefinitionFilesUseCase(Queries queries) {
    this.queries = queries;
  }

  @Override
  public CompletionStage<Optional<Hit>> startForm(TenantScope scope, long processDefinitionKey) {
    return queries
        .one(scope, Entity.PROCESS_DEFINITION, processDefinitionKey)
        .thenCompose(
            process -> {
              String formId = ProcessDefinitionFields.START_FORM_ID.of(process);
              if (formId == null) return completedFuture(Optional.empty());
              return formOf(process, formId, PermissionBypass.toPartsOf(process, scope));
            });
  }

  private CompletionStage<Optional<Hit>> formOf(Hit process, String formId, TenantScope scope) {
    String tenantId = requireNonNull(ProcessDefinitionFields.TENANT_ID.of(process));
    Condition named =
        Condition.all(FormFields.TENANT_ID.equalTo(tenantId), FormFields.FORM_ID.equalTo(formId));
    return queries
        .all(scope, Entity.FORM, named, false)
        .thenCompose(
            versions -> {
              Optional<Hit> latest = FormVersions.latestFor(process, versions);
              if (latest.isEmpty()) return completedFuture(latest);
              return form(scope, FormFields.FORM_KEY.equalTo(latest.get().id()));
            });
  }

  @Override
  public CompletionStage<Optional<Hit>> userTaskForm(TenantScope scope, long userTaskKey) {
    return queries
        .one(scope, Entity.USER_TASK, userTaskKey)
        .thenCompose(
            task -> {
              Long formKey = UserTaskFields.FORM_KEY.of(task);
              if (formKey == null) return completedFuture(Optional.empty());
              return form(
                  PermissionBypass.toPartsOf(task, scope), FormFields.FORM_KEY.equalTo(formKey));
            });
  }

  private CompletionStage<Optional<Hit>> form(TenantScope scope, Condition condition) {
    return queries
        .all(scope, Entity.FORM, condition, true)
        .thenApply(forms -> forms.stream().findFirst());
  }

  @Override
  public CompletionStage<Hit> requirementsOf(TenantScope scope, long decisionDefinitionKey) {
    return queries
        .one(scope, Entity.DECISION_DEFINITION, decisionDefinitionKey)
        .thenCompose(
            decision ->
                queries.one(
                    PermissionBypass.toPartsOf(decision, scope),
                    Entity.DECISION_REQUIREMENTS,
                    requireNonNull(
                        DecisionDefinitionFields.DECISION_REQUIREMENTS_KEY.of(decision))));
  }
}
