package io.skep.domain.encoding;

/// A record of a [SealedForm] that is encoded under several names and layouts, for compatibility
/// with logs and other members. It declares a nested [Shape] record for each name but its own.
public interface Reshaped {

  /// The record that is written instead of this one: one of its shapes, or itself.
  Object storedShape();

  /// A layout that is used only for encoding. Its simple name and its components never change.
  interface Shape {
    /// The record that this shape represents; `null` if a part of it is missing.
    Reshaped current();
  }
}
