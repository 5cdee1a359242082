package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.clustervariable.ClusterVariable;
import io.skep.domain.engine.clustervariable.ClusterVariableEvent;
import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;

/// Cluster variables with the values that they have now.
final class ClusterVariableItems {
  private static final Entity ENTITY = Entity.CLUSTER_VARIABLE;
  private static final int GLOBAL = Choice.of(ENTITY, "scope", "GLOBAL");
  private static final int TENANT = Choice.of(ENTITY, "scope", "TENANT");
  private static final int NAME = column("name");
  private static final int VALUE = column("value");
  private static final int CUT = column("isTruncated");
  private static final int SCOPE = column("scope");
  private static final int TENANT_ID = column("tenantId");

  private final Batch batch;

  ClusterVariableItems(Batch batch) {
    this.batch = batch;
  }

  private static int column(String name) {
    return Table.of(ENTITY).column(name);
  }

  void apply(ClusterVariableEvent event) {
    ClusterVariable variable = event.variable();
    switch (event) {
      case ClusterVariableEvent.ClusterVariableSet _ -> {
        String value = new String(variable.value(), UTF_8);
        boolean isGlobal = variable.tenantId().isEmpty();
        batch
            .begin(ENTITY, variable.key())
            .set(NAME, variable.name())
            .set(VALUE, value)
            .set(CUT, value.length() > Field.CUT_CHARS)
            .set(SCOPE, isGlobal ? GLOBAL : TENANT)
            .set(TENANT_ID, isGlobal ? null : variable.tenantId());
      }
      case ClusterVariableEvent.ClusterVariableDeleted _ -> batch.remove(ENTITY, variable.key());
    }
  }
}
