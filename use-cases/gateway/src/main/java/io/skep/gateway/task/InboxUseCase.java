package io.skep.gateway.task;

import static io.skep.domain.view.TaskFields.ASSIGNEE;
import static io.skep.domain.view.TaskFields.CANDIDATE_GROUPS;
import static io.skep.domain.view.TaskFields.CANDIDATE_USERS;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.stream.Collectors.toSet;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskAction;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.engine.Rejection;
import io.skep.domain.json.Json;
import io.skep.domain.search.ConditionCheck;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryRejectedException;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.ProcessInstanceState;
import io.skep.domain.view.value.UserTaskState;
import io.skep.policy.access.PermissionBypass;
import io.skep.port.in.Access;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.ReadForbiddenException;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/// Serves the task inbox: a task's permitted actions, process, variables and documents. It first
/// finds the task in the caller's scope, and then reads what belongs to it.
final class InboxUseCase implements Inbox {
  private static final Permit READ_DOCUMENTS =
      new Permit(ResourceType.DOCUMENT, PermissionType.READ);

  private final Queries queries;
  private final InstanceTrees trees;
  private final Access access;

  @Inject
  InboxUseCase(Queries queries, InstanceTrees trees, Access access) {
    this.access = access;
    this.queries = queries;
    this.trees = trees;
  }

  // ---- assignment and permitted actions

  @Override
  public List<Action> permittedActions(Caller caller, Hit task) {
    // A role that allows the search need not allow the work.
    boolean hasRole = Operation.COMPLETE_TASK.clearance().isHeldBy(caller);
    return actions(hasRole ? Grants.ALL : caller.grants(), task);
  }

  private static List<Action> actions(Grants grants, Hit task) {
    String assignee = requireNonNullElse(ASSIGNEE.of(task), "");
    boolean mayUpdate = may(grants, TaskAction.UPDATE, task, assignee);
    boolean mayClaim = mayUpdate || may(grants, TaskAction.CLAIM, task, assignee);
    var actions = new ArrayList<Action>();
    if (mayClaim) actions.add(Action.CLAIM);
    if (may(grants, TaskAction.COMPLETE, task, assignee)) actions.add(Action.COMPLETE);
    if (mayClaim && may(grants, TaskAction.COMPLETE, task, grants.username()))
      actions.add(Action.CLAIM_AND_COMPLETE);
    if (mayUpdate) actions.add(Action.UPDATE);
    return actions;
  }

  static boolean may(Grants grants, TaskAction action, Hit task, String assignee) {
    return grants.isAll()
        || grants
            .tasks(action)
            .has(
                requireNonNullElse(TaskFields.PROCESS_DEFINITION_ID.of(task), ""),
                assignee,
                requireNonNullElse(CANDIDATE_USERS.of(task), List.of()),
                requireNonNullElse(CANDIDATE_GROUPS.of(task), List.of()));
  }

  @Override
  public Condition isFor(Caller caller) {
    Condition isCandidate =
        new Condition.Any(
            List.of(
                Condition.compare(CANDIDATE_USERS, Operator.EQUAL, caller.name()),
                Condition.compare(
                    CANDIDATE_GROUPS, Operator.IN, caller.grants().groupIds().toArray())));
    return new Condition.Any(
        List.of(
            ASSIGNEE.equalTo(caller.name()), Condition.all(ASSIGNEE.exists(false), isCandidate)));
  }

  // ---- their processes

  @Override
  public CompletionStage<Set<Long>> suspendedAmong(TenantScope scope, List<Hit> tasks) {
    List<Hit> open =
        tasks.stream().filter(task -> TaskFields.COMPLETION_DATE.of(task) == null).toList();
    if (open.isEmpty()) return completedFuture(Set.of());
    Condition suspended =
        Condition.all(
            ProcessInstanceFields.PROCESS_INSTANCE_KEY.in(
                open.stream().map(TaskFields.PROCESS_INSTANCE_KEY::of).distinct().toList()),
            ProcessInstanceFields.STATE.equalTo(ProcessInstanceState.SUSPENDED));
    TenantScope parts = PermissionBypass.toPartsOf(open.getFirst(), scope);
    return queries
        .all(parts, Entity.PROCESS_INSTANCE, suspended, false)
        .thenApply(
            instances -> {
              Set<Long> keys = instances.stream().map(Hit::id).collect(toSet());
              return open.stream()
                  .filter(task -> keys.contains(TaskFields.PROCESS_INSTANCE_KEY.of(task)))
                  .map(Hit::id)
                  .collect(toSet());
            });
  }

  @Override
  public CompletionStage<List<TaskProcess>> processes(TenantScope scope) {
    List<Field> by =
        List.of(
            TaskFields.PROCESS_DEFINITION_ID,
            TaskFields.PROCESS_DEFINITION_VERSION,
            TaskFields.PROCESS_NAME);
    return queries
        .count(scope, new Tally(Entity.TASK, Condition.ALWAYS, by, null))
        .thenApply(
            groups -> {
              // The groups are sorted, so the newest version of a process comes last.
              var newest = new LinkedHashMap<String, TaskProcess>();
              for (Tally.Group group : groups) {
                if (group.values().getFirst() instanceof String id)
                  newest.put(id, new TaskProcess(id, (String) group.values().getLast()));
              }
              return List.copyOf(newest.values());
            });
  }

  @Override
  public boolean hasUnknownCandidates(Hit task) {
    if (ASSIGNEE.of(task) != null || TaskFields.COMPLETION_DATE.of(task) != null) return false;
    List<String> users = requireNonNullElse(CANDIDATE_USERS.of(task), List.of());
    List<String> groups = requireNonNullElse(CANDIDATE_GROUPS.of(task), List.of());
    return !(users.isEmpty() && groups.isEmpty()) && access.knowsNoneOf(users, groups);
  }

  @Override
  public boolean hasUnknownAssignee(Hit task) {
    String assignee = ASSIGNEE.of(task);
    return assignee != null && TaskFields.COMPLETION_DATE.of(task) == null && isUnknown(assignee);
  }

  @Override
  public boolean isUnknownAssignee(Caller caller, Hit task, String assignee) {
    // Other callers could probe which users exist. A caller who may assign sees that anyway.
    if (!permittedActions(caller, task).contains(Action.UPDATE)) {
      throw new ReadForbiddenException(
          TaskAction.UPDATE.permits(), "task with key '%d'".formatted(task.id()));
    }
    return isUnknown(assignee);
  }

  @Override
  public CompletionStage<Condition> withUnknownAssignee(TenantScope scope, boolean isUnknown) {
    return unknownAssignees(scope).thenApply(names -> isOpenWithOneOf(names, isUnknown));
  }

  private static Condition isOpenWithOneOf(List<String> assignees, boolean holds) {
    if (holds)
      return Condition.all(TaskFields.COMPLETION_DATE.exists(false), ASSIGNEE.in(assignees));
    return new Condition.Any(
        List.of(
            TaskFields.COMPLETION_DATE.exists(true),
            ASSIGNEE.exists(false),
            Condition.compare(ASSIGNEE, Operator.NOT_IN, assignees.toArray())));
  }

  private CompletionStage<List<String>> unknownAssignees(TenantScope scope) {
    boolean knowsAllUsers = access.knowsNoneOf(List.of(), List.of());
    if (!knowsAllUsers) return completedFuture(List.of());
    Condition open = TaskFields.COMPLETION_DATE.exists(false);
    return queries
        .count(scope, new Tally(Entity.TASK, open, List.of(ASSIGNEE), null))
        .thenApply(
            groups -> {
              var names = new ArrayList<String>();
              for (Tally.Group group : groups) {
                if (group.values().getFirst() instanceof String name && isUnknown(name))
                  names.add(name);
              }
              return names;
            });
  }

  private boolean isUnknown(String username) {
    return !username.isEmpty() && access.knowsNoneOf(List.of(username), List.of());
  }

  // ---- variables

  @Override
  public CompletionStage<Hits> variables(TenantScope scope, long userTaskKey, Search search) {
    return queries
        .one(scope, Entity.USER_TASK, userTaskKey)
        .thenCompose(
            task -> {
              TenantScope parts = PermissionBypass.toPartsOf(task, scope);
              if (UserTaskFields.STATE.of(task) == UserTaskState.COMPLETED)
                return atCompletion(parts, userTaskKey, search, all -> all);
              long instance = requireNonNull(UserTaskFields.PROCESS_INSTANCE_KEY.of(task));
              long element = requireNonNull(UserTaskFields.ELEMENT_INSTANCE_KEY.of(task));
              return among(parts, trees.variablesOfElement(parts, element, instance), search);
            });
  }

  @Override
  public CompletionStage<Hits> effectiveVariables(
      TenantScope scope, Entity entity, long taskKey, Search search) {
    return queries
        .one(scope, entity, taskKey)
        .thenCompose(task -> effectiveVariables(scope, entity == Entity.TASK, task, search));
  }

  private CompletionStage<Hits> effectiveVariables(
      TenantScope scope, boolean isAnyTask, Hit task, Search search) {
    TenantScope parts = PermissionBypass.toPartsOf(task, scope);
    var state = isAnyTask ? TaskFields.STATE : UserTaskFields.STATE;
    if (state.of(task) == UserTaskState.COMPLETED)
      return atCompletion(parts, task.id(), search, CompletedTasks::effective);
    var element = isAnyTask ? TaskFields.ELEMENT_INSTANCE_KEY : UserTaskFields.ELEMENT_INSTANCE_KEY;
    var instance =
        isAnyTask ? TaskFields.PROCESS_INSTANCE_KEY : UserTaskFields.PROCESS_INSTANCE_KEY;
    CompletionStage<Condition> its =
        trees.effectiveVariablesOfElement(
            parts, requireNonNull(element.of(task)), requireNonNull(instance.of(task)));
    return among(parts, its, search);
  }

  /// The history cannot filter or sort by values that it has to derive, so that is done here.
  private CompletionStage<Hits> atCompletion(
      TenantScope parts, long taskKey, Search search, UnaryOperator<List<Hit>> choose) {
    var check = new ConditionCheck(_ -> List.of());
    return queries
        .one(parts, Entity.TASK, taskKey)
        .thenCompose(task -> new TaskValues(queries, parts).visible(task, List.of(), true))
        .thenApply(
            variables -> {
              List<Hit> found =
                  choose.apply(variables).stream()
                      .filter(each -> check.holds(search.condition(), each))
                      .map(each -> search.whole() ? each : cut(each))
                      .toList();
              return Hits.pageOf(found, search.orders(), search.page());
            });
  }

  private static Hit cut(Hit variable) {
    var values = new ArrayList<>(variable.values());
    values.set(
        VariableFields.VALUE.index(), Field.cut(requireNonNull(VariableFields.VALUE.of(variable))));
    return new Hit(variable.id(), values);
  }

  private CompletionStage<Hits> among(
      TenantScope parts, CompletionStage<Condition> variables, Search search) {
    return variables.thenCompose(
        its -> queries.search(parts, search.with(Condition.all(its, search.condition()))));
  }

  // ---- documents

  @Override
  public CompletionStage<Void> checkDocument(
      TenantScope scope, long taskKey, String documentId, String contentHash) {
    return queries
        .one(scope, Entity.TASK, taskKey)
        .thenCompose(
            task ->
                scope.grants().reach(READ_DOCUMENTS).isAll()
                    ? completedFuture(true)
                    : refersTo(scope, task, documentId, contentHash))
        .thenAccept(
            may -> {
              if (may) return;
              throw new ReadForbiddenException(
                  List.of(READ_DOCUMENTS),
                  "document '%s', to which task '%d' does not refer by id and contentHash"
                      .formatted(documentId, taskKey));
            });
  }

  private CompletionStage<Boolean> refersTo(
      TenantScope scope, Hit task, String documentId, String contentHash) {
    if (contentHash.isEmpty()) return completedFuture(false);
    List<String> members =
        List.of(member("documentId", documentId), member("contentHash", contentHash));
    String entered = TaskFields.COMPLETION_VARIABLES.of(task);
    if (entered != null && members.stream().allMatch(entered::contains))
      return completedFuture(true);
    var having = new Condition.All(members.stream().map(InboxUseCase::valueHas).toList());
    var search = new Search(Entity.VARIABLE, having, List.of(), Page.first(1), false);
    return effectiveVariables(scope, true, task, search).thenApply(found -> found.total() > 0);
  }

  /// Formats an object member as it appears in canonical JSON.
  private static String member(String name, String text) {
    var member = new StringBuilder("\"" + name + "\":");
    Json.appendQuoted(member, text);
    return member.toString();
  }

  private static Condition valueHas(String text) {
    String literal = text.replace("\\", "\\\\").replace("*", "\\*").replace("?", "\\?");
    return VariableFields.VALUE.compare(Operator.LIKE, "*" + literal + "*");
  }

  @Override
  public CompletionStage<UploadOwner> checkUpload(TenantScope scope, long taskKey) {
    return queries
        .one(PermissionBypass.toFindTarget(scope), Entity.TASK, taskKey)
        .thenApply(
            task -> {
              List<Action> actions = actions(scope.grants(), task);
              boolean mayClaimFirst =
                  ASSIGNEE.of(task) == null && actions.contains(Action.CLAIM_AND_COMPLETE);
              if (!actions.contains(Action.COMPLETE) && !mayClaimFirst) {
                throw new ReadForbiddenException(
                    TaskAction.COMPLETE.permits(), "task with key '%d'".formatted(taskKey));
              }
              if (TaskFields.COMPLETION_DATE.of(task) == null)
                return new UploadOwner(
                    requireNonNull(TaskFields.TENANT_ID.of(task)),
                    requireNonNull(TaskFields.PROCESS_INSTANCE_KEY.of(task)));
              throw new QueryRejectedException(
                  Rejection.Reason.INVALID_STATE,
                  "Expected an open task to upload a file for, but task '%d' has ended"
                      .formatted(taskKey));
            });
  }
}
