package io.skep.domain.engine.process.job.secret;

/// The part of a text that stands for a secret: its reference, or its value once that is filled in.
///
/// @param name the secret's name, without [SecretReferences#PREFIX]
/// @param at the offset of the part, from 0. The slot's owner defines the text and the unit
/// @param length the length of the part, in the same unit
public record SecretSlot(String name, int at, int length) {

  /// A copy whose offset is larger by `distance`.
  public SecretSlot movedBy(int distance) {
    return new SecretSlot(name, at + distance, length);
  }
}
