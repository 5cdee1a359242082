package io.skep.mover.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;

/// Remembers texts by 64 bits of their hashes, in 16 to 32 bytes each. Among a million texts two
/// are taken for one with a chance of 1 in 36 million.
public final class Fingerprints {
  private long[] hashes = new long[64];

  /// 0 in a free slot.
  private int[] places = new int[64];

  private int size;

  /// Adds a text unless it is known.
  ///
  /// @param place from 1, such as the line in which the text stands
  /// @return the place with which it was added before; 0 if it is new
  public int add(String text, int place) {
    long hash = hash(text);
    int slot = slot(hash);
    if (places[slot] != 0) return places[slot];
    hashes[slot] = hash;
    places[slot] = place;
    if (++size > places.length / 4 * 3) grow();
    return 0;
  }

  public boolean has(String text) {
    return size > 0 && places[slot(hash(text))] != 0;
  }

  public int size() {
    return size;
  }

  private int slot(long hash) {
    int mask = places.length - 1;
    int slot = (int) hash & mask;
    while (places[slot] != 0 && hashes[slot] != hash) slot = (slot + 1) & mask;
    return slot;
  }

  private void grow() {
    long[] oldHashes = hashes;
    int[] oldPlaces = places;
    hashes = new long[2 * oldHashes.length];
    places = new int[2 * oldPlaces.length];
    for (int i = 0; i < oldPlaces.length; i++) {
      if (oldPlaces[i] == 0) continue;
      int slot = slot(oldHashes[i]);
      hashes[slot] = oldHashes[i];
      places[slot] = oldPlaces[i];
    }
  }

  private static long hash(String text) {
    UUID digest = UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
    return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
  }
}
