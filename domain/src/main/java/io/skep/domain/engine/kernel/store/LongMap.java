package io.skep.domain.engine.kernel.store;

/// Numbers by key, for millions of them: about 22 bytes each. Made of many small tables, so that
/// none takes long to grow; and they grow by a quarter, so that they are never half empty.
///
/// Keys near each other are in the same table. As keys count up, what comes together goes into one
/// that the processor has at hand; and tables grow one after the other, not all at the same time.
public final class LongMap {
  /// The logarithm to base two of how many keys in a row share a table.
  private static final int RANGE_BITS = 14;

  /// The logarithm to base two of how many small tables it is made of.
  private static final int SHARD_BITS = 10;

  private final Shard[] shards = new Shard[1 << SHARD_BITS];
  private final long missing;
  private long size;

  /// The range that [#load] has added to last, and how many keys in a row it has added there.
  private long loadedRange = -1;

  private int loadedInRange;

  /// @param missing what stands for no number
  public LongMap(long missing) {
    this.missing = missing;
  }

  public long get(long key) {
    Shard shard = shards[shardOf(key)];
    if (shard == null) return missing;
    int slot = shard.find(key);
    return shard.numbers[slot + 1];
  }

  /// @param value not the one that stands for no number
  public void put(long key, long value) {
    int i = shardOf(key);
    Shard shard = shards[i];
    if (shard == null) shard = shards[i] = new Shard();
    int slot = shard.find(key);
    boolean isNew = shard.numbers[slot + 1] == missing;
    shard.numbers[slot] = key;
    shard.numbers[slot + 1] = value;
    if (!isNew) return;
    size++;
    shard.size++;
    if (shard.isFull()) shard.rehash(shard.capacity + shard.capacity / 4 + 1);
  }

  /// Like [#put], for many keys that come mostly in order. It makes room for as many keys of a new
  /// range as the one before has got, so that a table need not grow step by step.
  void load(long key, long value) {
    if (key >>> RANGE_BITS != loadedRange) {
      int i = shardOf(key);
      if (shards[i] == null) shards[i] = new Shard();
      shards[i].reserve(loadedInRange);
      loadedRange = key >>> RANGE_BITS;
      loadedInRange = 0;
    }
    long before = size;
    put(key, value);
    if (size > before) loadedInRange++;
  }

  /// Gives back the room that [#load] has made in vain.
  void trim() {
    for (Shard shard : shards)
      if (shard != null && 3L * shard.size < 2L * shard.capacity)
        shard.rehash(Math.min(shard.capacity, Shard.capacityFor(shard.size)));
  }

  /// What was there.
  long remove(long key) {
    Shard shard = shards[shardOf(key)];
    if (shard == null) return missing;
    int slot = shard.find(key);
    long value = shard.numbers[slot + 1];
    if (value == missing) return missing;
    shard.free(slot);
    size--;
    shard.size--;
    if (shard.isHalfEmpty()) shard.rehash(shard.capacity * 5 / 8);
    return value;
  }

  void putAll(LongMap other) {
    for (long key : other.keys()) put(key, other.get(key));
  }

  long size() {
    return size;
  }

  /// All keys, in no order. Changes nothing, so that any thread may ask while no other writes.
  long[] keys() {
    long[] keys = new long[Math.toIntExact(size)];
    int count = 0;
    for (Shard shard : shards) {
      if (shard == null) continue;
      for (int slot = 0; slot < shard.numbers.length; slot += 2)
        if (shard.numbers[slot + 1] != missing) keys[count++] = shard.numbers[slot];
    }
    return keys;
  }

  private int shardOf(long key) {
    return (int) (FibonacciHash.of(key >>> RANGE_BITS) >>> Long.SIZE - SHARD_BITS);
  }

  /// A table in which a key is at the place of its hash or behind it, with no free place in
  /// between.
  private final class Shard {
    private static final int LEAST_CAPACITY = 5;

    int capacity = LEAST_CAPACITY;
    int size;

    /// Keys and numbers by turns.
    long[] numbers = empty(capacity);

    private long[] empty(int capacity) {
      long[] numbers = new long[2 * capacity];
      for (int slot = 0; slot < numbers.length; slot += 2) numbers[slot + 1] = missing;
      return numbers;
    }

    /// Where a key belongs: twice the share of the capacity that its hash is of all it could be.
    private int home(long key) {
      return 2 * (int) ((FibonacciHash.of(key) >>> 32) * capacity >>> 32);
    }

    private int next(int slot) {
      return slot + 2 == numbers.length ? 0 : slot + 2;
    }

    /// Where the key is, or would be. There is always a free place.
    int find(long key) {
      int slot = home(key);
      while (numbers[slot + 1] != missing && numbers[slot] != key) slot = next(slot);
      return slot;
    }

    /// Four in five: with more the way to a free place gets long.
    boolean isFull() {
      return 5 * size > 4 * capacity;
    }

    /// Less than two in five: what many others have left is given back soon, since those who leave
    /// may go to another such map.
    boolean isHalfEmpty() {
      return capacity > 4 * LEAST_CAPACITY && 5 * size < 2 * capacity;
    }

    /// Grows now if so many more keys would make it grow.
    void reserve(int more) {
      if (5L * (size + more) <= 4L * capacity) return;
      rehash(Math.max(capacity + capacity / 4, capacityFor(size + more)));
    }

    /// Three in four, which is about the average of a table that has grown step by step.
    static int capacityFor(int size) {
      return size / 3 * 4 + LEAST_CAPACITY;
    }

    /// Frees a place and moves there what could not be found otherwise.
    void free(int slot) {
      int hole = slot;
      for (int i = next(slot); numbers[i + 1] != missing; i = next(i)) {
        int home = home(numbers[i]);
        boolean isReached = hole <= i ? hole < home && home <= i : hole < home || home <= i;
        if (isReached) continue;
        numbers[hole] = numbers[i];
        numbers[hole + 1] = numbers[i + 1];
        hole = i;
      }
      numbers[hole + 1] = missing;
    }

    void rehash(int newCapacity) {
      long[] old = numbers;
      capacity = newCapacity;
      numbers = empty(newCapacity);
      for (int i = 0; i < old.length; i += 2) {
        if (old[i + 1] == missing) continue;
        int slot = find(old[i]);
        numbers[slot] = old[i];
        numbers[slot + 1] = old[i + 1];
      }
    }
  }
}
