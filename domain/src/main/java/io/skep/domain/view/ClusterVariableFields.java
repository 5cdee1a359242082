package io.skep.domain.view;

import static io.skep.domain.view.field.Use.CUT;
import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ClusterVariableKind;
import io.skep.domain.view.value.ClusterVariableScope;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#CLUSTER_VARIABLE].
public final class ClusterVariableFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> CLUSTER_VARIABLE_KEY =
      FIELDS.key("clusterVariableKey", FILTER);
  public static final TypedField<String> NAME = FIELDS.text("name", FILTER, SORT, SHOW);
  public static final TypedField<String> VALUE = FIELDS.text("value", FILTER, SORT, SHOW, CUT);
  public static final TypedField<Boolean> IS_TRUNCATED = FIELDS.flag("isTruncated", FILTER, SHOW);
  public static final ChoiceField<ClusterVariableScope> SCOPE =
      FIELDS.choice("scope", ClusterVariableScope.class, FILTER, SORT, SHOW);
  public static final TypedField<String> TENANT_ID = FIELDS.text("tenantId", FILTER, SORT, SHOW);

  /// Has no value for [ClusterVariableKind#JSON], like the rows from before there were kinds.
  public static final ChoiceField<ClusterVariableKind> KIND =
      FIELDS.choice("kind", ClusterVariableKind.class, FILTER, SHOW);

  public static final TypedField<String> METADATA = FIELDS.json("metadata", FILTER, SHOW);

  /// The names in [#METADATA], to find those that lack one.
  public static final TypedField<List<String>> METADATA_KEYS = FIELDS.texts("metadataKeys", FILTER);

  private ClusterVariableFields() {}
}
