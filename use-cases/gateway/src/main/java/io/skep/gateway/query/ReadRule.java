package io.skep.gateway.query;

import static io.skep.domain.access.PermissionType.READ;
import static io.skep.domain.access.PermissionType.READ_DECISION_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_DECISION_INSTANCE;
import static io.skep.domain.access.PermissionType.READ_PROCESS_DEFINITION;
import static io.skep.domain.access.PermissionType.READ_PROCESS_INSTANCE;

import io.skep.domain.access.Grants;
import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskAction;
import io.skep.domain.access.TaskReach;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
import io.skep.domain.view.DecisionDefinitionFields;
import io.skep.domain.view.DecisionInstanceFields;
import io.skep.domain.view.DecisionRequirementsFields;
import io.skep.domain.view.DeployedFileFields;
import io.skep.domain.view.ElementInstanceFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.EventSubscriptionFields;
import io.skep.domain.view.FormFields;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.MessageStartFields;
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.ResourceFields;
import io.skep.domain.view.SequenceFlowFields;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.UserTaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.WaitStateFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.note.NoteFields;
import io.skep.domain.view.value.AuditCategory;
import io.skep.port.in.query.ReadForbiddenException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Defines, as a search condition, which items of an entity a caller may read. The conditions use
/// only fields that earlier releases have too, so they also apply to old rows and older brokers.
///
/// @param permits the permits that each grant access to some items; refusals name them
/// @param readable returns [Condition#ALWAYS] if the grants cover all items
public record ReadRule(List<Permit> permits, Function<Grants, Condition> readable) {
  static final Condition NEVER = new Condition.Any(List.of());

  /// Has no default, so that a new entity does not compile without a rule.
  static ReadRule of(Entity entity) {
    return switch (entity) {
      case PROCESS_INSTANCE -> ofInstances(ProcessInstanceFields.PROCESS_DEFINITION_ID);
      case ELEMENT_INSTANCE -> ofInstances(ElementInstanceFields.PROCESS_DEFINITION_ID);
      case INCIDENT -> ofInstances(IncidentFields.PROCESS_DEFINITION_ID);
      case JOB -> ofInstances(JobFields.PROCESS_DEFINITION_ID);
      case MESSAGE_SUBSCRIPTION -> ofInstances(MessageSubscriptionFields.PROCESS_DEFINITION_ID);
      case CORRELATED_MESSAGE_SUBSCRIPTION ->
          ofInstances(CorrelatedMessageSubscriptionFields.PROCESS_DEFINITION_ID);
      case SEQUENCE_FLOW -> ofInstances(SequenceFlowFields.PROCESS_DEFINITION_ID);
      case WAIT_STATE -> ofInstances(WaitStateFields.BPMN_PROCESS_ID);
      case TIMER -> ofInstances(TimerFields.PROCESS_DEFINITION_ID);
      case CAUSE -> ofInstances(CauseFields.PROCESS_DEFINITION_ID);
      case VARIABLE -> asOwner(Entity.PROCESS_INSTANCE, VariableFields.PROCESS_INSTANCE_KEY);
      case VARIABLE_VALUE ->
          asOwner(Entity.PROCESS_INSTANCE, VariableValueFields.PROCESS_INSTANCE_KEY);
      case NOTE -> asOwner(Entity.PROCESS_INSTANCE, NoteFields.PROCESS_INSTANCE_KEY);
      case EVENT_SUBSCRIPTION ->
          asOwner(Entity.PROCESS_INSTANCE, EventSubscriptionFields.PROCESS_INSTANCE_KEY);
      case USER_TASK ->
          ofTasks(
              UserTaskFields.PROCESS_DEFINITION_ID,
              UserTaskFields.ASSIGNEE,
              UserTaskFields.CANDIDATE_USERS,
              UserTaskFields.CANDIDATE_GROUPS);
      case TASK ->
          ofTasks(
              TaskFields.PROCESS_DEFINITION_ID,
              TaskFields.ASSIGNEE,
              TaskFields.CANDIDATE_USERS,
              TaskFields.CANDIDATE_GROUPS);
      case TASK_ENTRY -> asOwner(Entity.TASK, TaskEntryFields.USER_TASK_KEY);
      case PROCESS_DEFINITION ->
          byId(
              ResourceType.PROCESS_DEFINITION,
              READ_PROCESS_DEFINITION,
              ProcessDefinitionFields.PROCESS_DEFINITION_ID);
      case MESSAGE_START ->
          byId(
              ResourceType.PROCESS_DEFINITION,
              READ_PROCESS_DEFINITION,
              MessageStartFields.PROCESS_DEFINITION_ID);
      case DECISION_INSTANCE ->
          byId(
              ResourceType.DECISION_DEFINITION,
              READ_DECISION_INSTANCE,
              DecisionInstanceFields.DECISION_DEFINITION_ID);
      case DECISION_DEFINITION ->
          byId(
              ResourceType.DECISION_DEFINITION,
              READ_DECISION_DEFINITION,
              DecisionDefinitionFields.DECISION_DEFINITION_ID);
      case DECISION_REQUIREMENTS ->
          byId(
              ResourceType.DECISION_REQUIREMENTS_DEFINITION,
              READ,
              DecisionRequirementsFields.DECISION_REQUIREMENTS_ID);
      case FORM -> byId(ResourceType.RESOURCE, READ, FormFields.FORM_ID);
      case RESOURCE -> byId(ResourceType.RESOURCE, READ, ResourceFields.RESOURCE_ID);
      case DEPLOYED_FILE -> byId(ResourceType.RESOURCE, READ, DeployedFileFields.RESOURCE_ID);
      case MESSAGE -> byId(ResourceType.MESSAGE, READ, MessageFields.NAME);
      case CLUSTER_VARIABLE ->
          byId(ResourceType.CLUSTER_VARIABLE, READ, ClusterVariableFields.NAME);
      case AUDIT_LOG -> ofAuditLog();
      case BATCH_OPERATION, BATCH_OPERATION_ITEM -> allOrNone(ResourceType.BATCH, READ);
    };
  }

  /// Whether the grants cover all items of an entity.
  public static boolean readsAll(Grants grants, Entity entity) {
    return grants.isAll() || of(entity).readable.apply(grants).equals(Condition.ALWAYS);
  }

  /// Throws a [ReadForbiddenException] unless the grants cover all items of an entity.
  public static void checkReadsAll(Grants grants, Entity entity) {
    if (!readsAll(grants, entity))
      throw new ReadForbiddenException(
          of(entity).permits, "search of all " + entity.path().replace('-', ' '));
  }

  /// Narrows a filter to what a caller may read. Conditions on related items are evaluated only on
  /// readable items, so that no filter reveals anything about the others.
  static Condition restrict(Grants grants, Entity entity, Condition filter) {
    if (grants.isAll()) return filter;
    Condition readable = of(entity).readable.apply(grants);
    Condition asked = restrictRelated(grants, entity, filter);
    return readable.equals(Condition.ALWAYS) ? asked : Condition.all(readable, asked);
  }

  private static Condition restrictRelated(Grants grants, Entity entity, Condition filter) {
    Function<List<Condition>, List<Condition>> each =
        parts -> parts.stream().map(part -> restrictRelated(grants, entity, part)).toList();
    return switch (filter) {
      case Condition.All(List<Condition> all) -> new Condition.All(each.apply(all));
      case Condition.Any(List<Condition> any) -> new Condition.Any(each.apply(any));
      case Condition.Related related -> restrictRelation(grants, entity, related);
      case Condition.Unrelated(Condition.Related related) ->
          new Condition.Unrelated(restrictRelation(grants, entity, related));
      case Condition.Compare _, Condition.Member _ -> filter;
    };
  }

  private static Condition.Related restrictRelation(
      Grants grants, Entity entity, Condition.Related related) {
    Entity other = related.entity();
    Condition condition =
        isOwnVariable(entity, related)
            ? restrictRelated(grants, other, related.condition())
            : restrict(grants, other, related.condition());
    return new Condition.Related(other, related.theirs(), related.ours(), condition);
  }

  /// A caller who may read an instance may read its variables, and a caller who may read a task may
  /// read the variables of its scopes.
  private static boolean isOwnVariable(Entity entity, Condition.Related related) {
    if (entity == Entity.PROCESS_INSTANCE)
      return related.theirs().equals(VariableFields.PROCESS_INSTANCE_KEY)
          && related.ours().equals(entity.key());
    return (entity == Entity.TASK || entity == Entity.USER_TASK)
        && related.theirs().equals(VariableFields.SCOPE_KEY);
  }

  // ---- kinds of rules

  private static ReadRule ofInstances(TypedField<String> processId) {
    return byId(ResourceType.PROCESS_DEFINITION, READ_PROCESS_INSTANCE, processId);
  }

  private static ReadRule byId(
      ResourceType type, PermissionType permission, TypedField<String> id) {
    var permit = new Permit(type, permission);
    return new ReadRule(List.of(permit), grants -> within(grants.reach(permit), id));
  }

  public static Condition within(Reach reach, TypedField<String> id) {
    if (reach.isAll()) return Condition.ALWAYS;
    return reach.isEmpty() ? NEVER : id.in(reach.ids());
  }

  private static ReadRule allOrNone(ResourceType type, PermissionType permission) {
    var permit = new Permit(type, permission);
    return new ReadRule(
        List.of(permit), grants -> grants.reach(permit).isAll() ? Condition.ALWAYS : NEVER);
  }

  /// For items without a process ID: a caller may read them if it may read their owner.
  private static ReadRule asOwner(Entity owner, TypedField<Long> ownerKey) {
    ReadRule rule = of(owner);
    return new ReadRule(
        rule.permits,
        grants -> {
          Condition readable = rule.readable.apply(grants);
          return readable.equals(Condition.ALWAYS) || readable.equals(NEVER)
              ? readable
              : new Condition.Related(owner, owner.key(), ownerKey, readable);
        });
  }

  /// By category, by process, or as the task that an entry is about.
  private static ReadRule ofAuditLog() {
    var byCategory = new Permit(ResourceType.AUDIT_LOG, READ);
    var byProcess = new Permit(ResourceType.PROCESS_DEFINITION, READ_PROCESS_INSTANCE);
    var permits = new ArrayList<>(List.of(byCategory, byProcess));
    permits.addAll(TaskAction.READ.permits());
    return new ReadRule(
        List.copyOf(permits),
        grants -> {
          Reach categories = grants.reach(byCategory);
          if (categories.isAll()) return Condition.ALWAYS;
          var any = new ArrayList<Condition>();
          for (AuditCategory category : AuditCategory.values())
            if (categories.has(category.name())) any.add(AuditLogFields.CATEGORY.equalTo(category));
          Reach processes = grants.reach(byProcess);
          if (!processes.isEmpty()) any.add(auditedIn(processes));
          // The entry of a deletion knows its instance, and not the process.
          if (processes.isAll()) any.add(AuditLogFields.PROCESS_INSTANCE_KEY.exists(true));
          Reach ofTasks = grants.tasks(TaskAction.READ).processes();
          if (!ofTasks.isEmpty())
            any.add(Condition.all(AuditLogFields.USER_TASK_KEY.exists(true), auditedIn(ofTasks)));
          Condition own = asOwner(Entity.TASK, AuditLogFields.USER_TASK_KEY).readable.apply(grants);
          if (own instanceof Condition.Related) any.add(own);
          return new Condition.Any(List.copyOf(any));
        });
  }

  private static Condition auditedIn(Reach processes) {
    TypedField<String> id = AuditLogFields.PROCESS_DEFINITION_ID;
    return processes.isAll() ? id.exists(true) : id.in(processes.ids());
  }

  private static ReadRule ofTasks(
      TypedField<String> processId,
      TypedField<String> assignee,
      TypedField<List<String>> users,
      TypedField<List<String>> groups) {
    return new ReadRule(
        TaskAction.READ.permits(),
        grants -> {
          TaskReach reach = grants.tasks(TaskAction.READ);
          if (reach.processes().isAll()) return Condition.ALWAYS;
          var any = new ArrayList<Condition>();
          if (!reach.processes().isEmpty()) any.add(processId.in(reach.processes().ids()));
          if (!reach.assignee().isEmpty()) any.add(assignee.equalTo(reach.assignee()));
          if (!reach.candidateUser().isEmpty())
            any.add(Condition.compare(users, Operator.EQUAL, reach.candidateUser()));
          if (!reach.candidateGroups().isEmpty())
            any.add(Condition.compare(groups, Operator.IN, reach.candidateGroups().toArray()));
          return new Condition.Any(List.copyOf(any));
        });
  }
}
