package io.skep.adapter.history.store.run;

import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.pack.Layout;
import java.nio.ByteBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;

/// Finds the rows of a process instance in a [Run]. A called instance's own row is also listed for
/// its root. It consists of the number of instances, their sorted keys, the first entry and the
/// size of each, and the entries, which are row numbers in rising order.
final class InstanceIndex {
  private final Section.Reader bytes;
  private final int size;
  private final long lowest;
  private final long highest;

  InstanceIndex(Section.Reader bytes) {
    this.bytes = bytes;
    size = bytes.getInt(0);
    lowest = size == 0 ? Long.MAX_VALUE : key(0);
    highest = size == 0 ? Long.MIN_VALUE : key(size - 1);
  }

  /// The number of instances.
  int size() {
    return size;
  }

  long key(int instance) {
    return bytes.getLong(Integer.BYTES + instance * Long.BYTES);
  }

  /// Returns the index of an instance, or -1.
  int indexOf(long key) {
    if (key < lowest || key > highest) return -1;
    int low = 0;
    for (int high = size - 1; low <= high; ) {
      int middle = (low + high) >>> 1;
      long found = key(middle);
      if (found == key) return middle;
      if (found < key) low = middle + 1;
      else high = middle - 1;
    }
    return -1;
  }

  /// The [RunItem#bytes] of an instance's rows, including dead ones, and an estimate for its called
  /// instances.
  int bytesOf(int instance) {
    return number(size + 1 + instance);
  }

  /// The first entry of an instance that has a row number or a higher one; else its [#end].
  int first(int instance, int row) {
    int low = number(instance);
    for (int high = row == 0 ? low : end(instance); low < high; ) {
      int middle = (low + high) >>> 1;
      if (row(middle) < row) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /// The entry after the last one of an instance.
  int end(int instance) {
    return number(instance + 1);
  }

  int row(int entry) {
    return number(2 * size + 1 + entry);
  }

  private int number(int index) {
    return bytes.getInt(Integer.BYTES + size * Long.BYTES + index * Integer.BYTES);
  }

  /// Collects the entries while a run is written. Takes 8 bytes for each.
  static final class Builder {
    /// What a called instance adds to the size of its root. Few are larger.
    private static final int CALLED_BYTES = 10_000;

    /// Numbers the instances as they appear.
    private final Long2LongHashMap numbers = new Long2LongHashMap(-1);

    private final IntArrayList counts = new IntArrayList();
    private final IntArrayList sizes = new IntArrayList();
    private final IntArrayList instanceOfEntry = new IntArrayList();
    private final IntArrayList rowOfEntry = new IntArrayList();

    void add(Item item, int row, long bytes) {
      boolean isInstance = item.table().equals(Layout.INSTANCES);
      int column = item.table().instanceColumn();
      if (isInstance || (column >= 0 && item.has(column))) add(item.instanceKey(), row, bytes);
      if (isInstance && item.has(Layout.ROOT) && item.number(Layout.ROOT) != item.id())
        add(item.number(Layout.ROOT), row, CALLED_BYTES);
    }

    private void add(long key, int row, long bytes) {

      int number = (int) numbers.get(key);
      if (number < 0) {
        number = counts.size();
        numbers.put(key, number);
        counts.addInt(0);
        sizes.addInt(0);
      }
      counts.setInt(number, counts.getInt(number) + 1);
      sizes.setInt(number, (int) Math.min(Integer.MAX_VALUE, sizes.getInt(number) + bytes));
      instanceOfEntry.addInt(number);
      rowOfEntry.addInt(row);
    }

    byte[] encode() {
      long[] keys = numbers.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
      var out =
          ByteBuffer.allocate(
              keys.length * Long.BYTES + (2 * keys.length + 2 + rowOfEntry.size()) * Integer.BYTES);
      out.putInt(keys.length);
      for (long key : keys) out.putLong(key);
      var next = new int[keys.length];
      int entries = 0;
      for (long key : keys) {
        int number = (int) numbers.get(key);
        out.putInt(entries);
        next[number] = entries;
        entries += counts.getInt(number);
      }
      out.putInt(entries);
      for (long key : keys) out.putInt(sizes.getInt((int) numbers.get(key)));
      for (int i = 0; i < entries; i++)
        out.putInt(
            out.position() + next[instanceOfEntry.getInt(i)]++ * Integer.BYTES,
            rowOfEntry.getInt(i));
      return out.array();
    }
  }
}
