package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.BpmnElementType;
import io.skep.domain.view.value.WaitStateType;

/// The fields of [io.skep.domain.view.Entity#WAIT_STATE].
public final class WaitStateFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> WAIT_STATE_KEY = FIELDS.key("waitStateKey", FILTER);
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<String> BPMN_PROCESS_ID =
      FIELDS.text("bpmnProcessId", FILTER, SHOW);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SORT, SHOW);
  public static final ChoiceField<BpmnElementType> ELEMENT_TYPE =
      FIELDS.choice("elementType", BpmnElementType.class, FILTER, SHOW);
  public static final ChoiceField<WaitStateType> WAIT_STATE_TYPE =
      FIELDS.choice("waitStateType", WaitStateType.class, FILTER);
  public static final TypedField<String> DETAILS = FIELDS.json("details", SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SHOW);

  private WaitStateFields() {}
}
