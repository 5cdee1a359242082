package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ApiJobKind;
import io.skep.domain.view.value.JobListenerEventType;
import io.skep.domain.view.value.JobState;

/// The fields of [io.skep.domain.view.Entity#JOB].
public final class JobFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> JOB_KEY = FIELDS.key("jobKey", FILTER, SORT, SHOW);
  public static final TypedField<String> TYPE = FIELDS.text("type", FILTER, SORT, SHOW);
  public static final TypedField<String> WORKER = FIELDS.text("worker", FILTER, SORT, SHOW);
  public static final ChoiceField<JobState> STATE =
      FIELDS.choice("state", JobState.class, FILTER, SORT, SHOW);
  public static final ChoiceField<ApiJobKind> KIND =
      FIELDS.choice("kind", ApiJobKind.class, FILTER, SORT, SHOW);
  public static final ChoiceField<JobListenerEventType> LISTENER_EVENT_TYPE =
      FIELDS.choice("listenerEventType", JobListenerEventType.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> RETRIES = FIELDS.integer("retries", FILTER, SORT, SHOW);
  public static final TypedField<Long> DEADLINE = FIELDS.date("deadline", FILTER, SORT, SHOW);
  public static final TypedField<Long> END_TIME = FIELDS.date("endTime", FILTER, SORT, SHOW);
  public static final TypedField<Long> CREATION_TIME =
      FIELDS.date("creationTime", FILTER, SORT, SHOW);
  public static final TypedField<Long> LAST_UPDATE_TIME =
      FIELDS.date("lastUpdateTime", FILTER, SHOW);
  public static final TypedField<String> ERROR_CODE = FIELDS.text("errorCode", FILTER, SORT, SHOW);
  public static final TypedField<String> ERROR_MESSAGE =
      FIELDS.text("errorMessage", FILTER, SORT, SHOW);
  public static final TypedField<Boolean> HAS_FAILED_WITH_RETRIES_LEFT =
      FIELDS.flag("hasFailedWithRetriesLeft", FILTER, SORT, SHOW);
  public static final TypedField<Boolean> IS_DENIED = FIELDS.flag("isDenied", FILTER, SORT, SHOW);
  public static final TypedField<String> DENIED_REASON =
      FIELDS.text("deniedReason", FILTER, SORT, SHOW);
  public static final TypedField<String> CUSTOM_HEADERS = FIELDS.json("customHeaders", SHOW);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SORT, SHOW);
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// Whether the job failed, threw an error or timed out, and has not been activated since.
  public static final TypedField<Boolean> IS_RELEASED = FIELDS.flag("isReleased");

  /// When a worker has last failed it.
  public static final TypedField<Long> FAILURE_TIME = FIELDS.date("failureTime");

  /// Jobs with a higher priority are activated first; 0 by default.
  public static final TypedField<Long> PRIORITY = FIELDS.integer("priority", FILTER, SORT, SHOW);

  /// It was activated with a lease once, so only workers with leases get it.
  public static final TypedField<Boolean> IS_LEASED = FIELDS.flag("isLeased", FILTER, SHOW);

  /// The business ID that the process instance had when the job was created.
  public static final TypedField<String> BUSINESS_ID =
      FIELDS.text("businessId", FILTER, SORT, SHOW);

  /// When its back-off ends; none unless it waits in one.
  public static final TypedField<Long> NEXT_RETRY_TIME =
      FIELDS.date("nextRetryTime", FILTER, SORT, SHOW);

  /// How often it has failed.
  public static final TypedField<Long> FAILURE_COUNT =
      FIELDS.integer("failureCount", FILTER, SORT, SHOW);

  /// Its last failures, the oldest first: objects of `time`, `retries` and a shortened `message`.
  public static final TypedField<String> FAILURES = FIELDS.json("failures", SHOW);

  /// The event number of its last activation, which orders that among causes and former values.
  public static final TypedField<Long> ACTIVATION_NUMBER = FIELDS.key("activationNumber");

  /// When the assignee of its user task was last changed; absent if it never was.
  public static final TypedField<Long> ASSIGNMENT_TIME = FIELDS.date("assignmentTime");

  private JobFields() {}
}
