package io.skep.domain.engine.kernel.store;

/// Objects by key, for as many as fit into memory.
///
/// Keys count up, so that what came together has keys near each other, and goes together mostly.
/// Each range of them has a small table of its own: what is young is in few places, which the
/// processor has at hand, and which the collector, that has to look wherever old memory was made to
/// refer to new objects, looks at in each pause. In one large table it would be all over it.
final class ObjectMap<V> {
  /// The logarithm to base two of how many keys share a table.
  private static final int RANGE_BITS = 12;

  private final ObjectTable<ObjectTable<V>> ranges = new ObjectTable<>();
  private int size;

  /// What was used last: its range, and its table or `null`.
  private long lastRange = -1;

  private ObjectTable<V> last;

  /// `null` if there is none.
  V get(long key) {
    ObjectTable<V> table = tableOf(key);
    return table == null ? null : table.get(key);
  }

  /// What was there, or `null`.
  V put(long key, V value) {
    ObjectTable<V> table = tableOf(key);
    if (table == null) ranges.put(lastRange, last = table = new ObjectTable<>());
    V before = table.put(key, value);
    if (before == null) size++;
    return before;
  }

  /// What was there, or `null`.
  V remove(long key) {
    ObjectTable<V> table = tableOf(key);
    if (table == null) return null;
    V before = table.remove(key);
    if (before != null) size--;
    return before;
  }

  private ObjectTable<V> tableOf(long key) {
    long range = key >>> RANGE_BITS;
    if (range != lastRange) {
      // Not as soon as it is empty: new keys are of the same range, mostly.
      if (last != null && last.size() == 0) ranges.remove(lastRange);
      last = ranges.get(range);
      lastRange = range;
    }
    return last;
  }

  int size() {
    return size;
  }

  /// All keys, in no order.
  long[] keys() {
    long[] keys = new long[size];
    int count = 0;
    for (long range : ranges.keys()) {
      long[] some = ranges.get(range).keys();
      System.arraycopy(some, 0, keys, count, some.length);
      count += some.length;
    }
    return keys;
  }
}
