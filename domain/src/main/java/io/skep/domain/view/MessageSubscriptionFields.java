package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.MessageSubscriptionState;
import io.skep.domain.view.value.MessageSubscriptionType;

/// The fields of [io.skep.domain.view.Entity#MESSAGE_SUBSCRIPTION].
public final class MessageSubscriptionFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> MESSAGE_SUBSCRIPTION_KEY =
      FIELDS.key("messageSubscriptionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> MESSAGE_NAME =
      FIELDS.text("messageName", FILTER, SORT, SHOW);
  public static final TypedField<String> CORRELATION_KEY =
      FIELDS.text("correlationKey", FILTER, SORT, SHOW);
  public static final ChoiceField<MessageSubscriptionState> MESSAGE_SUBSCRIPTION_STATE =
      FIELDS.choice("messageSubscriptionState", MessageSubscriptionState.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> LAST_UPDATED_DATE =
      FIELDS.date("lastUpdatedDate", FILTER, SORT, SHOW);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SORT, SHOW);
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// Whether the subscription is still open. A non-interrupting one stays open after a message.
  public static final TypedField<Boolean> IS_OPEN = FIELDS.flag("isOpen", FILTER);

  /// Histories have only those of instances; gateways add the [MessageStartFields] on request.
  public static final ChoiceField<MessageSubscriptionType> MESSAGE_SUBSCRIPTION_TYPE =
      FIELDS.choice("messageSubscriptionType", MessageSubscriptionType.class, FILTER, SORT, SHOW);

  public static final TypedField<String> PROCESS_DEFINITION_NAME =
      FIELDS.text("processDefinitionName", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_VERSION =
      FIELDS.integer("processDefinitionVersion", FILTER, SORT, SHOW);
  public static final EventPropertyFields PROPERTIES = EventPropertyFields.addTo(FIELDS);

  /// The business ID that the process instance had when the subscription was created.
  public static final TypedField<String> BUSINESS_ID =
      FIELDS.text("businessId", FILTER, SORT, SHOW);

  private MessageSubscriptionFields() {}
}
