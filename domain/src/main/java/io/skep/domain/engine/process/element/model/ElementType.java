package io.skep.domain.engine.process.element.model;

/// Kinds of BPMN elements by their names in the record stream.
public enum ElementType {
  PROCESS,
  CALL_ACTIVITY,
  INCLUSIVE_GATEWAY,
  MULTI_INSTANCE_BODY,
  SUB_PROCESS,
  START_EVENT,
  INTERMEDIATE_CATCH_EVENT,
  INTERMEDIATE_THROW_EVENT,
  BOUNDARY_EVENT,
  END_EVENT,
  TASK,
  SERVICE_TASK,
  USER_TASK,
  SEND_TASK,
  RECEIVE_TASK,
  SCRIPT_TASK,
  BUSINESS_RULE_TASK,
  MANUAL_TASK,
  EXCLUSIVE_GATEWAY,
  PARALLEL_GATEWAY,
  EVENT_BASED_GATEWAY,
  SEQUENCE_FLOW,
  EVENT_SUB_PROCESS,
  AD_HOC_SUB_PROCESS,
  AD_HOC_SUB_PROCESS_INNER_INSTANCE;

  /// Whether it happens or is thrown, rather than does something.
  public boolean isEvent() {
    return switch (this) {
      case START_EVENT,
          INTERMEDIATE_CATCH_EVENT,
          INTERMEDIATE_THROW_EVENT,
          BOUNDARY_EVENT,
          END_EVENT ->
          true;
      default -> false;
    };
  }
}
