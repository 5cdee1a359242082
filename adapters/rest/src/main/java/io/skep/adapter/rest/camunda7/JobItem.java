package io.skep.adapter.rest.camunda7;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.TimerFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.domain.view.value.IncidentState;
import io.skep.domain.view.value.JobState;
import io.skep.http.JsonWriter;
import io.skep.port.in.query.DelegateWaits;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What Camunda 7's API shows as a job: a timer, the job of a delegate or listener, or the incident
/// of another step that has failed.
///
/// @param kind one of [#KINDS]
record JobItem(Entity kind, Hit hit) {
  static final List<Entity> KINDS = List.of(Entity.TIMER, Entity.JOB, Entity.INCIDENT);

  /// Camunda 7's default. A timer in Skep has no retries, because firing it cannot fail.
  private static final long TIMER_RETRIES = 3;

  /// The fields that all kinds have.
  @SuppressWarnings("ImmutableEnumChecker") // Fields are constants.
  enum Shared {
    INSTANCE_KEY(
        TimerFields.PROCESS_INSTANCE_KEY,
        JobFields.PROCESS_INSTANCE_KEY,
        IncidentFields.PROCESS_INSTANCE_KEY),
    ELEMENT_KEY(
        TimerFields.ELEMENT_INSTANCE_KEY,
        JobFields.ELEMENT_INSTANCE_KEY,
        IncidentFields.ELEMENT_INSTANCE_KEY),
    DEFINITION_KEY(
        TimerFields.PROCESS_DEFINITION_KEY,
        JobFields.PROCESS_DEFINITION_KEY,
        IncidentFields.PROCESS_DEFINITION_KEY),
    PROCESS_ID(
        TimerFields.PROCESS_DEFINITION_ID,
        JobFields.PROCESS_DEFINITION_ID,
        IncidentFields.PROCESS_DEFINITION_ID),
    ELEMENT_ID(TimerFields.ELEMENT_ID, JobFields.ELEMENT_ID, IncidentFields.ELEMENT_ID),
    TENANT_ID(TimerFields.TENANT_ID, JobFields.TENANT_ID, IncidentFields.TENANT_ID);

    private final List<Field> byKind;

    Shared(Field ofTimer, Field ofJob, Field ofIncident) {
      byKind = List.of(ofTimer, ofJob, ofIncident);
    }

    Field in(Entity kind) {
      return byKind.get(KINDS.indexOf(kind));
    }
  }

  /// Holds for the items of a kind that have not ended.
  static Condition isOpen(Entity kind) {
    return switch (kind) {
      case JOB -> JobFields.END_TIME.exists(false);
      case INCIDENT -> IncidentFields.STATE.compare(Operator.NOT_EQUAL, IncidentState.RESOLVED);
      default -> Condition.ALWAYS;
    };
  }

  /// False for an external task, and for the second item of a failure that has a job and an
  /// incident.
  boolean isListed() {
    return switch (kind) {
      case JOB -> DelegateWaits.isDelegate(hit) && JobFields.STATE.of(hit) != JobState.ERROR_THROWN;
      case INCIDENT -> !String.valueOf(IncidentFields.ERROR_TYPE.of(hit)).endsWith("_NO_RETRIES");
      default -> true;
    };
  }

  long retries() {
    return switch (kind) {
      case JOB -> requireNonNullElse(JobFields.RETRIES.of(hit), 0L);
      case INCIDENT -> 0;
      default -> TIMER_RETRIES;
    };
  }

  /// In epoch milliseconds; `null` if it is due now.
  @Nullable Long dueMs() {
    return switch (kind) {
      case JOB -> JobFields.NEXT_RETRY_TIME.of(hit);
      case INCIDENT -> null;
      default -> TimerFields.DUE_DATE.of(hit);
    };
  }

  /// The first line of the last error; `null` if it has not failed.
  @Nullable String error() {
    String message =
        switch (kind) {
          case JOB -> JobFields.ERROR_MESSAGE.of(hit);
          case INCIDENT -> IncidentFields.ERROR_MESSAGE.of(hit);
          default -> null;
        };
    return message == null ? null : message.lines().findFirst().orElse("");
  }

  /// `null` for a start timer.
  @Nullable Long instanceKey() {
    return key(Shared.INSTANCE_KEY);
  }

  @Nullable Long key(Shared field) {
    return hit.value(field.in(kind)) instanceof Long key && key > 0 ? key : null;
  }

  @Nullable String text(Shared field) {
    return (String) hit.value(field.in(kind));
  }

  byte[] json(@Nullable Long version, boolean isSuspended) {
    String processId = text(Shared.PROCESS_ID);
    String error = error();
    Long createdMs =
        switch (kind) {
          case JOB -> JobFields.CREATION_TIME.of(hit);
          case INCIDENT -> IncidentFields.CREATION_TIME.of(hit);
          default -> null;
        };
    return new JsonWriter()
        .open()
        .key("id", hit.id())
        .keyOrNull("processInstanceId", requireNonNullElse(instanceKey(), 0L))
        .keyOrNull("executionId", requireNonNullElse(key(Shared.ELEMENT_KEY), 0L))
        .text(
            "processDefinitionId",
            Dtos.definitionId(processId, version, requireNonNull(key(Shared.DEFINITION_KEY))))
        .text("processDefinitionKey", processId)
        .text("dueDate", EngineDates.format(dueMs()))
        .text("createTime", EngineDates.format(createdMs))
        .number("retries", retries())
        .text("exceptionMessage", error)
        .text("failedActivityId", error == null ? null : text(Shared.ELEMENT_ID))
        .number("priority", 0)
        .bool("suspended", isSuspended)
        .text("tenantId", Dtos.shownTenant(text(Shared.TENANT_ID)))
        .nothing("jobDefinitionId")
        .nothing("batchId")
        .close()
        .bytes();
  }
}
