package io.skep.domain.engine.admin.idempotency;

import io.skep.domain.engine.Event;

/// Changes to a partition's idempotency keys. The key of each event is that of a [KeyPage].
public sealed interface IdempotencyEvent extends Event {
  /// A key was added or changed. If the page does not exist, it is created, and the previously open
  /// page is closed.
  record KeyStored(long key, int slot, StoredKey stored) implements IdempotencyEvent {}

  /// All keys of a page have expired.
  record KeysExpired(long key) implements IdempotencyEvent {}
}
