package io.skep.domain.engine.kernel.store;

/// Objects by key, for some thousands of them: a hash table in which a key is at the place of its
/// hash or behind it, with no free place in between.
final class ObjectTable<V> {
  private static final int LEAST_CAPACITY = 4;

  /// What is no larger stays as it is when it gets empty: it is soon full again, mostly.
  private static final int SMALL = 64;

  private long[] keys = new long[LEAST_CAPACITY];

  /// `null` where a place is free.
  private Object[] values = new Object[LEAST_CAPACITY];

  private int size;

  int size() {
    return size;
  }

  /// `null` if there is none.
  @SuppressWarnings("unchecked")
  V get(long key) {
    return (V) values[find(key)];
  }

  /// What was there, or `null`.
  V put(long key, V value) {
    int place = find(key);
    @SuppressWarnings("unchecked")
    V before = (V) values[place];
    keys[place] = key;
    values[place] = value;
    // Three in four: with more the way to a free place gets long.
    if (before == null && 4 * ++size > 3 * keys.length) rehash(2 * keys.length);
    return before;
  }

  /// What was there, or `null`.
  V remove(long key) {
    int place = find(key);
    @SuppressWarnings("unchecked")
    V before = (V) values[place];
    if (before == null) return null;
    free(place);
    size--;
    if (keys.length > SMALL && 8 * size < keys.length) rehash(keys.length / 4);
    return before;
  }

  /// All keys, in no order.
  long[] keys() {
    long[] found = new long[size];
    int count = 0;
    for (int i = 0; i < keys.length; i++) if (values[i] != null) found[count++] = keys[i];
    return found;
  }

  private int home(long key) {
    return (int) (FibonacciHash.of(key) >>> Long.numberOfLeadingZeros(keys.length) + 1);
  }

  private int next(int place) {
    return place + 1 & keys.length - 1;
  }

  /// Where the key is, or would be. There is always a free place.
  private int find(long key) {
    int place = home(key);
    while (values[place] != null && keys[place] != key) place = next(place);
    return place;
  }

  /// Frees a place and moves there what could not be found otherwise.
  private void free(int place) {
    int hole = place;
    for (int i = next(place); values[i] != null; i = next(i)) {
      int home = home(keys[i]);
      boolean isReached = hole <= i ? hole < home && home <= i : hole < home || home <= i;
      if (isReached) continue;
      keys[hole] = keys[i];
      values[hole] = values[i];
      hole = i;
    }
    values[hole] = null;
  }

  private void rehash(int capacity) {
    long[] oldKeys = keys;
    Object[] oldValues = values;
    keys = new long[capacity];
    values = new Object[capacity];
    for (int i = 0; i < oldKeys.length; i++) {
      if (oldValues[i] == null) continue;
      int place = find(oldKeys[i]);
      keys[place] = oldKeys[i];
      values[place] = oldValues[i];
    }
  }
}
