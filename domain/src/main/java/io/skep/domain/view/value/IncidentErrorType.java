package io.skep.domain.view.value;

import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.view.field.Choice;

/// The cause of an incident.
public enum IncidentErrorType implements Choice {
  JOB_NO_RETRIES(0),
  IO_MAPPING_ERROR(1),
  CONDITION_ERROR(2),
  EXTRACT_VALUE_ERROR(3),
  CALLED_ELEMENT_ERROR(4),
  CALLED_DECISION_ERROR(5),
  DECISION_EVALUATION_ERROR(6),
  UNHANDLED_ERROR_EVENT(7),
  MESSAGE_SIZE_EXCEEDED(8),
  FORM_NOT_FOUND(9),
  RESOURCE_NOT_FOUND(10),
  EXECUTION_LISTENER_NO_RETRIES(11),
  TASK_LISTENER_NO_RETRIES(12),
  AD_HOC_SUB_PROCESS_NO_RETRIES(13),
  UNKNOWN(14),
  UNSPECIFIED(15),
  SECRET_RESOLUTION_ERROR(16);

  private final int number;

  IncidentErrorType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static IncidentErrorType of(IncidentType type) {
    return switch (type) {
      case IO_MAPPING_ERROR -> IO_MAPPING_ERROR;
      case EXTRACT_VALUE_ERROR -> EXTRACT_VALUE_ERROR;
      case CONDITION_ERROR -> CONDITION_ERROR;
      case JOB_NO_RETRIES -> JOB_NO_RETRIES;
      case UNHANDLED_ERROR_EVENT -> UNHANDLED_ERROR_EVENT;
      case MESSAGE_SIZE_EXCEEDED -> MESSAGE_SIZE_EXCEEDED;
      case UNKNOWN -> UNKNOWN;
      case CALLED_ELEMENT_ERROR -> CALLED_ELEMENT_ERROR;
      case CALLED_DECISION_ERROR -> CALLED_DECISION_ERROR;
      case DECISION_EVALUATION_ERROR -> DECISION_EVALUATION_ERROR;
      case EXECUTION_LISTENER_NO_RETRIES -> EXECUTION_LISTENER_NO_RETRIES;
      case FORM_NOT_FOUND -> FORM_NOT_FOUND;
      case TASK_LISTENER_NO_RETRIES -> TASK_LISTENER_NO_RETRIES;
      case AD_HOC_SUB_PROCESS_NO_RETRIES -> AD_HOC_SUB_PROCESS_NO_RETRIES;
      case SECRET_RESOLUTION_ERROR -> SECRET_RESOLUTION_ERROR;
      case RESOURCE_NOT_FOUND -> RESOURCE_NOT_FOUND;
    };
  }
}
