package io.skep.gateway.privacy;

import io.skep.domain.engine.admin.erasure.Base64Texts;
import io.skep.domain.engine.admin.erasure.SearchedValues;
import io.skep.domain.engine.admin.erasure.SearchedValues.Match;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.BatchOperationFields;
import io.skep.domain.view.BatchOperationItemFields;
import io.skep.domain.view.CauseFields;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.CorrelatedMessageSubscriptionFields;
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
import io.skep.domain.view.MessageSubscriptionFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.ResourceFields;
import io.skep.domain.view.TaskEntryFields;
import io.skep.domain.view.TaskFields;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.VariableValueFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.note.NoteFields;
import io.skep.port.in.ErasureReceipt.Reason;
import io.skep.port.in.TenantScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The fields of an entity that can contain text from users. Fields that only repeat a deployed
/// file or another entity's field are searched there.
///
/// @param erasing a value in one of these selects the item, or its process instance, for erasure
/// @param reported a value in one of these is only listed on the receipt
/// @param reason why the latter remain
record ValueFields(List<Field> erasing, List<Field> reported, Reason reason) {
  private static final ValueFields NONE = new ValueFields(List.of(), List.of(), Reason.MANAGED);

  /// These can contain [Base64Texts]: variables of the types `File` and `Bytes`, and binary files.
  private static final List<Field> ENCODED =
      List.of(
          VariableFields.VALUE,
          VariableValueFields.VALUE,
          TaskFields.COMPLETION_VARIABLES,
          TaskEntryFields.VARIABLES,
          CauseFields.VARIABLES,
          CauseFields.DETAILS,
          DecisionInstanceFields.EVALUATED_INPUTS,
          DecisionInstanceFields.RESULT,
          ClusterVariableFields.VALUE,
          ResourceFields.DEPLOYMENT.bytes());

  /// Has no default, so that a new entity does not compile until it is listed.
  static ValueFields of(Entity entity) {
    return switch (entity) {
      case PROCESS_INSTANCE ->
          erasing(
              ProcessInstanceFields.BUSINESS_ID,
              ProcessInstanceFields.TAGS,
              ProcessInstanceFields.IMPORT_ID,
              ProcessInstanceFields.IMPORT_SOURCE,
              ProcessInstanceFields.START_CORRELATION_KEY);
      case VARIABLE -> erasing(VariableFields.NAME, VariableFields.VALUE);
      case VARIABLE_VALUE -> erasing(VariableValueFields.VALUE);
      case INCIDENT -> erasing(IncidentFields.ERROR_MESSAGE);
      case JOB ->
          erasing(
                  JobFields.TYPE,
                  JobFields.ERROR_CODE,
                  JobFields.ERROR_MESSAGE,
                  JobFields.DENIED_REASON,
                  JobFields.FAILURES)
              // The headers of a job for a user task have its assignee and candidates.
              .andUsers(JobFields.WORKER, JobFields.CUSTOM_HEADERS);
      case TASK ->
          erasing(TaskFields.EXTERNAL_FORM_REFERENCE, TaskFields.COMPLETION_VARIABLES)
              .andUsers(
                  TaskFields.ASSIGNEE,
                  TaskFields.CANDIDATE_USERS,
                  TaskFields.CANDIDATE_GROUPS,
                  TaskFields.COMPLETED_BY,
                  TaskFields.CUSTOM_HEADERS);
      case ELEMENT_INSTANCE ->
          erasing(ElementInstanceFields.TASK_SUMMARY, ElementInstanceFields.TASK_SUMMARY_ERROR)
              .andUsers(ElementInstanceFields.TASK_POSTPONEMENTS);
      case TASK_ENTRY -> erasing(TaskEntryFields.VARIABLES).andUsers(TaskEntryFields.USERNAME);
      // An import repeats the instance's other items, with the names of users. Like cluster
      // variables, it does not select the instance.
      case CAUSE ->
          erasing(CauseFields.VARIABLES, CauseFields.DETAILS)
              .andUsers(
                  CauseFields.TASK_ATTRIBUTES,
                  CauseFields.IMPORTED_INSTANCE,
                  CauseFields.CLUSTER_VARIABLES);
      case NOTE -> erasing(NoteFields.TEXT).andUsers(NoteFields.AUTHOR);
      case MESSAGE_SUBSCRIPTION ->
          erasing(
              MessageSubscriptionFields.MESSAGE_NAME, MessageSubscriptionFields.CORRELATION_KEY);
      case CORRELATED_MESSAGE_SUBSCRIPTION ->
          erasing(
              CorrelatedMessageSubscriptionFields.MESSAGE_NAME,
              CorrelatedMessageSubscriptionFields.CORRELATION_KEY);
      case EVENT_SUBSCRIPTION -> erasing(EventSubscriptionFields.DETAILS);
      case DECISION_INSTANCE ->
          erasing(
              DecisionInstanceFields.EVALUATED_INPUTS,
              DecisionInstanceFields.MATCHED_RULES,
              DecisionInstanceFields.RESULT,
              DecisionInstanceFields.EVALUATION_FAILURE);
      case MESSAGE ->
          erasing(
              MessageFields.NAME,
              MessageFields.CORRELATION_KEY,
              MessageFields.MESSAGE_ID,
              MessageFields.BUSINESS_ID);
      case AUDIT_LOG ->
          reported(
              Reason.RETAINED,
              AuditLogFields.ENTITY_KEY,
              AuditLogFields.ACTOR_ID,
              AuditLogFields.RELATED_ENTITY_KEY,
              AuditLogFields.ENTITY_DESCRIPTION);
      case BATCH_OPERATION ->
          reported(
              Reason.RETAINED,
              BatchOperationFields.ACTOR_ID,
              BatchOperationFields.ERRORS,
              BatchOperationFields.DESCRIPTION);
      case BATCH_OPERATION_ITEM ->
          reported(Reason.RETAINED, BatchOperationItemFields.ERROR_MESSAGE);
      case CLUSTER_VARIABLE ->
          reported(
              Reason.MANAGED,
              ClusterVariableFields.NAME,
              ClusterVariableFields.VALUE,
              ClusterVariableFields.METADATA);
      case PROCESS_DEFINITION -> reported(Reason.MANAGED, ProcessDefinitionFields.XML);
      case DECISION_REQUIREMENTS -> reported(Reason.MANAGED, DecisionRequirementsFields.XML);
      case FORM -> reported(Reason.MANAGED, FormFields.SCHEMA);
      case RESOURCE ->
          reported(Reason.MANAGED, ResourceFields.CONTENT, ResourceFields.DEPLOYMENT.bytes());
      case DEPLOYED_FILE ->
          reported(
              Reason.MANAGED, DeployedFileFields.RESOURCE_NAME, DeployedFileFields.DEPLOYED_BY);
      // These show parts of other entities.
      case USER_TASK, WAIT_STATE -> NONE;
      // These have only text from deployed files, and timer expressions.
      case SEQUENCE_FLOW, DECISION_DEFINITION, MESSAGE_START, TIMER -> NONE;
    };
  }

  private static ValueFields erasing(Field... fields) {
    return new ValueFields(List.of(fields), List.of(), Reason.USER_NAME);
  }

  private static ValueFields reported(Reason reason, Field... fields) {
    return new ValueFields(List.of(), List.of(fields), reason);
  }

  private ValueFields andUsers(Field... fields) {
    return new ValueFields(erasing, List.of(fields), Reason.USER_NAME);
  }

  /// The scope in which to search an entity. Event subscriptions have no tenant, so they are
  /// searched in all tenants, and the caller must drop those whose instances are not in its scope.
  static TenantScope scopeFor(Entity entity, TenantScope scope) {
    return entity == Entity.EVENT_SUBSCRIPTION
        ? TenantScope.OFF.until(scope.cancellation()).granting(scope.grants())
        : scope;
  }

  List<Field> all() {
    return Stream.concat(erasing.stream(), reported.stream()).toList();
  }

  /// Holds if one of the fields contains one of the values, also within a word or in Base64.
  static Condition containing(List<Field> fields, SearchedValues values) {
    var any = new ArrayList<Condition>();
    for (String value : values.values()) {
      String pattern =
          "*" + value.replace("\\", "\\\\").replace("*", "\\*").replace("?", "\\?") + "*";
      for (Field field : fields) {
        any.add(Condition.compare(field, Operator.LIKE, pattern));
        if (!ENCODED.contains(field)) continue;
        for (String fragment : Base64Texts.fragments(value))
          any.add(Condition.compare(field, Operator.LIKE, "*" + fragment + "*"));
      }
    }
    return new Condition.Any(any);
  }

  /// Holds for the items that have none of these keys in a field. Put it before [#containing], so
  /// that the values of the other items are not read.
  static Condition except(Field field, Set<Long> keys) {
    return keys.isEmpty()
        ? Condition.ALWAYS
        : new Condition.Compare(field, Operator.NOT_IN, List.copyOf(keys));
  }

  /// Whether [#containing] has found a hit only because it resembles a value in Base64.
  boolean isChanceMatch(Hit hit, SearchedValues values) {
    return all().stream().anyMatch(ENCODED::contains) && match(all(), hit, values) == Match.NONE;
  }

  /// The strongest match in these fields of a hit that was read whole.
  static Match match(List<Field> fields, Hit hit, SearchedValues values) {
    Match match = Match.NONE;
    for (Field field : fields) {
      Object value = hit.value(field);
      if (value != null) match = match.or(values.in(value.toString()));
    }
    return match;
  }
}
