package io.skep.domain.view;

import static io.skep.domain.view.field.Use.DETAIL;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.TypedField;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;

/// The fields of [io.skep.domain.view.Entity#RESOURCE].
public final class ResourceFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> RESOURCE_KEY = FIELDS.key("resourceKey", FILTER, SORT, SHOW);
  public static final TypedField<String> RESOURCE_ID =
      FIELDS.text("resourceId", FILTER, SORT, SHOW);
  public static final TypedField<String> RESOURCE_NAME =
      FIELDS.text("resourceName", FILTER, SORT, SHOW);
  public static final TypedField<Long> VERSION = FIELDS.integer("version", FILTER, SORT, SHOW);
  public static final TypedField<String> VERSION_TAG =
      FIELDS.text("versionTag", FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);
  public static final TypedField<String> CONTENT = FIELDS.text("content", DETAIL);

  public static final DeploymentFields DEPLOYMENT = DeploymentFields.addTo(FIELDS);

  public static final TypedField<Long> DEPLOYMENT_KEY =
      FIELDS.key("deploymentKey", FILTER, SORT, SHOW);

  private ResourceFields() {}

  /// The file as it was deployed.
  ///
  /// @param whole a hit with its details
  public static byte[] content(Hit whole) {
    String bytes = DEPLOYMENT.bytes().of(whole);
    return bytes != null
        ? Base64.getDecoder().decode(bytes)
        : Objects.requireNonNull(CONTENT.of(whole)).getBytes(StandardCharsets.UTF_8);
  }
}
