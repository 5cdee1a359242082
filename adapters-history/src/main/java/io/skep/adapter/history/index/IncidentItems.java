package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Places;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.engine.incident.IncidentEvent;
import io.skep.domain.engine.incident.IncidentType;
import io.skep.domain.search.Entity;
import java.util.Map;

/// Incidents, also after they were resolved.
final class IncidentItems {
  private static final Map<IncidentType, Integer> TYPES =
      Choice.ofAll(Entity.INCIDENT, "errorType", IncidentType.class, Enum::name);
  private static final int ACTIVE = Choice.of(Entity.INCIDENT, "state", "ACTIVE");
  private static final int RESOLVED = Choice.of(Entity.INCIDENT, "state", "RESOLVED");
  private static final int PLACE = column(Table.PLACE);
  private static final int TYPE = column("errorType");
  private static final int MESSAGE = column("errorMessage");
  private static final int HASH = column("errorHashCode");
  private static final int CREATED = column("creationTime");
  private static final int STATE = column("state");
  private static final int JOB = column("jobKey");
  private static final int ELEMENT = column("elementInstanceKey");
  private static final int INSTANCE = column("processInstanceKey");

  private final Batch batch;
  private final Places places;

  IncidentItems(Batch batch, Places places) {
    this.batch = batch;
    this.places = places;
  }

  private static int column(String name) {
    return Table.of(Entity.INCIDENT).column(name);
  }

  void apply(IncidentEvent event, long timeMs) {
    switch (event) {
      case IncidentEvent.IncidentCreated created -> {
        Row row =
            batch
                .begin(Entity.INCIDENT, created.key())
                .set(PLACE, places.of(created.place()))
                .set(TYPE, TYPES.get(created.type()))
                .set(MESSAGE, created.message())
                .set(HASH, created.message().hashCode())
                .set(CREATED, timeMs)
                .set(STATE, ACTIVE)
                .set(ELEMENT, created.elementInstanceKey())
                .set(INSTANCE, created.place().processInstanceKey());
        if (created.jobKey() != 0) row.set(JOB, created.jobKey());
      }
      // It is still to be resolved, which is what people look for.
      case IncidentEvent.IncidentMigrated migrated ->
          batch.change(Entity.INCIDENT, migrated.key()).set(PLACE, places.of(migrated.place()));
      case IncidentEvent.IncidentResolved resolved ->
          batch.change(Entity.INCIDENT, resolved.key()).set(STATE, RESOLVED);
    }
  }
}
