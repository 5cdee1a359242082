package io.skep.domain.engine.process.incident;

import io.skep.domain.encoding.Numbered;

/// What kind of help is needed, by the names in the record stream.
public enum IncidentType implements Numbered {
  IO_MAPPING_ERROR(1),
  EXTRACT_VALUE_ERROR(2),
  CONDITION_ERROR(3),
  JOB_NO_RETRIES(4),
  UNHANDLED_ERROR_EVENT(5),
  MESSAGE_SIZE_EXCEEDED(6),
  UNKNOWN(7),
  CALLED_ELEMENT_ERROR(8),
  CALLED_DECISION_ERROR(9),
  DECISION_EVALUATION_ERROR(10),
  EXECUTION_LISTENER_NO_RETRIES(11),
  FORM_NOT_FOUND(12),
  TASK_LISTENER_NO_RETRIES(13),
  AD_HOC_SUB_PROCESS_NO_RETRIES(14),
  RESOURCE_NOT_FOUND(15),
  SECRET_RESOLUTION_ERROR(16);

  public static final IncidentType[] ALL = values();

  private final int number;

  IncidentType(int number) {
    this.number = number;
  }

  /// Whether the message describes a failed expression, and so can quote the values that it read.
  public boolean isOfExpression() {
    return this == IO_MAPPING_ERROR || this == EXTRACT_VALUE_ERROR;
  }

  /// Whether the engine's message can quote a variable: it describes a failed expression, or names
  /// an ID or error code that an expression may have computed.
  public boolean mayQuoteVariables() {
    return switch (this) {
      case CALLED_ELEMENT_ERROR,
          CALLED_DECISION_ERROR,
          FORM_NOT_FOUND,
          RESOURCE_NOT_FOUND,
          UNHANDLED_ERROR_EVENT ->
          true;
      default -> isOfExpression();
    };
  }

  @Override
  public int number() {
    return number;
  }
}
