package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.WaitStateType;

/// The fields of [io.skep.domain.view.Entity#EVENT_SUBSCRIPTION].
public final class EventSubscriptionFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> EVENT_SUBSCRIPTION_KEY =
      FIELDS.key("eventSubscriptionKey", FILTER);
  public static final ChoiceField<WaitStateType> WAIT_STATE_TYPE =
      FIELDS.choice("waitStateType", WaitStateType.class);
  public static final TypedField<String> DETAILS = FIELDS.json("details");
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY = FIELDS.key("elementInstanceKey");
  public static final TypedField<Long> PROCESS_INSTANCE_KEY = FIELDS.key("processInstanceKey");

  private EventSubscriptionFields() {}
}
