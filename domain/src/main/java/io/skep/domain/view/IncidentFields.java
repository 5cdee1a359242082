package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.domain.view.value.IncidentState;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#INCIDENT].
public final class IncidentFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> INCIDENT_KEY = FIELDS.key("incidentKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final ChoiceField<IncidentErrorType> ERROR_TYPE =
      FIELDS.choice("errorType", IncidentErrorType.class, FILTER, SORT, SHOW);
  public static final TypedField<String> ERROR_MESSAGE =
      FIELDS.text("errorMessage", FILTER, SORT, SHOW);
  public static final TypedField<Long> ERROR_HASH_CODE = FIELDS.integer("errorHashCode", FILTER);
  public static final TypedField<String> ELEMENT_ID = FIELDS.text("elementId", FILTER, SORT, SHOW);
  public static final TypedField<Long> ELEMENT_INSTANCE_KEY =
      FIELDS.key("elementInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> CREATION_TIME =
      FIELDS.date("creationTime", FILTER, SORT, SHOW);
  public static final ChoiceField<IncidentState> STATE =
      FIELDS.choice("state", IncidentState.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> JOB_KEY = FIELDS.key("jobKey", FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// What [ErrorPatterns] makes of the message.
  public static final TypedField<String> ERROR_PATTERN = FIELDS.text("errorPattern", FILTER);

  public static final TypedField<String> ELEMENT_NAME = FIELDS.text("elementName");

  /// See [ErrorPatterns#causeOf].
  public static final TypedField<String> ERROR_CAUSE = FIELDS.text("errorCause", FILTER);

  /// The variables whose values the message may quote. Their masks apply to the message.
  public static final TypedField<List<String>> MESSAGE_VARIABLES = FIELDS.texts("messageVariables");

  private IncidentFields() {}
}
