package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.job.JobEvent;
import io.skep.domain.engine.process.job.JobEvent.JobCompleted;
import io.skep.domain.engine.process.usertask.TaskDraftSaved;
import io.skep.domain.engine.process.usertask.TaskEntry;
import io.skep.domain.engine.process.usertask.UserTaskEvent;
import io.skep.domain.view.Entity;
import io.skep.domain.view.TaskEntryFields;

/// Indexes the variables and user with which human tasks are completed, and the tasks' drafts.
record TaskEntryItems(Batch batch, StoredItems stored) {
  /// Records a completion at its first step: listeners may take long, and only that step knows the
  /// user. A denied completion is removed.
  void apply(UserTaskEvent event, long number) {
    switch (event.step()) {
      case COMPLETING ->
          submit(
              event.key(),
              event.place(),
              new TaskEntry(event.username(), event.variables()),
              number);
      case COMPLETION_DENIED, CANCELING -> drop(event.key());
      default -> {}
    }
  }

  void apply(JobEvent event, long number) {
    if (event instanceof JobCompleted(var job, TaskEntry entry) && entry != null)
      submit(job.key(), job.place(), entry, number);
  }

  /// A draft has the key of the task's element instance, which a migration leaves as it is.
  void apply(TaskDraftSaved event) {
    long key = event.place().key();
    if (event.variables().isEmpty()) drop(key);
    else keep(key, event.place(), new TaskEntry("", event.variables()));
  }

  /// Also records the point in time, to distinguish the task's variables from later ones.
  private void submit(long key, Place place, TaskEntry entry, long number) {
    keep(key, place, entry)
        .set(TaskEntryFields.EVENT_NUMBER, number)
        .set(TaskEntryFields.LAST_VARIABLE_KEY, stored.lastVariableKey(place.processInstanceKey()));
  }

  private Row keep(long key, Place place, TaskEntry entry) {
    return batch
        .begin(Entity.TASK_ENTRY, key)
        .set(TaskEntryFields.USERNAME, entry.username().isEmpty() ? null : entry.username())
        .set(TaskEntryFields.VARIABLES, entry.variables().toString())
        .set(TaskEntryFields.PROCESS_INSTANCE_KEY, place.processInstanceKey());
  }

  private void drop(long key) {
    if (stored.number(Entity.TASK_ENTRY, key, TaskEntryFields.PROCESS_INSTANCE_KEY) != 0)
      batch.remove(Entity.TASK_ENTRY, key);
  }
}
