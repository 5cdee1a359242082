package io.skep.domain.search;

import java.util.List;

/// The values of enumerations in searches.
final class Choices {
  static final List<String> ELEMENT_STATES = List.of("ACTIVE", "COMPLETED", "TERMINATED");

  static final List<String> PROCESS_STATES =
      List.of("ACTIVE", "COMPLETED", "TERMINATED", "SUSPENDED");

  static final List<String> DEFINITION_STATES = List.of("ACTIVE", "DRAINING", "DELETED");

  static final List<String> ELEMENT_TYPES =
      List.of(
          "PROCESS",
          "SUB_PROCESS",
          "EVENT_SUB_PROCESS",
          "AD_HOC_SUB_PROCESS",
          "AD_HOC_SUB_PROCESS_INNER_INSTANCE",
          "START_EVENT",
          "INTERMEDIATE_CATCH_EVENT",
          "INTERMEDIATE_THROW_EVENT",
          "BOUNDARY_EVENT",
          "END_EVENT",
          "SERVICE_TASK",
          "RECEIVE_TASK",
          "USER_TASK",
          "MANUAL_TASK",
          "TASK",
          "EXCLUSIVE_GATEWAY",
          "INCLUSIVE_GATEWAY",
          "PARALLEL_GATEWAY",
          "EVENT_BASED_GATEWAY",
          "SEQUENCE_FLOW",
          "MULTI_INSTANCE_BODY",
          "CALL_ACTIVITY",
          "BUSINESS_RULE_TASK",
          "SCRIPT_TASK",
          "SEND_TASK",
          "UNSPECIFIED",
          "UNKNOWN");

  static final List<String> JOB_STATES =
      List.of(
          "CREATED",
          "COMPLETED",
          "FAILED",
          "ERROR_THROWN",
          "TIMED_OUT",
          "RETRIES_UPDATED",
          "CANCELED",
          "MIGRATED");

  static final List<String> JOB_KINDS =
      List.of("BPMN_ELEMENT", "EXECUTION_LISTENER", "TASK_LISTENER", "AD_HOC_SUB_PROCESS");

  static final List<String> LISTENER_EVENTS =
      List.of(
          "UNSPECIFIED",
          "START",
          "END",
          "CREATING",
          "ASSIGNING",
          "UPDATING",
          "COMPLETING",
          "CANCELING",
          "BEFORE_ALL",
          "CANCEL");

  static final List<String> INCIDENT_STATES =
      List.of("ACTIVE", "PENDING", "RESOLVED", "MIGRATED", "UNKNOWN");

  static final List<String> INCIDENT_TYPES =
      List.of(
          "JOB_NO_RETRIES",
          "IO_MAPPING_ERROR",
          "CONDITION_ERROR",
          "EXTRACT_VALUE_ERROR",
          "CALLED_ELEMENT_ERROR",
          "CALLED_DECISION_ERROR",
          "DECISION_EVALUATION_ERROR",
          "UNHANDLED_ERROR_EVENT",
          "MESSAGE_SIZE_EXCEEDED",
          "FORM_NOT_FOUND",
          "RESOURCE_NOT_FOUND",
          "EXECUTION_LISTENER_NO_RETRIES",
          "TASK_LISTENER_NO_RETRIES",
          "AD_HOC_SUB_PROCESS_NO_RETRIES",
          "UNKNOWN",
          "UNSPECIFIED");

  static final List<String> USER_TASK_STATES =
      List.of(
          "CREATING",
          "CREATED",
          "ASSIGNING",
          "UPDATING",
          "COMPLETING",
          "COMPLETED",
          "CANCELING",
          "CANCELED",
          "FAILED");

  static final List<String> SUBSCRIPTION_STATES =
      List.of("CREATED", "CORRELATED", "DELETED", "MIGRATED");

  static final List<String> DECISION_STATES = List.of("EVALUATED", "FAILED");
  static final List<String> DECISION_TYPES = List.of("DECISION_TABLE", "LITERAL_EXPRESSION");

  static final List<String> BATCH_STATES =
      List.of(
          "CREATED",
          "ACTIVE",
          "SUSPENDED",
          "COMPLETED",
          "PARTIALLY_COMPLETED",
          "CANCELED",
          "FAILED");

  static final List<String> BATCH_ITEM_STATES =
      List.of("ACTIVE", "COMPLETED", "SKIPPED", "CANCELED", "FAILED");

  static final List<String> BATCH_TYPES =
      List.of(
          "CANCEL_PROCESS_INSTANCE",
          "RESOLVE_INCIDENT",
          "MIGRATE_PROCESS_INSTANCE",
          "MODIFY_PROCESS_INSTANCE",
          "DELETE_PROCESS_INSTANCE",
          "DELETE_PROCESS_DEFINITION",
          "DELETE_DECISION_INSTANCE",
          "DELETE_DECISION_DEFINITION",
          "ADD_VARIABLE",
          "UPDATE_VARIABLE",
          "SUSPEND_PROCESS_INSTANCE",
          "RESUME_PROCESS_INSTANCE");

  static final List<String> WAIT_STATES =
      List.of("JOB", "USER_TASK", "MESSAGE", "TIMER", "SIGNAL", "CONDITION");

  static final List<String> VARIABLE_SCOPES = List.of("GLOBAL", "TENANT");
  static final List<String> ACTOR_TYPES = List.of("USER", "CLIENT", "ANONYMOUS", "UNKNOWN");

  private Choices() {}
}
