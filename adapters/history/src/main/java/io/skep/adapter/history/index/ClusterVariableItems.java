package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.domain.engine.admin.clustervariable.ClusterVariable;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableEvent;
import io.skep.domain.json.JsonObject;
import io.skep.domain.view.ClusterVariableFields;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.value.ClusterVariableKind;
import io.skep.domain.view.value.ClusterVariableScope;
import java.util.List;
import java.util.stream.IntStream;

/// Indexes cluster variables with their current values.
record ClusterVariableItems(Batch batch) {
  private static final Entity ENTITY = Entity.CLUSTER_VARIABLE;

  void apply(ClusterVariableEvent event) {
    ClusterVariable variable = event.variable();
    switch (event) {
      case ClusterVariableEvent.ClusterVariableSet _ -> {
        String value = new String(variable.value(), UTF_8);
        boolean isGlobal = variable.tenantId().isEmpty();
        JsonObject metadata = variable.metadata();
        List<String> keys = IntStream.range(0, metadata.size()).mapToObj(metadata::name).toList();
        var row =
            batch
                .begin(ENTITY, variable.key())
                .set(ClusterVariableFields.NAME, variable.name())
                .set(ClusterVariableFields.VALUE, value)
                .set(ClusterVariableFields.IS_TRUNCATED, Field.isLong(value))
                .set(
                    ClusterVariableFields.SCOPE,
                    isGlobal ? ClusterVariableScope.GLOBAL : ClusterVariableScope.TENANT)
                .set(ClusterVariableFields.TENANT_ID, isGlobal ? null : variable.tenantId())
                .set(
                    ClusterVariableFields.METADATA,
                    metadata.isEmpty() ? null : new String(metadata.text(), UTF_8))
                .set(ClusterVariableFields.METADATA_KEYS, keys);
        if (variable.holdsSecrets())
          row.set(ClusterVariableFields.KIND, ClusterVariableKind.SECRET_REFERENCE);
      }
      case ClusterVariableEvent.ClusterVariableDeleted _ -> batch.remove(ENTITY, variable.key());
    }
  }
}
