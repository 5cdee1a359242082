package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.domain.engine.process.element.ElementEvent.ElementMigrated;
import io.skep.domain.engine.process.element.ElementEvent.MovedEvent;
import io.skep.domain.view.Entity;

/// Moves the jobs, user task, subscriptions and timers of a migrated element instance to its new
/// definition. Ended jobs and tasks keep their former definition.
record MigratedItems(Batch batch, ElementDictionary places, EventItems events) {
  void apply(ElementMigrated migrated) {
    long place = places.of(migrated.place());
    for (long key : migrated.jobKeys()) move(Entity.JOB, key, place);
    if (migrated.userTaskKey() != 0) move(Entity.USER_TASK, migrated.userTaskKey(), place);
    for (MovedEvent moved : migrated.events()) {
      // The key is in some of the tables only; a change of a missing row writes nothing.
      long event = places.of(migrated.place().definition(), moved.event());
      move(Entity.MESSAGE_SUBSCRIPTION, moved.subscriptionKey(), event);
      move(Entity.TIMER, moved.subscriptionKey(), event);
      events.move(moved.subscriptionKey(), migrated.place(), moved.event());
    }
  }

  private void move(Entity entity, long key, long place) {
    batch.change(entity, key).setPlace(place);
  }
}
