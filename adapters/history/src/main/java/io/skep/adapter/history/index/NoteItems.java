package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.domain.engine.admin.history.HistoryEvent;
import io.skep.domain.engine.process.instance.note.Note;
import io.skep.domain.engine.process.instance.note.NoteEvent;
import io.skep.domain.view.Entity;
import io.skep.domain.view.note.NoteFields;
import io.skep.domain.view.note.NoteType;

/// Indexes notes. They stay when their incident, task or instance ends.
record NoteItems(Batch batch) {

  void apply(NoteEvent event) {
    switch (event) {
      case NoteEvent.NoteAdded(var instance, Note note) -> add(instance.key(), note);
      case NoteEvent.NoteDeleted _ -> batch.erase(Entity.NOTE, event.key());
    }
  }

  /// The writer then takes the change to where the instance is.
  void apply(HistoryEvent.EndedNoteChanged event) {
    Note added = event.added();
    if (added == null) batch.erase(Entity.NOTE, event.key());
    else add(event.instance().key(), added);
  }

  private void add(long instanceKey, Note note) {
    Row row =
        batch
            .begin(Entity.NOTE, note.key())
            .set(NoteFields.TYPE, NoteType.of(note.kind()))
            .set(NoteFields.TEXT, note.text())
            .set(NoteFields.AUTHOR, note.author().isEmpty() ? null : note.author())
            .set(NoteFields.CREATION_TIME, note.createdAtMs())
            .set(NoteFields.PROCESS_INSTANCE_KEY, instanceKey);
    // An imported note of a former incident or task has only the element's ID.
    if (!note.elementId().isEmpty()) row.set(NoteFields.ELEMENT_ID, note.elementId());
    if (note.elementInstanceKey() != 0)
      row.set(NoteFields.ELEMENT_INSTANCE_KEY, note.elementInstanceKey());
    if (note.targetKey() == 0) return;
    row.set(
        note.kind() == Note.Kind.TASK ? NoteFields.USER_TASK_KEY : NoteFields.INCIDENT_KEY,
        note.targetKey());
  }
}
