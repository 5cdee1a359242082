package io.skep.domain.engine.kernel.store;

/// The aggregates that keys belong to, for millions of them.
///
/// Most keys are a few behind the one of their aggregate: they were given in the same turn. For
/// those a byte says how many, and eight keys in a row share an entry.
final class Owners {
  /// The most that a byte can say.
  private static final int FAR = 0xFF;

  /// By an eighth of the key: a byte for each of eight keys, 0 if it is not known here.
  private final LongMap near = new LongMap(0);

  private final LongMap far = new LongMap(0);

  /// 0 if there is none.
  long get(long key) {
    long distance = near.get(key >> 3) >>> shift(key) & FAR;
    return distance == 0 ? far.get(key) : key - distance;
  }

  /// @param owner not the key itself
  void put(long key, long owner) {
    long distance = key - owner;
    if (distance > 0 && distance <= FAR) note(key, distance);
    else far.put(key, owner);
  }

  /// Like [#put] for a key that is not known yet, see [LongMap#load].
  void load(long key, long owner) {
    long distance = key - owner;
    if (distance > 0 && distance <= FAR)
      near.load(key >> 3, near.get(key >> 3) | distance << shift(key));
    else far.put(key, owner);
  }

  /// See [LongMap#trim].
  void trim() {
    near.trim();
  }

  void remove(long key) {
    long entry = near.get(key >> 3);
    if ((entry >>> shift(key) & FAR) == 0) far.remove(key);
    else note(key, 0);
  }

  private void note(long key, long distance) {
    long entry = near.get(key >> 3) & ~((long) FAR << shift(key)) | distance << shift(key);
    if (entry == 0) near.remove(key >> 3);
    else near.put(key >> 3, entry);
  }

  private static int shift(long key) {
    return (int) (key & 7) << 3;
  }
}
