package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;

/// The fields of [io.skep.domain.view.Entity#CORRELATED_MESSAGE_SUBSCRIPTION].
public final class CorrelatedMessageSubscriptionFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> SUBSCRIPTION_KEY =
      FIELDS.key("subscriptionKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> MESSAGE_KEY = FIELDS.key("messageKey", FILTER, SORT, SHOW);
  public static final TypedField<String> MESSAGE_NAME =
      FIELDS.text("messageName", FILTER, SORT, SHOW);
  public static final TypedField<String> CORRELATION_KEY =
      FIELDS.text("correlationKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> CORRELATION_TIME =
      FIELDS.date("correlationTime", FILTER, SORT, SHOW);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SORT, SHOW);
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PARTITION_ID =
      FIELDS.integer("partitionId", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// The business ID that the process instance had when this item was created.
  public static final TypedField<String> BUSINESS_ID =
      FIELDS.text("businessId", FILTER, SORT, SHOW);

  private CorrelatedMessageSubscriptionFields() {}
}
