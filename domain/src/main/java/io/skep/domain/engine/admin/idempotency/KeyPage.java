package io.skep.domain.engine.admin.idempotency;

import java.util.ArrayList;
import java.util.List;

/// Idempotency keys that expire at about the same time. They are stored, evicted and deleted
/// together, so that a key costs the heap little more than its index entry.
///
/// @param expiresAtMs when the page is deleted; none of its keys expires later
/// @param isOpen whether new keys are added to it; true of one page at most
record KeyPage(long expiresAtMs, boolean isOpen, List<StoredKey> keys) {
  static final int MAX_KEYS = 32;

  /// Limits the responses that are stored with the keys, because a page is read as a whole.
  private static final int MAX_RESPONSE_BYTES = 16 << 10;

  /// How long an expired key can stay on disk. Lookups ignore it during that time.
  static final long MAX_DELAY_MS = 60_000;

  /// When a page that begins with this key is deleted.
  static long expiryFor(StoredKey first) {
    return Math.min(first.expiresAtMs(), Long.MAX_VALUE - MAX_DELAY_MS) + MAX_DELAY_MS;
  }

  boolean hasRoomFor(StoredKey key) {
    if (keys.size() >= MAX_KEYS) return false;
    if (key.expiresAtMs() > expiresAtMs || expiryFor(key) < expiresAtMs) return false;
    int bytes = key.response().length;
    for (int i = 0; i < keys.size(); i++) bytes += keys.get(i).response().length;
    return bytes <= MAX_RESPONSE_BYTES;
  }

  /// Returns a page with one key replaced or added.
  ///
  /// @param slot the index of the key to replace, or `keys.size()` to append
  KeyPage with(int slot, StoredKey key) {
    var changed = new ArrayList<StoredKey>(keys.size() + 1);
    changed.addAll(keys);
    if (slot == keys.size()) changed.add(key);
    else changed.set(slot, key);
    return new KeyPage(expiresAtMs, isOpen, changed);
  }

  KeyPage closed() {
    return new KeyPage(expiresAtMs, false, keys);
  }
}
