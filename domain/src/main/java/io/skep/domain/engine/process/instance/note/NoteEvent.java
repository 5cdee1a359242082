package io.skep.domain.engine.process.instance.note;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.process.element.Place;
import java.util.List;
import java.util.stream.Stream;

/// Changes to the notes of a process instance. They have no records, because an erasure cannot
/// reach what an exporter has received.
public sealed interface NoteEvent extends Event {
  /// The place of the process instance.
  Place instance();

  Note note();

  @Override
  default long key() {
    return note().key();
  }

  /// Returns the instance's notes after this event, as an immutable list.
  List<Note> appliedTo(List<Note> notes);

  record NoteAdded(Place instance, Note note) implements NoteEvent {
    @Override
    public List<Note> appliedTo(List<Note> notes) {
      return Stream.concat(notes.stream(), Stream.of(note)).toList();
    }
  }

  record NoteDeleted(Place instance, Note note) implements NoteEvent {
    @Override
    public List<Note> appliedTo(List<Note> notes) {
      return notes.stream().filter(each -> each.key() != note.key()).toList();
    }
  }
}
