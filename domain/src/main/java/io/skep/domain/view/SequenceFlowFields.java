package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;

/// The fields of [io.skep.domain.view.Entity#SEQUENCE_FLOW].
public final class SequenceFlowFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<String> SEQUENCE_FLOW_ID =
      FIELDS.text("sequenceFlowId", FILTER, SHOW);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SHOW);

  private SequenceFlowFields() {}
}
