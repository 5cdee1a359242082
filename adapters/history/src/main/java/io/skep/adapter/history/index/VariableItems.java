package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.variable.VariableEvent;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.Entity;
import io.skep.domain.view.VariableFields;
import io.skep.domain.view.field.Field;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

/// Indexes variables with their current values, or the last ones when their scope ended.
final class VariableItems {
  private final Batch batch;

  /// The texts of large values by the identity of their arrays, while both are in use. A call
  /// activity passes the same array to each of its instances.
  @SuppressWarnings("UndefinedEquals")
  private final Map<byte[], WeakReference<String>> decoded = new WeakHashMap<>();

  VariableItems(Batch batch) {
    this.batch = batch;
  }

  void apply(VariableEvent event) {
    switch (event) {
      case VariableEvent.VariableCreated created -> {
        Row row =
            setValue(batch.begin(Entity.VARIABLE, created.key()), created)
                .set(VariableFields.SCOPE_KEY, created.scopeKey())
                .set(VariableFields.PROCESS_INSTANCE_KEY, created.processInstanceKey());
        if (!created.sources().isEmpty()) row.set(VariableFields.SOURCE_NAMES, created.sources());
        batch.noteVariable(created.processInstanceKey(), created.key());
      }
      case VariableEvent.VariableUpdated updated ->
          setValue(batch.change(Entity.VARIABLE, updated.key()), updated);
      case VariableEvent.ItemUpdated updated ->
          setList(batch.change(Entity.VARIABLE, updated.key()), updated);
      case VariableEvent.VariablesSet _ -> {}
    }
  }

  /// Serializes a long list once per transaction instead of once per updated item.
  private void setList(Row row, VariableEvent.ItemUpdated updated) {
    // A character takes three bytes at most.
    if (updated.list().length() <= 3 * Field.CUT_CHARS) {
      setValue(row, updated);
      return;
    }
    row.set(VariableFields.NAME, updated.name())
        .setLater(VariableFields.VALUE, () -> new String(updated.value(), UTF_8))
        .set(VariableFields.IS_TRUNCATED, true);
  }

  private Row setValue(Row row, VariableEvent.Assignment assignment) {
    String value = decode(assignment.value());
    // A character takes two units at most, so a longer text need not be counted.
    boolean isLong = value.length() > 2 * Field.CUT_CHARS || Field.isLong(value);
    // The name is set on updates too, because variables are looked up by name and value together.
    return row.set(VariableFields.NAME, assignment.name())
        .set(VariableFields.VALUE, value)
        .set(VariableFields.IS_TRUNCATED, isLong);
  }

  private String decode(byte[] value) {
    if (value.length < JsonObject.LARGE_BYTES) return new String(value, UTF_8);
    WeakReference<String> known = decoded.get(value);
    String text = known == null ? null : known.get();
    if (text != null) return text;
    text = new String(value, UTF_8);
    decoded.put(value, new WeakReference<>(text));
    return text;
  }
}
