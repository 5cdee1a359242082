package io.skep.domain.view.value;

import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.view.field.Choice;

/// The type of a BPMN element.
public enum BpmnElementType implements Choice {
  PROCESS(0),
  SUB_PROCESS(1),
  EVENT_SUB_PROCESS(2),
  AD_HOC_SUB_PROCESS(3),
  AD_HOC_SUB_PROCESS_INNER_INSTANCE(4),
  START_EVENT(5),
  INTERMEDIATE_CATCH_EVENT(6),
  INTERMEDIATE_THROW_EVENT(7),
  BOUNDARY_EVENT(8),
  END_EVENT(9),
  SERVICE_TASK(10),
  RECEIVE_TASK(11),
  USER_TASK(12),
  MANUAL_TASK(13),
  TASK(14),
  EXCLUSIVE_GATEWAY(15),
  INCLUSIVE_GATEWAY(16),
  PARALLEL_GATEWAY(17),
  EVENT_BASED_GATEWAY(18),
  SEQUENCE_FLOW(19),
  MULTI_INSTANCE_BODY(20),
  CALL_ACTIVITY(21),
  BUSINESS_RULE_TASK(22),
  SCRIPT_TASK(23),
  SEND_TASK(24),
  UNSPECIFIED(25),
  UNKNOWN(26);

  private final int number;

  BpmnElementType(int number) {
    this.number = number;
  }

  @Override
  public int number() {
    return number;
  }

  public static BpmnElementType of(ElementType type) {
    return switch (type) {
      case PROCESS -> PROCESS;
      case CALL_ACTIVITY -> CALL_ACTIVITY;
      case INCLUSIVE_GATEWAY -> INCLUSIVE_GATEWAY;
      case MULTI_INSTANCE_BODY -> MULTI_INSTANCE_BODY;
      case SUB_PROCESS -> SUB_PROCESS;
      case START_EVENT -> START_EVENT;
      case INTERMEDIATE_CATCH_EVENT -> INTERMEDIATE_CATCH_EVENT;
      case INTERMEDIATE_THROW_EVENT -> INTERMEDIATE_THROW_EVENT;
      case BOUNDARY_EVENT -> BOUNDARY_EVENT;
      case END_EVENT -> END_EVENT;
      case TASK -> TASK;
      case SERVICE_TASK -> SERVICE_TASK;
      case USER_TASK -> USER_TASK;
      case SEND_TASK -> SEND_TASK;
      case RECEIVE_TASK -> RECEIVE_TASK;
      case SCRIPT_TASK -> SCRIPT_TASK;
      case BUSINESS_RULE_TASK -> BUSINESS_RULE_TASK;
      case MANUAL_TASK -> MANUAL_TASK;
      case EXCLUSIVE_GATEWAY -> EXCLUSIVE_GATEWAY;
      case PARALLEL_GATEWAY -> PARALLEL_GATEWAY;
      case EVENT_BASED_GATEWAY -> EVENT_BASED_GATEWAY;
      case SEQUENCE_FLOW -> SEQUENCE_FLOW;
      case EVENT_SUB_PROCESS -> EVENT_SUB_PROCESS;
      case AD_HOC_SUB_PROCESS -> AD_HOC_SUB_PROCESS;
      case AD_HOC_SUB_PROCESS_INNER_INSTANCE -> AD_HOC_SUB_PROCESS_INNER_INSTANCE;
    };
  }
}
