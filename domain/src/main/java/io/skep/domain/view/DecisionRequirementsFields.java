package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;

/// The fields of [io.skep.domain.view.Entity#DECISION_REQUIREMENTS].
public final class DecisionRequirementsFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> DECISION_REQUIREMENTS_KEY =
      FIELDS.key("decisionRequirementsKey", FILTER, SORT, SHOW);
  public static final TypedField<String> DECISION_REQUIREMENTS_ID =
      FIELDS.text("decisionRequirementsId", FILTER, SORT, SHOW);
  public static final TypedField<String> DECISION_REQUIREMENTS_NAME =
      FIELDS.text("decisionRequirementsName", FILTER, SORT, SHOW);
  public static final TypedField<Long> VERSION = FIELDS.integer("version", FILTER, SORT, SHOW);
  public static final TypedField<String> RESOURCE_NAME = FIELDS.text("resourceName", FILTER, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);
  public static final TypedField<String> XML = FIELDS.text("xml", DETAIL);

  public static final DeploymentFields DEPLOYMENT = DeploymentFields.addTo(FIELDS);

  /// Absent in a row of an earlier release, until a process of its deployment is rolled back.
  public static final TypedField<Long> DEPLOYMENT_KEY = FIELDS.key("deploymentKey");

  /// See [VersionRules].
  public static final TypedField<String> RULES = FIELDS.text("rules", FILTER, SHOW);

  private DecisionRequirementsFields() {}
}
