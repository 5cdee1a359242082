package io.skep.domain.engine.process.instance.note;

import io.skep.domain.encoding.Numbered;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A note, as its process instance stores it. Its components follow the compatibility rule of
/// [RecordForm].
///
/// @param author empty if unknown
/// @param createdAtMs epoch milliseconds by the leader's clock
/// @param targetKey the incident or task, otherwise 0
/// @param elementInstanceKey that of the incident or task, otherwise 0
/// @param elementId the ID that this element had when the note was added, otherwise empty
public record Note(
    long key,
    Kind kind,
    String text,
    String author,
    long createdAtMs,
    long targetKey,
    long elementInstanceKey,
    String elementId) {
  private static final RecordForm<Note> FORM = RecordForm.of(Note.class);

  /// What a note is about.
  public enum Kind implements Numbered {
    INSTANCE(1),
    INCIDENT(2),
    TASK(3),
    /// The reason why the instance was canceled.
    CANCELLATION(4);

    private final int number;

    Kind(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// Encodes the notes of an instance. Returns `null` if there are none, so that nothing is stored.
  public static byte @Nullable [] toBytes(List<Note> notes) {
    if (notes.isEmpty()) return null;
    var out = new StateWriter().writeInt(notes.size());
    for (Note note : notes) FORM.write(note, out);
    return out.toBytes();
  }

  /// Reads what [#toBytes] wrote, as an immutable list.
  public static List<Note> listOf(byte[] bytes) {
    var in = new StateReader(bytes);
    var notes = new ArrayList<Note>();
    for (int i = in.readCount(); i > 0; i--) notes.add(FORM.read(in));
    return List.copyOf(notes);
  }
}
