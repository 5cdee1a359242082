package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.variable.VariableEvent;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;

/// Variables with the values that they have now, or had when their scope ended.
final class VariableItems {
  private static final int NAME = column("name");
  private static final int VALUE = column("value");
  private static final int CUT = column("isTruncated");
  private static final int SCOPE = column("scopeKey");
  private static final int INSTANCE = column("processInstanceKey");

  private final Batch batch;

  VariableItems(Batch batch) {
    this.batch = batch;
  }

  private static int column(String name) {
    return Table.of(Entity.VARIABLE).column(name);
  }

  void apply(VariableEvent event) {
    switch (event) {
      case VariableEvent.VariableCreated created ->
          setValue(batch.begin(Entity.VARIABLE, created.key()), created)
              .set(SCOPE, created.scopeKey())
              .set(INSTANCE, created.processInstanceKey());
      case VariableEvent.VariableUpdated updated ->
          setValue(batch.change(Entity.VARIABLE, updated.key()), updated);
      case VariableEvent.VariablesSet _ -> {}
    }
  }

  private static Row setValue(Row row, VariableEvent.Assignment assignment) {
    String value = new String(assignment.value(), UTF_8);
    // The name also where it is known: it is found by both.
    return row.set(NAME, assignment.name())
        .set(VALUE, value)
        .set(CUT, value.length() > Field.CUT_CHARS);
  }
}
