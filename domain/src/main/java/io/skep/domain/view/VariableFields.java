package io.skep.domain.view;

import static io.skep.domain.view.field.Use.CUT;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#VARIABLE].
public final class VariableFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> VARIABLE_KEY = FIELDS.key("variableKey", FILTER, SORT, SHOW);
  public static final TypedField<String> NAME = FIELDS.text("name", FILTER, SORT, SHOW);
  public static final TypedField<String> VALUE = FIELDS.text("value", FILTER, SORT, SHOW, CUT);
  public static final TypedField<Boolean> IS_TRUNCATED = FIELDS.flag("isTruncated", FILTER, SHOW);
  public static final TypedField<Long> SCOPE_KEY = FIELDS.key("scopeKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// The element instance whose step created it; none if it came before its instance's first step.
  public static final TypedField<Long> CREATED_BY_KEY = FIELDS.key("createdByKey");

  /// The variables from which input mappings compute it. Their masks apply to it too.
  public static final TypedField<List<String>> SOURCE_NAMES = FIELDS.texts("sourceNames");

  private VariableFields() {}
}
