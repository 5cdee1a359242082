package io.skep.domain.engine.kernel.trace;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an element instance keeps for its span until it ends, so that any leader can send that.
///
/// @param trace only of a process instance
/// @param notes the newest [#MAX_NOTES], oldest first
/// @param droppedNotes how many there were before these
public record OpenSpan(@Nullable InstanceTrace trace, List<SpanNote> notes, int droppedNotes) {
  /// How many notes an element instance keeps.
  public static final int MAX_NOTES = 32;

  /// Of an element instance that has kept nothing so far.
  public static final OpenSpan EMPTY = new OpenSpan(null, List.of(), 0);

  private static final RecordForm<OpenSpan> FORM = RecordForm.of(OpenSpan.class);

  /// The same with one more note.
  public OpenSpan and(SpanNote note) {
    boolean isFull = notes.size() == MAX_NOTES;
    var kept = new ArrayList<>(isFull ? notes.subList(1, MAX_NOTES) : notes);
    kept.add(note);
    int dropped = isFull && droppedNotes < 1 << 30 ? droppedNotes + 1 : droppedNotes;
    return new OpenSpan(trace, List.copyOf(kept), dropped);
  }

  /// The bytes that [#of] takes.
  public byte[] toBytes() {
    return FORM.toBytes(this);
  }

  public static OpenSpan of(byte[] stored) {
    return FORM.read(new StateReader(stored));
  }
}
