package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;

/// The fields of [io.skep.domain.view.Entity#MESSAGE_START].
public final class MessageStartFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> SUBSCRIPTION_KEY =
      FIELDS.key("subscriptionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> MESSAGE_NAME =
      FIELDS.text("messageName", FILTER, SORT, SHOW);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SORT, SHOW);
  public static final TypedField<String> ELEMENT_NAME =
      FIELDS.text("elementName", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_NAME =
      FIELDS.text("processDefinitionName", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_VERSION =
      FIELDS.integer("processDefinitionVersion", FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  public static final EventPropertyFields PROPERTIES = EventPropertyFields.addTo(FIELDS);

  /// When its process was deployed.
  public static final TypedField<Long> DEPLOYMENT_TIME = FIELDS.date("deploymentTime");

  private MessageStartFields() {}
}
