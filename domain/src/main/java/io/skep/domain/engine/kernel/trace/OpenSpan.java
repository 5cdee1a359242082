package io.skep.domain.engine.kernel.trace;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The span data that an element instance stores until it ends, so that any leader can send the
/// complete span.
///
/// @param trace set only for a process instance
/// @param notes the newest [#MAX_NOTES] notes, oldest first
/// @param droppedNotes the number of older notes that were dropped
public record OpenSpan(@Nullable InstanceTrace trace, List<SpanNote> notes, int droppedNotes) {
  /// How many notes an element instance keeps.
  public static final int MAX_NOTES = 32;

  /// The span of an element instance that has stored nothing yet.
  public static final OpenSpan EMPTY = new OpenSpan(null, List.of(), 0);

  private static final RecordForm<OpenSpan> FORM = RecordForm.of(OpenSpan.class);

  /// Returns a copy with one more note, and drops the oldest note if the list is full.
  public OpenSpan and(SpanNote note) {
    boolean isFull = notes.size() == MAX_NOTES;
    var kept = new ArrayList<>(isFull ? notes.subList(1, MAX_NOTES) : notes);
    kept.add(note);
    int dropped = isFull && droppedNotes < 1 << 30 ? droppedNotes + 1 : droppedNotes;
    return new OpenSpan(trace, List.copyOf(kept), dropped);
  }

  /// Encodes the span in the form that [#of] reads.
  public byte[] toBytes() {
    return FORM.toBytes(this);
  }

  public static OpenSpan of(byte[] stored) {
    return FORM.read(new StateReader(stored));
  }
}
