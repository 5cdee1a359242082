package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.DeployedFileKind;
import io.skep.domain.view.value.ProcessDefinitionState;
import java.util.Base64;

/// The fields of [io.skep.domain.view.Entity#DEPLOYED_FILE].
public final class DeployedFileFields {

  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> RESOURCE_KEY = FIELDS.key("resourceKey", FILTER, SORT, SHOW);
  public static final ChoiceField<DeployedFileKind> KIND =
      FIELDS.choice("kind", DeployedFileKind.class, FILTER, SORT, SHOW);
  public static final TypedField<String> RESOURCE_ID =
      FIELDS.text("resourceId", FILTER, SORT, SHOW);
  public static final TypedField<String> NAME = FIELDS.text("name", FILTER, SORT, SHOW);
  public static final TypedField<Long> VERSION = FIELDS.integer("version", FILTER, SORT, SHOW);
  public static final TypedField<String> VERSION_TAG =
      FIELDS.text("versionTag", FILTER, SORT, SHOW);
  public static final TypedField<String> RESOURCE_NAME =
      FIELDS.text("resourceName", FILTER, SORT, SHOW);
  public static final ChoiceField<ProcessDefinitionState> STATE =
      FIELDS.choice("state", ProcessDefinitionState.class, FILTER, SHOW);
  public static final TypedField<Long> DEPLOYMENT_TIME =
      FIELDS.date("deploymentTime", FILTER, SORT, SHOW);
  public static final TypedField<String> DEPLOYED_BY =
      FIELDS.text("deployedBy", FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// A filter on it finds the files that mention an ID.
  public static final TypedField<String> TEXT = FIELDS.text("text", FILTER, DETAIL);

  public static final TypedField<String> BYTES = FIELDS.text("bytes", DETAIL);

  /// Whether it is staged or rolled back. Other files than processes follow their deployment.
  public static final TypedField<Boolean> IS_WITHHELD = FIELDS.flag("isWithheld", FILTER);

  /// See [VersionRules]. Absent for forms and other files.
  public static final TypedField<String> RULES = FIELDS.text("rules", SHOW);

  /// Of the deployment that has created the version. It may be absent in a row of an earlier
  /// release.
  public static final TypedField<Long> DEPLOYMENT_KEY = FIELDS.key("deploymentKey", FILTER, SHOW);

  private DeployedFileFields() {}

  /// The file as it was deployed.
  ///
  /// @param whole a hit with its details
  public static byte[] content(Hit whole) {
    String bytes = BYTES.of(whole);
    return bytes != null
        ? Base64.getDecoder().decode(bytes)
        : requireNonNull(TEXT.of(whole)).getBytes(UTF_8);
  }
}
