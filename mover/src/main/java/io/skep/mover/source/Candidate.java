package io.skep.mover.source;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An instance that a source has listed. It should be light: all may be held at once where the
/// source has a [Control].
///
/// @param id at the source, as the instance's `sourceId` has it
public record Candidate(String id, Supplier<@Nullable Reading> reader) {

  /// The instance with those it has called, as it is now. May be called several times; two readings
  /// of an instance that stands still have to be equal.
  ///
  /// @return `null` if it has ended since it was listed
  /// @throws MoveException if it cannot be moved; the message says why
  public @Nullable Reading read() {
    return reader.get();
  }
}
