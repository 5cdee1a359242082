package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.ActorType;
import io.skep.domain.view.value.BatchOperationState;
import io.skep.domain.view.value.BatchOperationType;
import java.util.List;

/// The fields of [io.skep.domain.view.Entity#BATCH_OPERATION].
public final class BatchOperationFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> BATCH_OPERATION_KEY =
      FIELDS.key("batchOperationKey", FILTER, SORT, SHOW);
  public static final ChoiceField<BatchOperationType> BATCH_OPERATION_TYPE =
      FIELDS.choice(
          "batchOperationType", "operationType", BatchOperationType.class, FILTER, SORT, SHOW);
  public static final ChoiceField<BatchOperationState> STATE =
      FIELDS.choice("state", BatchOperationState.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> START_DATE = FIELDS.date("startDate", SORT, SHOW);
  public static final TypedField<Long> END_DATE = FIELDS.date("endDate", SORT, SHOW);
  public static final ChoiceField<ActorType> ACTOR_TYPE =
      FIELDS.choice("actorType", ActorType.class, FILTER, SORT, SHOW);
  public static final TypedField<String> ACTOR_ID = FIELDS.text("actorId", FILTER, SORT, SHOW);
  public static final TypedField<List<String>> TENANT_IDS = FIELDS.texts("tenantIds");
  public static final TypedField<Long> OPERATIONS_TOTAL_COUNT =
      FIELDS.integer("operationsTotalCount", SHOW);
  public static final TypedField<Long> OPERATIONS_FAILED_COUNT =
      FIELDS.integer("operationsFailedCount", SHOW);
  public static final TypedField<Long> OPERATIONS_COMPLETED_COUNT =
      FIELDS.integer("operationsCompletedCount", SHOW);
  public static final TypedField<String> ERRORS = FIELDS.json("errors", SHOW);

  /// Whether a deletion is a part of an erasure. Absent if it is not.
  public static final TypedField<Boolean> IS_ERASURE = FIELDS.flag("isErasure", SHOW);

  /// What an operation on selected incidents does, and where. Absent for other operations.
  public static final TypedField<String> DESCRIPTION = FIELDS.text("description", SHOW);

  private BatchOperationFields() {}
}
