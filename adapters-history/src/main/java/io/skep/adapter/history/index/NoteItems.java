package io.skep.adapter.history.index;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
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

  private void add(long instanceKey, Note note) {
    Row row =
        batch
            .begin(Entity.NOTE, note.key())
            .set(NoteFields.TYPE, NoteType.of(note.kind()))
            .set(NoteFields.TEXT, note.text())
            .set(NoteFields.AUTHOR, note.author().isEmpty() ? null : note.author())
            .set(NoteFields.CREATION_TIME, note.createdAtMs())
            .set(NoteFields.PROCESS_INSTANCE_KEY, instanceKey);
    if (note.targetKey() == 0) return;
    row.set(
            note.kind() == Note.Kind.TASK ? NoteFields.USER_TASK_KEY : NoteFields.INCIDENT_KEY,
            note.targetKey())
        .set(NoteFields.ELEMENT_INSTANCE_KEY, note.elementInstanceKey())
        .set(NoteFields.ELEMENT_ID, note.elementId());
  }
}
