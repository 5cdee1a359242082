package io.skep.adapter.history.store.value;

/// A former value as pieces that are either copied from an earlier value or given literally.
///
/// @param bytes the stored form, see [Pieces]
@SuppressWarnings("ArrayRecordComponent") // Differences are not compared.
public record Difference(byte[] bytes) {
  /// The distance from the ID of the value to that of its base.
  long distance() {
    return new Pieces(bytes).distance;
  }

  /// See [FormerValues].
  int ordinal() {
    return new Pieces(bytes).ordinal;
  }
}
