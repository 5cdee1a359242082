package io.skep.gateway.task;

import static io.skep.domain.view.ProcessDefinitionFields.IS_LATEST_VERSION;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessDefinitionFields.START_FORM_ID;
import static io.skep.domain.view.ProcessDefinitionFields.STATE;
import static io.skep.domain.view.ProcessDefinitionFields.TENANT_ID;
import static io.skep.domain.view.ProcessDefinitionFields.VERSION;
import static io.skep.domain.view.ProcessDefinitionFields.XML;
import static io.skep.gateway.task.TasksUseCase.EMBEDDED_FORM;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Rejection;
import io.skep.domain.expression.ModelDescription;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.value.ProcessDefinitionState;
import io.skep.gateway.query.ReadRule;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.DefinitionFiles;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import io.skep.port.in.query.Scan;
import io.skep.port.in.query.StartableProcesses;
import io.skep.port.in.query.Tasks;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Narrows the definitions in the caller's scope to those that the caller may start.
final class StartableProcessesUseCase implements StartableProcesses {
  private static final Permit START =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.CREATE_PROCESS_INSTANCE);

  private final Queries queries;
  private final ProcessReader reader;
  private final DefinitionFiles files;

  @Inject
  StartableProcessesUseCase(Queries queries, DefinitionFiles files, ProcessReader reader) {
    this.reader = reader;
    this.queries = queries;
    this.files = files;
  }

  @Override
  public CompletionStage<List<Hit>> list(Caller caller, TenantScope scope) {
    Condition startable =
        Condition.all(
            IS_LATEST_VERSION.equalTo(true),
            STATE.equalTo(ProcessDefinitionState.ACTIVE),
            ReadRule.within(scope.grants().reach(START), PROCESS_DEFINITION_ID));
    var search =
        new Search(
            Entity.PROCESS_DEFINITION, startable, List.of(), Page.first(Page.MAX_LIMIT), false);
    TenantScope readable = toRead(caller, scope);
    return queries
        .search(readable, search)
        .thenCompose(found -> withNoneStartEvent(found.hits(), readable));
  }

  /// Reads the models page by page, because all of them may not fit into memory.
  private CompletionStage<List<Hit>> withNoneStartEvent(List<Hit> processes, TenantScope scope) {
    if (processes.isEmpty()) return completedFuture(processes);
    Condition listed = PROCESS_DEFINITION_KEY.in(processes.stream().map(Hit::id).toList());
    return new Scan(
            search -> queries.search(scope, search), Entity.PROCESS_DEFINITION, listed, true)
        .map(each -> hasNoneStartEvent(each) ? each.id() : 0L)
        .thenApply(Set::copyOf)
        .thenApply(keys -> processes.stream().filter(each -> keys.contains(each.id())).toList());
  }

  private boolean hasNoneStartEvent(Hit process) {
    ModelDescription model = reader.describe(requireNonNull(XML.of(process))).requireComplete();
    return model.startEvents(requireNonNull(PROCESS_DEFINITION_ID.of(process))).stream()
        .anyMatch(event -> model.behindTrigger(event).isEmpty());
  }

  @Override
  public CompletionStage<Optional<Tasks.Form>> form(
      Caller caller, TenantScope scope, long processDefinitionKey) {
    return queries
        .one(toRead(caller, scope), Entity.PROCESS_DEFINITION, processDefinitionKey)
        .thenCompose(
            process -> {
              String id = requireNonNull(PROCESS_DEFINITION_ID.of(process));
              if (!scope.grants().reach(START).has(id))
                throw new ReadForbiddenException(List.of(START), "process '%s'".formatted(id));
              String formId = START_FORM_ID.of(process);
              if (formId == null) return completedFuture(embedded(process, id));
              return files
                  .startForm(toRead(caller, scope), processDefinitionKey)
                  .thenApply(form -> form.orElseThrow(() -> notDeployed(formId, id)))
                  .thenApply(form -> Optional.of(TasksUseCase.deployed(form)));
            });
  }

  /// A caller can read by a role and start by a permission. The scope has only the permissions
  /// then.
  private static TenantScope toRead(Caller caller, TenantScope scope) {
    boolean hasRole = Operation.READ_PROCESS.clearance().isHeldBy(caller);
    return hasRole ? PermissionBypass.toFindTarget(scope) : scope;
  }

  private static QueryRejectedException notDeployed(String formId, String processId) {
    return new QueryRejectedException(
        Rejection.Reason.NOT_FOUND,
        "Expected the start form '%s' of process '%s' to be deployed, but it is not: deploy the form"
            .formatted(formId, processId));
  }

  private Optional<Tasks.Form> embedded(Hit process, String id) {
    ModelDescription model = reader.describe(requireNonNull(XML.of(process))).requireComplete();
    long version = requireNonNull(VERSION.of(process));
    String tenantId = requireNonNull(TENANT_ID.of(process));
    return model.startEvents(id).stream()
        .flatMap(event -> model.formKey(event).stream())
        .filter(formKey -> formKey.startsWith(EMBEDDED_FORM))
        .map(formKey -> formKey.substring(EMBEDDED_FORM.length()))
        .flatMap(
            formId ->
                model
                    .embeddedForm(formId)
                    .map(schema -> new Tasks.Form(0, formId, version, tenantId, schema))
                    .stream())
        .findFirst();
  }
}
