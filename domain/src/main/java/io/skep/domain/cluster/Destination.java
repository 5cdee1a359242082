package io.skep.domain.cluster;

/// Which partition a client's command is for.
public sealed interface Destination {

  /// This one and no other.
  ///
  /// @param partitionId of a key that no partition made it may be any number
  record Fixed(int partitionId) implements Destination {}

  /// Whichever can take it: they take turns.
  record Any() implements Destination {}

  /// The one that owns the slot of this correlation key.
  record OfCorrelationKey(String correlationKey) implements Destination {}

  /// The initial partition that this text hashes to. It stays the same when slots move.
  record OfHash(String text) implements Destination {}
}
