package io.skep.domain.engine.process.businessid;

import io.skep.domain.engine.Event;

/// Changes of the setting, and of the claims at the home of business ids.
public sealed interface BusinessIdEvent extends Event {
  /// The setting, or the progress of switching it on, has changed.
  record UniquenessChanged(long key, Uniqueness uniqueness) implements BusinessIdEvent {}

  /// A claim was made or changed. It ends when it has no holder.
  ///
  /// @param key of the claim
  record ClaimChanged(long key, Claim claim) implements BusinessIdEvent {}
}
