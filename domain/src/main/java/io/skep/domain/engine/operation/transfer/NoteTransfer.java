package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.instance.note.Note;
import io.skep.domain.engine.process.instance.note.NoteEvent.NoteAdded;
import io.skep.domain.engine.process.instance.note.Notes;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.Limit;
import java.util.List;

/// Exports and imports the notes of a process instance. The format ignores the property `notes`, so
/// they are in `userNotes`.
final class NoteTransfer {
  private static final String PROPERTY = "userNotes";
  private static final List<NoteType> TYPES = List.of(NoteType.values());

  /// The reason for a cancellation is accepted beyond the limit.
  private static final int MAX_NOTES = Notes.MAX_NOTES + 1;

  /// The types of the format, which are those of the REST API.
  private enum NoteType {
    PROCESS_INSTANCE(Note.Kind.INSTANCE),
    INCIDENT(Note.Kind.INCIDENT),
    USER_TASK(Note.Kind.TASK),
    CANCELLATION(Note.Kind.CANCELLATION);

    private final Note.Kind kind;

    NoteType(Note.Kind kind) {
      this.kind = kind;
    }

    static NoteType of(Note.Kind kind) {
      return TYPES.stream().filter(each -> each.kind == kind).findFirst().orElseThrow();
    }
  }

  private NoteTransfer() {}

  static void export(ElementInstance process, Members out) {
    out.list(PROPERTY, process.notes().stream().map(NoteTransfer::export).toList());
  }

  private static JsonObject export(Note note) {
    var out =
        new Members()
            .text("type", NoteType.of(note.kind()).name())
            .text("text", note.text())
            .text("author", note.author())
            .time("createdAt", note.createdAtMs())
            .text("elementId", note.elementId());
    if (note.elementInstanceKey() != 0)
      out.text("elementInstanceId", Long.toString(note.elementInstanceKey()));
    if (note.targetKey() != 0) out.text("targetId", Long.toString(note.targetKey()));
    return out.build();
  }

  /// Installs the notes of a process instance whose elements have their keys.
  static void install(Imported process, Installation in) {
    if (in.turn.replays(Replayed.NO_IMPORTED_NOTES)) return;
    Given all = process.given.get(PROPERTY);
    List<Given> notes = all.items();
    if (notes.size() > MAX_NOTES) {
      all.fault("Expected at most %d notes, but there are %d", MAX_NOTES, notes.size());
      all.skip();
      return;
    }
    for (Given note : notes) in.turn.append(new NoteAdded(process.place, read(note, in)));
  }

  private static Note read(Given note, Installation in) {
    NoteType type = note.get("type").oneOf(TYPES);
    String text = note.get("text").text("");
    if (text.isBlank() || text.codePointCount(0, text.length()) > Limit.NOTE_TEXT.max())
      note.get("text").expected("a text of 1 to " + Limit.NOTE_TEXT.max() + " characters");
    Note.Kind kind = type == null ? Note.Kind.INSTANCE : type.kind;
    boolean hasTarget = kind == Note.Kind.INCIDENT || kind == Note.Kind.TASK;
    return new Note(
        in.turn.nextKey(),
        kind,
        text,
        note.get("author").id(),
        note.get("createdAt").pastTime(in.turn.machineMs()),
        hasTarget ? targetKey(kind, note.get("targetId").id(), in.findings) : 0,
        hasTarget
            ? in.findings.keyOf(NewKey.Kind.ELEMENT_INSTANCE, note.get("elementInstanceId").id())
            : 0,
        hasTarget ? note.get("elementId").id() : "");
  }

  /// Returns 0 if the incident or task had ended at the source.
  private static long targetKey(Note.Kind kind, String id, Findings findings) {
    if (kind == Note.Kind.INCIDENT) return findings.keyOf(NewKey.Kind.INCIDENT, id);
    long task = findings.keyOf(NewKey.Kind.USER_TASK, id);
    return task != 0 ? task : findings.keyOf(NewKey.Kind.JOB, id);
  }
}
