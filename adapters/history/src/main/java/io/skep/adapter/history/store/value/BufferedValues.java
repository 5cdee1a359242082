package io.skep.adapter.history.store.value;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.process.variable.VariableEvent.Assignment;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/// Measures the memory that the values of a batch's variables take. A call activity passes a large
/// value to many instances, whose rows then have the same string.
public final class BufferedValues {
  private static final int VALUE = Table.of(Entity.VARIABLE).column(VariableFields.VALUE);

  private final Set<String> counted = Collections.newSetFromMap(new IdentityHashMap<>());

  /// The bytes that an assignment has added to the batch; 0 if another row has the same string.
  public int add(Assignment assignment, Batch batch) {
    int bytes = assignment.document().length(assignment.member());
    if (bytes < JsonObject.LARGE_BYTES) return bytes;
    Row row = batch.get(Entity.VARIABLE, assignment.key());
    return row == null || counted.add(row.text(VALUE)) ? bytes : 0;
  }

  /// Records that the variables are written.
  public void clear() {
    if (!counted.isEmpty()) counted.clear();
  }
}
