package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.StoredValues;
import io.skep.adapter.history.store.Table;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.TypedField;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Looks up an item's fields in the current batch, or else in the database.
final class StoredItems {
  static final int FLOWS = Table.of(Entity.PROCESS_INSTANCE).column(Table.FLOWS);

  private final Batch batch;
  private final StoredValues values;

  /// Whether a survey is still filling in the running items.
  boolean isSurveying;

  StoredItems(Batch batch, StoredValues values) {
    this.batch = batch;
    this.values = values;
  }

  /// Returns a numeric field, or 0 if it is not set.
  long number(Entity entity, long id, TypedField<Long> field) {
    return number(entity, id, Table.of(entity).column(field));
  }

  /// Whether an item has no row because the survey has not reached it. The survey will not find an
  /// item that has ended, so the event that ends it must create the row.
  ///
  /// @param entity an entity whose items belong to an element of a process
  boolean isUnsurveyed(Entity entity, long id) {
    if (!isSurveying) return false;
    Row row = batch.get(entity, id);
    if (row != null && row.isNew()) return false;
    return values.number(entity, id, Table.of(entity).placeColumn()) == 0;
  }

  long number(Entity entity, long id, int column) {
    Row row = batch.get(entity, id);
    if (row != null && (row.isNew() || row.isSet(column))) return row.number(column);
    return values.number(entity, id, column);
  }

  /// See [StoredValues#inSegments].
  Set<Long> inSegments(List<Long> instanceKeys) {
    return values.inSegments(instanceKeys);
  }

  /// The highest key of an instance's variables, 0 if it has none.
  long lastVariableKey(long instanceKey) {
    long pending = batch.lastVariable(instanceKey);
    return pending != 0 ? pending : values.lastVariableKey(instanceKey);
  }

  /// The places of the flows that an instance has taken, see [Table#FLOWS]; `null` if there are
  /// none.
  @Nullable String flows(long instanceKey) {
    return text(Entity.PROCESS_INSTANCE, instanceKey, FLOWS);
  }

  /// Returns a text field, or `null` if it is not set.
  @Nullable String text(Entity entity, long id, TypedField<String> field) {
    return text(entity, id, Table.of(entity).column(field));
  }

  @Nullable String text(Entity entity, long id, int column) {
    Row row = batch.get(entity, id);
    if (row != null && (row.isNew() || row.isSet(column))) return row.text(column);
    return values.text(entity, id, column);
  }
}
