package io.skep.gateway.task;

import static io.skep.domain.view.ProcessDefinitionFields.IS_LATEST_VERSION;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_ID;
import static io.skep.domain.view.ProcessDefinitionFields.PROCESS_DEFINITION_KEY;
import static io.skep.domain.view.ProcessDefinitionFields.START_FORM_ID;
import static io.skep.domain.view.ProcessDefinitionFields.STATE;
import static io.skep.domain.view.ProcessDefinitionFields.TENANT_ID;
import static io.skep.domain.view.ProcessDefinitionFields.VERSION;
import static io.skep.domain.view.ProcessDefinitionFields.XML;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.process.deployment.rollout.Rollout;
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
import io.skep.port.in.rollout.ProcessRollouts;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;

/// Narrows the definitions in the caller's scope to those that the caller may start, and chooses
/// whose start form a user gets.
final class StartableProcessesUseCase implements StartableProcesses {
  private static final Permit START =
      new Permit(ResourceType.PROCESS_DEFINITION, PermissionType.CREATE_PROCESS_INSTANCE);

  private final Queries queries;
  private final ProcessReader reader;
  private final DefinitionFiles files;
  private final ProcessRollouts rollouts;

  @Inject
  StartableProcessesUseCase(
      Queries queries, DefinitionFiles files, ProcessReader reader, ProcessRollouts rollouts) {
    this.rollouts = rollouts;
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
    return startable(caller, scope, processDefinitionKey)
        .thenCompose(process -> formOf(process, toRead(caller, scope)));
  }

  @Override
  public CompletionStage<Choice> choose(
      Caller caller, TenantScope scope, long processDefinitionKey) {
    TenantScope readable = toRead(caller, scope);
    return startable(caller, scope, processDefinitionKey)
        .thenCompose(
            process ->
                formOf(process, readable).thenCompose(form -> choose(process, form, readable)));
  }

  private CompletionStage<Choice> choose(
      Hit process, Optional<Tasks.Form> form, TenantScope scope) {
    boolean isDefault = Boolean.TRUE.equals(IS_LATEST_VERSION.of(process));
    // A form belongs to its version. Without one, it does not matter which version starts.
    Choice own = choice(process, isDefault && form.isEmpty(), form);
    String tenantId = requireNonNull(TENANT_ID.of(process));
    return rollouts
        .status(scope, tenantId, requireNonNull(PROCESS_DEFINITION_ID.of(process)))
        .thenCompose(
            status -> {
              Rollout rollout = status.rollout();
              return rollout != null && rollout.isRunning() && rollout.defaultKey() == process.id()
                  ? among(rollout, choice(process, false, form), scope)
                  : completedFuture(own);
            })
        // The given version can also start while partition 1 has no leader, or while the
        // candidate's form is not deployed. The rollout's status warns of the latter.
        .exceptionally(_ -> choice(process, false, form));
  }

  /// @param current the default version, started by its key
  private CompletionStage<Choice> among(Rollout rollout, Choice current, TenantScope scope) {
    return queries
        .one(scope, Entity.PROCESS_DEFINITION, rollout.candidateKey())
        .thenCompose(
            candidate ->
                hasNoneStartEvent(candidate)
                    ? formOf(candidate, scope)
                        .thenApply(
                            form -> between(current, choice(candidate, false, form), rollout))
                    : completedFuture(current));
  }

  private static Choice between(Choice current, Choice candidate, Rollout rollout) {
    if (current.form().map(Tasks.Form::schema).equals(candidate.form().map(Tasks.Form::schema)))
      return new Choice(current.processDefinitionKey(), current.version(), true, current.form());
    // A condition needs the variables of a form that has not been shown yet.
    boolean isDrawn =
        rollout.condition().isEmpty()
            && ThreadLocalRandom.current().nextInt(Rollout.ALL) < rollout.share();
    return isDrawn ? candidate : current;
  }

  private static Choice choice(Hit process, boolean startsById, Optional<Tasks.Form> form) {
    return new Choice(process.id(), requireNonNull(VERSION.of(process)), startsById, form);
  }

  /// The permission to start a process applies to all its versions.
  private CompletionStage<Hit> startable(Caller caller, TenantScope scope, long key) {
    return queries
        .one(toRead(caller, scope), Entity.PROCESS_DEFINITION, key)
        .thenApply(
            process -> {
              String id = requireNonNull(PROCESS_DEFINITION_ID.of(process));
              if (!scope.grants().reach(START).has(id))
                throw new ReadForbiddenException(List.of(START), "process '%s'".formatted(id));
              return process;
            });
  }

  private CompletionStage<Optional<Tasks.Form>> formOf(Hit process, TenantScope scope) {
    String id = requireNonNull(PROCESS_DEFINITION_ID.of(process));
    String formId = START_FORM_ID.of(process);
    if (formId == null) return completedFuture(embedded(process, id));
    return files
        .startForm(scope, process.id())
        .thenApply(form -> form.orElseThrow(() -> notDeployed(formId, id)))
        .thenApply(form -> Optional.of(TasksUseCase.deployed(form)));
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
    return model
        .startForm(id)
        .map(form -> new Tasks.Form(0, form.id(), version, tenantId, form.embeddedSchema()));
  }
}
