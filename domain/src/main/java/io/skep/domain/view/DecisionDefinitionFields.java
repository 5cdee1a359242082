package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;

/// The fields of [io.skep.domain.view.Entity#DECISION_DEFINITION].
public final class DecisionDefinitionFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> DECISION_DEFINITION_KEY =
      FIELDS.key("decisionDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> DECISION_DEFINITION_ID =
      FIELDS.text("decisionDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<String> NAME = FIELDS.text("name", FILTER, SORT, SHOW);
  public static final TypedField<Long> VERSION = FIELDS.integer("version", FILTER, SORT, SHOW);
  public static final TypedField<Boolean> IS_LATEST_VERSION =
      FIELDS.flag("isLatestVersion", FILTER);
  public static final TypedField<String> DECISION_REQUIREMENTS_ID =
      FIELDS.text("decisionRequirementsId", FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_REQUIREMENTS_KEY =
      FIELDS.key("decisionRequirementsKey", FILTER, SORT, SHOW);
  public static final TypedField<String> DECISION_REQUIREMENTS_NAME =
      FIELDS.text("decisionRequirementsName", FILTER, SORT, SHOW);
  public static final TypedField<Long> DECISION_REQUIREMENTS_VERSION =
      FIELDS.integer("decisionRequirementsVersion", FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// Whether its deployment is staged or rolled back.
  public static final TypedField<Boolean> IS_WITHHELD = FIELDS.flag("isWithheld");

  /// See [VersionRules].
  public static final TypedField<String> RULES = FIELDS.text("rules", FILTER, SHOW);

  private DecisionDefinitionFields() {}
}
