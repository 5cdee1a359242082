package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.StoredValues;
import io.skep.domain.search.Entity;

/// What is known of an item, from this batch or an earlier one.
final class Stored {
  private final Batch batch;
  private final StoredValues values;

  Stored(Batch batch, StoredValues values) {
    this.batch = batch;
    this.values = values;
  }

  /// The number, 0 if there is none.
  long number(Entity entity, long id, int column) {
    Row row = batch.get(entity, id);
    if (row != null && (row.isNew() || row.isSet(column))) return row.number(column);
    return values.number(entity, id, column);
  }

  /// The text, `null` if there is none.
  String text(Entity entity, long id, int column) {
    Row row = batch.get(entity, id);
    if (row != null && (row.isNew() || row.isSet(column))) return row.text(column);
    return values.text(entity, id, column);
  }
}
