package io.skep.mover.source;

import io.skep.api.ClientException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An instance that a source has listed. It should be light: all may be held at once where the
/// source has a [Control].
///
/// @param id at the source, as the instance has it
/// @param place where it stands, for its faults: "orders.jsonl, line 12"; empty if nowhere
/// @param heldBytes about how much of it is in memory already, if that is more than its id
public record Candidate(
    String id, Supplier<@Nullable Reading> reader, String place, long heldBytes) {

  public Candidate(String id, Supplier<@Nullable Reading> reader) {
    this(id, reader, "", 0);
  }

  /// Reads the current state of the instance and its called instances. May be called several times;
  /// two readings of an unchanged instance must be equal.
  ///
  /// @return `null` if it has ended since it was listed
  /// @throws ClientException if it cannot be moved; the message says why
  public @Nullable Reading read() {
    return reader.get();
  }
}
