package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ProcessDefinitionState;

/// The fields of [io.skep.domain.view.Entity#PROCESS_DEFINITION].
public final class ProcessDefinitionFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> PROCESS_DEFINITION_KEY =
      FIELDS.key("processDefinitionKey", FILTER, SORT, SHOW);
  public static final TypedField<String> PROCESS_DEFINITION_ID =
      FIELDS.text("processDefinitionId", FILTER, SORT, SHOW);
  public static final TypedField<String> NAME = FIELDS.text("name", FILTER, SORT, SHOW);
  public static final TypedField<Long> VERSION = FIELDS.integer("version", FILTER, SORT, SHOW);
  public static final TypedField<String> VERSION_TAG =
      FIELDS.text("versionTag", FILTER, SORT, SHOW);
  public static final TypedField<String> RESOURCE_NAME =
      FIELDS.text("resourceName", FILTER, SORT, SHOW);
  public static final TypedField<Boolean> HAS_START_FORM =
      FIELDS.flag("hasStartForm", FILTER, SHOW);
  public static final ChoiceField<ProcessDefinitionState> STATE =
      FIELDS.choice("state", ProcessDefinitionState.class, FILTER, SHOW);

  /// Whether it is the default version: the newest that is neither deleted nor withheld.
  public static final TypedField<Boolean> IS_LATEST_VERSION =
      FIELDS.flag("isLatestVersion", FILTER);

  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);
  public static final TypedField<String> START_FORM_ID = FIELDS.text("startFormId");
  public static final TypedField<String> XML = FIELDS.text("xml", DETAIL);

  public static final DeploymentFields DEPLOYMENT = DeploymentFields.addTo(FIELDS);

  /// Whether [#EVENT_PROPERTIES] has entries; absent in a row of an earlier version until that row
  /// is checked.
  public static final TypedField<Boolean> HAS_EVENT_PROPERTIES = FIELDS.flag("hasEventProperties");

  /// The [EventPropertyFields] of its elements, as an object by their ids.
  public static final TypedField<String> EVENT_PROPERTIES = FIELDS.json("eventProperties", DETAIL);

  /// Whether it is staged or rolled back.
  public static final TypedField<Boolean> IS_WITHHELD = FIELDS.flag("isWithheld", FILTER);

  /// Absent in a row of an earlier release, unless the version is withheld.
  public static final TypedField<Long> DEPLOYMENT_KEY = FIELDS.key("deploymentKey");

  /// See [VersionRules].
  public static final TypedField<String> RULES = FIELDS.text("rules", FILTER, SHOW);

  /// The [TargetTime] in milliseconds; absent if the version has none.
  public static final TypedField<Long> TARGET_TIME = FIELDS.integer("targetTime");

  private ProcessDefinitionFields() {}
}
