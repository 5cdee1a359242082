package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.admin.audit.Actor;
import io.skep.domain.engine.admin.audit.Attempt;
import io.skep.domain.engine.admin.audit.AuditEvent;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.deployment.DeployedDecision;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.view.AuditLogFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.value.ActorType;
import io.skep.domain.view.value.AuditEntityType;
import io.skep.domain.view.value.AuditFailureReason;
import io.skep.domain.view.value.AuditOperationType;
import io.skep.domain.view.value.AuditResult;
import io.skep.domain.view.value.AuditVolume;
import io.skep.domain.view.value.BatchOperationType;

/// Indexes the entries of the audit log. An entry refers to no other row, because it outlives the
/// entity that it describes.
record AuditItems(Batch batch) {
  /// @param number the event's number, which becomes the entry's key
  void apply(AuditEvent event, long timeMs, long number) {
    Attempt attempt = event.attempt();
    Act act = attempt.act();
    Row row = batch.begin(Entity.AUDIT_LOG, number).set(AuditLogFields.TIMESTAMP, timeMs);
    setAct(row, act);
    setActor(row, attempt.actor());
    setResult(row, attempt);
    if (event.batchKey() != 0) row.set(AuditLogFields.BATCH_OPERATION_KEY, event.batchKey());
    if (event.batchType() != null)
      row.set(AuditLogFields.BATCH_OPERATION_TYPE, BatchOperationType.of(event.batchType()));
    switch (event.context()) {
      case Context.None _ -> setUnknown(row, attempt);
      case Context.InInstance in -> setInstance(row, act, in);
      case Context.OfProcess(DeployedProcess process, long deploymentKey) -> {
        // A deployment's entry has a description only if it is staged.
        boolean isStaged = act.verb() == Verb.CREATE && !act.description().isEmpty();
        setProcess(row, process)
            .set(AuditLogFields.DEPLOYMENT_KEY, deploymentKey)
            .set(
                AuditLogFields.ENTITY_DESCRIPTION,
                process.resource().name() + (isStaged ? " (" + act.description() + ")" : ""));
      }
      case Context.OfSetting(String tenantId, String processId) -> {
        row.set(AuditLogFields.TENANT_ID, tenantId);
        if (!processId.isEmpty()) row.set(AuditLogFields.PROCESS_DEFINITION_ID, processId);
        if (act.subject() == Subject.PROCESS_INSTANCE && act.key() > 0)
          row.set(AuditLogFields.PROCESS_INSTANCE_KEY, act.key());
      }
      case Context.OfResource(DeployedResource resource) -> setResource(row, resource);
      case Context.OfDecision(
              DeployedDecision decision,
              DeployedResource requirements,
              long evaluationKey) -> {
        setResource(row, requirements);
        row.set(AuditLogFields.DECISION_DEFINITION_ID, decision.id())
            .set(AuditLogFields.DECISION_DEFINITION_KEY, decision.key())
            .set(AuditLogFields.ENTITY_DESCRIPTION, decision.id());
        if (evaluationKey != 0) row.set(AuditLogFields.DECISION_EVALUATION_KEY, evaluationKey);
      }
    }
  }

  private static void setAct(Row row, Act act) {
    var type = AuditEntityType.of(act.subject());
    row.set(AuditLogFields.ENTITY_KEY, act.key() > 0 ? Long.toString(act.key()) : act.id())
        .set(AuditLogFields.ENTITY_TYPE, type)
        .set(AuditLogFields.CATEGORY, type.category())
        .set(AuditLogFields.OPERATION_TYPE, AuditOperationType.of(act.verb()));
    if (!act.description().isEmpty()) row.set(AuditLogFields.ENTITY_DESCRIPTION, act.description());
    if (act.relatedType() != null)
      row.set(AuditLogFields.RELATED_ENTITY_TYPE, AuditEntityType.of(act.relatedType()))
          .set(AuditLogFields.RELATED_ENTITY_KEY, act.relatedId());
  }

  private static void setActor(Row row, Actor actor) {
    if (!actor.tool().isEmpty())
      row.set(AuditLogFields.INBOUND_CHANNEL_TYPE, "MCP")
          .set(AuditLogFields.INBOUND_CHANNEL_TOOL_NAME, actor.tool());
    if (actor.name().isEmpty()) row.set(AuditLogFields.ACTOR_TYPE, ActorType.UNKNOWN);
    else
      row.set(AuditLogFields.ACTOR_TYPE, actor.isClient() ? ActorType.CLIENT : ActorType.USER)
          .set(AuditLogFields.ACTOR_ID, actor.name());
  }

  private static void setResult(Row row, Attempt attempt) {
    Act act = attempt.act();
    if (attempt.failure() != null) {
      row.set(AuditLogFields.RESULT, AuditResult.FAIL)
          .set(AuditLogFields.FAILURE_REASON, AuditFailureReason.of(attempt.failure()))
          .set(AuditLogFields.ATTEMPTS, attempt.times())
          .set(AuditLogFields.VOLUME, AuditVolume.FAILURES);
      return;
    }
    boolean isStart =
        act.verb() == Verb.EVALUATE
            || (act.subject() == Subject.PROCESS_INSTANCE && act.verb() == Verb.CREATE);
    row.set(AuditLogFields.RESULT, AuditResult.SUCCESS)
        .set(AuditLogFields.VOLUME, isStart ? AuditVolume.STARTS : AuditVolume.CHANGES);
  }

  /// Fills in an entry whose subject is not in the engine's state, such as an ended instance.
  private static void setUnknown(Row row, Attempt attempt) {
    Act act = attempt.act();
    row.set(AuditLogFields.ACTOR_TENANT_IDS, attempt.actor().tenantIds());
    if (act.subject() == Subject.PROCESS_INSTANCE && act.key() > 0)
      row.set(AuditLogFields.PROCESS_INSTANCE_KEY, act.key());
  }

  private static void setInstance(Row row, Act act, Context.InInstance in) {
    Place place = in.place();
    long instanceKey = place.processInstanceKey();
    setProcess(row, place.definition().deployed())
        .set(AuditLogFields.PROCESS_INSTANCE_KEY, instanceKey);
    if (in.rootKey() != instanceKey && in.rootKey() != 0)
      row.set(AuditLogFields.ROOT_PROCESS_INSTANCE_KEY, in.rootKey());
    if (place.key() != instanceKey) row.set(AuditLogFields.ELEMENT_INSTANCE_KEY, place.key());
    if (in.jobKey() != 0) row.set(AuditLogFields.JOB_KEY, in.jobKey());
    if (act.subject() == Subject.USER_TASK) row.set(AuditLogFields.USER_TASK_KEY, act.key());
    if (act.subject() == Subject.PROCESS_INSTANCE && act.key() != instanceKey)
      row.set(AuditLogFields.ENTITY_KEY, Long.toString(instanceKey));
  }

  private static Row setProcess(Row row, DeployedProcess process) {
    return row.set(AuditLogFields.PROCESS_DEFINITION_ID, process.bpmnProcessId())
        .set(AuditLogFields.PROCESS_DEFINITION_KEY, process.key())
        .set(AuditLogFields.TENANT_ID, process.tenantId());
  }

  private static void setResource(Row row, DeployedResource resource) {
    row.set(AuditLogFields.TENANT_ID, resource.tenantId())
        .set(AuditLogFields.DEPLOYMENT_KEY, resource.deploymentKey())
        .set(AuditLogFields.ENTITY_DESCRIPTION, resource.resource().name());
    switch (resource.kind()) {
      case DECISION_REQUIREMENTS ->
          row.set(AuditLogFields.DECISION_REQUIREMENTS_ID, resource.id())
              .set(AuditLogFields.DECISION_REQUIREMENTS_KEY, resource.key());
      case FORM -> row.set(AuditLogFields.FORM_KEY, resource.key());
      case FILE -> row.set(AuditLogFields.RESOURCE_KEY, resource.key());
    }
  }
}
