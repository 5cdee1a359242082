package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.engine.process.incident.IncidentType;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.domain.view.value.IncidentState;

/// Indexes incidents, resolved ones too.
record IncidentItems(Batch batch, ElementDictionary places, StoredItems stored) {

  void apply(IncidentEvent event, long timeMs) {
    switch (event) {
      case IncidentEvent.IncidentCreated created -> {
        Row row = begin(created, created.type(), created.message());
        row.setTime(IncidentFields.CREATION_TIME, timeMs);
        if (!created.variables().isEmpty())
          row.set(IncidentFields.MESSAGE_VARIABLES, created.variables());
      }
      // A migrated incident stays active, because users search for unresolved incidents.
      case IncidentEvent.IncidentMigrated migrated ->
          batch.change(Entity.INCIDENT, migrated.key()).setPlace(places.of(migrated.place()));
      case IncidentEvent.IncidentResolved resolved -> {
        if (stored.isUnsurveyed(Entity.INCIDENT, resolved.key()))
          begin(resolved, resolved.type(), resolved.message());
        batch
            .change(Entity.INCIDENT, resolved.key())
            .set(IncidentFields.STATE, IncidentState.RESOLVED);
      }
    }
  }

  private Row begin(IncidentEvent event, IncidentType type, String message) {
    Row row =
        batch
            .begin(Entity.INCIDENT, event.key())
            .setPlace(places.of(event.place()))
            .set(IncidentFields.ERROR_TYPE, IncidentErrorType.of(type))
            .set(IncidentFields.ERROR_MESSAGE, message)
            .set(IncidentFields.ERROR_HASH_CODE, message.hashCode())
            .set(IncidentFields.STATE, IncidentState.ACTIVE)
            .set(IncidentFields.ELEMENT_INSTANCE_KEY, event.elementInstanceKey())
            .set(IncidentFields.PROCESS_INSTANCE_KEY, event.place().processInstanceKey());
    return event.jobKey() == 0 ? row : row.set(IncidentFields.JOB_KEY, event.jobKey());
  }
}
