package io.skep.port.out;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A note that outlasts the broker's process, and exists while its heap is short. All methods may
/// wait for the disk. They log a failure instead of throwing.
@NullMarked
public interface PressureMarker {
  /// Empty if there is none, or it is damaged.
  Optional<Note> read();

  void write(Note note);

  void delete();

  /// The marker's content.
  ///
  /// @param exits how many earlier runs in a row have ended uncleanly with a marker, 0 or more
  /// @param safeModeEnds the last end of safe mode that the broker knew, by partition ID
  /// @param held the processes that were held last, in words for operators; empty if there were
  ///   none
  record Note(int exits, Map<Integer, Long> safeModeEnds, String held) {}
}
