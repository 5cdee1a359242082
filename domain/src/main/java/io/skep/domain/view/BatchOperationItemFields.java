package io.skep.domain.view;

import static io.skep.domain.view.field.Use.FILTER;
import static io.skep.domain.view.field.Use.SHOW;
import static io.skep.domain.view.field.Use.SORT;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.FieldList;
import io.skep.domain.view.field.TypedField;
import io.skep.domain.view.value.BatchOperationItemState;
import io.skep.domain.view.value.BatchOperationType;

/// The fields of [io.skep.domain.view.Entity#BATCH_OPERATION_ITEM].
public final class BatchOperationItemFields {
  static final FieldList FIELDS = new FieldList();

  public static final TypedField<Long> ITEM_KEY = FIELDS.key("itemKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> BATCH_OPERATION_KEY =
      FIELDS.key("batchOperationKey", FILTER, SORT, SHOW);
  public static final ChoiceField<BatchOperationType> OPERATION_TYPE =
      FIELDS.choice("operationType", BatchOperationType.class, FILTER, SHOW);
  public static final ChoiceField<BatchOperationItemState> STATE =
      FIELDS.choice("state", BatchOperationItemState.class, FILTER, SORT, SHOW);
  public static final TypedField<Long> PROCESS_INSTANCE_KEY =
      FIELDS.key("processInstanceKey", FILTER, SORT, SHOW);
  public static final TypedField<Long> ROOT_PROCESS_INSTANCE_KEY =
      FIELDS.key("rootProcessInstanceKey", FILTER, SHOW);
  public static final TypedField<Long> PROCESSED_DATE = FIELDS.date("processedDate", SORT, SHOW);
  public static final TypedField<String> ERROR_MESSAGE = FIELDS.text("errorMessage", SHOW);

  private BatchOperationItemFields() {}
}
