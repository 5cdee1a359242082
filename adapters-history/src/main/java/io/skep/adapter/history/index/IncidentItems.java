package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.incident.IncidentEvent;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.value.IncidentErrorType;
import io.skep.domain.view.value.IncidentState;

/// Indexes incidents, resolved ones too.
final class IncidentItems {

  private final Batch batch;
  private final ElementDictionary places;

  IncidentItems(Batch batch, ElementDictionary places) {
    this.batch = batch;
    this.places = places;
  }

  void apply(IncidentEvent event, long timeMs) {
    switch (event) {
      case IncidentEvent.IncidentCreated created -> {
        Row row =
            batch
                .begin(Entity.INCIDENT, created.key())
                .setPlace(places.of(created.place()))
                .set(IncidentFields.ERROR_TYPE, IncidentErrorType.of(created.type()))
                .set(IncidentFields.ERROR_MESSAGE, created.message())
                .set(IncidentFields.ERROR_HASH_CODE, created.message().hashCode())
                .setTime(IncidentFields.CREATION_TIME, timeMs)
                .set(IncidentFields.STATE, IncidentState.ACTIVE)
                .set(IncidentFields.ELEMENT_INSTANCE_KEY, created.elementInstanceKey())
                .set(IncidentFields.PROCESS_INSTANCE_KEY, created.place().processInstanceKey());
        if (created.jobKey() != 0) row.set(IncidentFields.JOB_KEY, created.jobKey());
      }
      // It is still to be resolved, which is what people look for.
      case IncidentEvent.IncidentMigrated migrated ->
          batch.change(Entity.INCIDENT, migrated.key()).setPlace(places.of(migrated.place()));
      case IncidentEvent.IncidentResolved resolved ->
          batch
              .change(Entity.INCIDENT, resolved.key())
              .set(IncidentFields.STATE, IncidentState.RESOLVED);
    }
  }
}
