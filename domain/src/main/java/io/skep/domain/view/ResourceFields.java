package io.skep.domain.view;

import static io.skep.domain.search.Use.DETAIL;
import static io.skep.domain.search.Use.FILTER;
import static io.skep.domain.search.Use.SHOW;
import static io.skep.domain.search.Use.SORT;

import io.skep.domain.search.Field;
import java.util.List;

/// The fields of [io.skep.domain.search.Entity#RESOURCE].
public final class ResourceFields {
  private static final FieldList FIELDS = new FieldList();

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

  private ResourceFields() {}

  /// In the order of their declaration, which is that of a hit's values.
  public static List<Field> all() {
    return FIELDS.toList();
  }
}
