package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#FORM].
public final class FormFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> FORM_KEY = FIELDS.key("formKey", FILTER, SORT, SHOW);
  public static final TypedField<String> FORM_ID = FIELDS.text("formId", FILTER, SORT, SHOW);
  public static final TypedField<Long> VERSION = FIELDS.integer("version", FILTER, SORT, SHOW);
  public static final TypedField<String> RESOURCE_NAME = FIELDS.text("resourceName", FILTER);
  public static final TypedField<Boolean> IS_LATEST_VERSION =
      FIELDS.flag("isLatestVersion", FILTER);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SHOW);
  public static final TypedField<String> SCHEMA = FIELDS.text("schema", SHOW, DETAIL);

  public static final DeploymentFields DEPLOYMENT = DeploymentFields.addTo(FIELDS);

  /// Absent in a row of an earlier release, until a process of its deployment is rolled back.
  public static final TypedField<Long> DEPLOYMENT_KEY = FIELDS.key("deploymentKey");

  /// Whether its deployment is staged or rolled back.
  public static final TypedField<Boolean> IS_WITHHELD = FIELDS.flag("isWithheld");

  /// The processes whose version in its deployment is withheld. Their other versions do not use it.
  public static final TypedField<List<String>> WITHHELD_PROCESS_IDS =
      FIELDS.texts("withheldProcessIds");

  private FormFields() {}
}
