package io.skep.domain.engine.process.job.secret;

/// The part of a text that stands for a secret: its reference, or its value once that is filled in.
///
/// @param name of the secret, without [SecretReferences#PREFIX]
/// @param at where the part begins, from 0. Who holds the slot says in which text and unit
/// @param length of the part, in the same unit
public record SecretSlot(String name, int at, int length) {

  /// The same part, with so much more before it.
  public SecretSlot movedBy(int distance) {
    return new SecretSlot(name, at + distance, length);
  }
}
