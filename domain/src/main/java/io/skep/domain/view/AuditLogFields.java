package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ActorType;
import io.skep.domain.view.value.AuditCategory;
import io.skep.domain.view.value.AuditEntityType;
import io.skep.domain.view.value.AuditFailureReason;
import io.skep.domain.view.value.AuditOperationType;
import io.skep.domain.view.value.AuditResult;
import io.skep.domain.view.value.AuditVolume;
import io.skep.domain.view.value.BatchOperationType;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#AUDIT_LOG].
public final class AuditLogFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> AUDIT_LOG_KEY =
      FIELDS.key("auditLogKey", FILTER, SORT, SHOW);

  /// The entity's key, or its ID if it is addressed by ID. Empty if a refused call names neither.
  public static final TypedField<String> ENTITY_KEY = FIELDS.text("entityKey", FILTER, SORT, SHOW);

  public static final ChoiceField<AuditEntityType> ENTITY_TYPE =
      FIELDS.choice("entityType", AuditEntityType.class, FILTER, SORT, SHOW);
  public static final ChoiceField<AuditOperationType> OPERATION_TYPE =
      FIELDS.choice("operationType", AuditOperationType.class, FILTER, SORT, SHOW);
  public static final ChoiceField<AuditCategory> CATEGORY =
      FIELDS.choice("category", AuditCategory.class, FILTER, SORT, SHOW);
  public static final ChoiceField<AuditResult> RESULT =
      FIELDS.choice("result", AuditResult.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> TIMESTAMP = FIELDS.date("timestamp", FILTER, SORT, SHOW);
  public static final TypedField<String> ACTOR_ID = FIELDS.text("actorId", FILTER, SORT, SHOW);
  public static final ChoiceField<ActorType> ACTOR_TYPE =
      FIELDS.choice("actorType", ActorType.class, FILTER, SORT, SHOW);

  /// Never set: only callers are actors.
  public static final TypedField<String> AGENT_ELEMENT_ID =
      FIELDS.text("agentElementId", FILTER, SORT, SHOW);

  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);
  public static final TypedField<Long> BATCH_OPERATION_KEY =
      FIELDS.key("batchOperationKey", FILTER, SORT, SHOW);
  public static final ChoiceField<BatchOperationType> BATCH_OPERATION_TYPE =
      FIELDS.choice("batchOperationType", BatchOperationType.class, FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> JOB_KEY = FIELDS.key("jobKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> USER_TASK_KEY =
      FIELDS.key("userTaskKey", FILTER, SORT, SHOW);
  public static final TypedField<String> DECISION_REQUIREMENTS_ID =
      FIELDS.text("decisionRequirementsId", FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_REQUIREMENTS_KEY =
      FIELDS.key("decisionRequirementsKey", FILTER, SORT, SHOW);
  public static final TypedField<String> DECISION_DEFINITION_ID =
      FIELDS.text("decisionDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_DEFINITION_KEY =
      FIELDS.key("decisionDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_EVALUATION_KEY =
      FIELDS.key("decisionEvaluationKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> DEPLOYMENT_KEY =
      FIELDS.key("deploymentKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> FORM_KEY = FIELDS.key("formKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> RESOURCE_KEY = FIELDS.key("resourceKey", FILTER, SORT, SHOW);

  /// Of a member, an owner, an assignee, or the target of a migration.
  public static final TypedField<String> RELATED_ENTITY_KEY =
      FIELDS.text("relatedEntityKey", FILTER, SORT, SHOW);

  public static final ChoiceField<AuditEntityType> RELATED_ENTITY_TYPE =
      FIELDS.choice("relatedEntityType", AuditEntityType.class, FILTER, SORT, SHOW);

  /// A name, such as a variable's or a file's; never a value.
  public static final TypedField<String> ENTITY_DESCRIPTION =
      FIELDS.text("entityDescription", FILTER, SORT, SHOW);

  public static final ChoiceField<AuditFailureReason> FAILURE_REASON =
      FIELDS.choice("failureReason", AuditFailureReason.class, FILTER, SORT, SHOW);

  /// How many attempts a failure stands for.
  public static final TypedField<Long> ATTEMPTS = FIELDS.integer("attempts", FILTER, SORT, SHOW);

  /// Of an entry without a tenant, those of its actor; none if that may use all.
  public static final TypedField<List<String>> ACTOR_TENANT_IDS = FIELDS.texts("actorTenantIds");

  public static final ChoiceField<AuditVolume> VOLUME = FIELDS.choice("volume", AuditVolume.class);

  /// The way by which a call came, such as `MCP`; none for the REST and gRPC APIs.
  public static final TypedField<String> INBOUND_CHANNEL_TYPE =
      FIELDS.text("inboundChannelType", FILTER, SORT, SHOW);

  /// The tool that was called on that way.
  public static final TypedField<String> INBOUND_CHANNEL_TOOL_NAME =
      FIELDS.text("inboundChannelToolName", FILTER, SORT, SHOW);

  private AuditLogFields() {}
}
