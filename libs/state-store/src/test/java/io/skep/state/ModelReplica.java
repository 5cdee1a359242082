package io.skep.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Aggregates.RecordSink;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.port.out.Checkpoint;
import io.skep.port.out.StoredState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Records that are made, changed and ended at random, and what of them checkpoints have stored.
public final class ModelReplica {
  public static final int INDEX_VERSION = 7;

  private final SplittableRandom random;
  final int bytes;
  public TreeMap<Long, byte[]> records = new TreeMap<>();
  public byte[] head = {};

  /// How rarely a record is larger than any buffer, 0 for never.
  public int hugeOnceIn;

  /// What is on disk, and where.
  private TreeMap<Long, byte[]> stored = new TreeMap<>();

  private final Map<Long, Long> places = new HashMap<>();
  private long nextKey = 1;

  public ModelReplica(SplittableRandom random, int bytes) {
    this.random = random;
    this.bytes = bytes;
  }

  public void create(int count) {
    for (int i = 0; i < count; i++) records.put(nextKey++, content());
  }

  public void change(int count) {
    for (int i = 0; i < count && !records.isEmpty(); i++) records.put(anyKey(), content());
  }

  public void end(int count) {
    for (int i = 0; i < count && !records.isEmpty(); i++) records.remove(anyKey());
  }

  /// Makes records of keys that may have been there before.
  public void recreate(int count) {
    for (int i = 0; i < count; i++) records.put(random.nextLong(nextKey), content());
  }

  private long anyKey() {
    Long key = records.ceilingKey(random.nextLong(nextKey));
    return key == null ? records.firstKey() : key;
  }

  private byte[] content() {
    int length =
        hugeOnceIn > 0 && random.nextInt(hugeOnceIn) == 0 ? 600_000 : random.nextInt(2 * bytes + 1);
    var content = new byte[length];
    random.nextBytes(content);
    return content;
  }

  public ModelCheckpoint checkpoint() {
    head = content();
    return new ModelCheckpoint();
  }

  /// Goes on from what a store has.
  void restore(StoredState state) throws IOException {
    head = state.head();
    records = content(state);
    stored = new TreeMap<>(records);
    places.clear();
    state.forEach((key, place, _) -> places.putIfAbsent(key, place));
    if (!records.isEmpty()) nextKey = Math.max(nextKey, records.lastKey() + 1);
    checkReadable(state.archive());
  }

  static TreeMap<Long, byte[]> content(StoredState state) throws IOException {
    var content = new TreeMap<Long, byte[]>();
    state.forEach((key, _, bytes) -> content.putIfAbsent(key, bytes.clone()));
    assertSame(content, Indexed.restore(state, INDEX_VERSION).content, "by indexes");
    return content;
  }

  /// A hash, and for the largest records more than any buffer holds.
  private static byte[] entryOf(byte[] record) {
    var entry = new StateWriter().writeInt(Arrays.hashCode(record));
    return entry.writeBytes(new byte[record.length > 100_000 ? 200_000 : 0]).toBytes();
  }

  /// A restore that uses indexes, and checks each entry against the record at its place.
  static final class Indexed implements StoredState.IndexVisitor {
    final TreeMap<Long, byte[]> content = new TreeMap<>();

    /// How many records were given instead of entries.
    int recordsRead;

    private final Archive archive;

    private Indexed(Archive archive) {
      this.archive = archive;
    }

    static Indexed restore(StoredState state, int indexVersion) throws IOException {
      var indexed = new Indexed(state.archive());
      state.forEachIndexed(indexVersion, indexed);
      return indexed;
    }

    @Override
    public boolean has(long key) {
      return content.containsKey(key);
    }

    @Override
    public byte[] record(long key, long place, byte[] bytes) {
      recordsRead++;
      content.putIfAbsent(key, bytes.clone());
      return entryOf(bytes);
    }

    @Override
    public void entry(long key, long place, int recordBytes, StateReader entry) {
      byte[] bytes = archive.read(place);
      assertEquals(bytes.length, recordBytes);
      assertEquals(Arrays.hashCode(bytes), entry.readInt());
      entry.readBytes();
      assertTrue(entry.atEnd());
      content.putIfAbsent(key, bytes);
    }
  }

  /// Reads all that is on disk by its place.
  void checkReadable(Archive archive) {
    assertEquals(stored.keySet(), new HashSet<>(places.keySet()));
    stored.forEach((key, bytes) -> assertArrayEquals(bytes, archive.read(places.get(key))));
  }

  public static void assertSame(
      Map<Long, byte[]> expected, Map<Long, byte[]> found, String message) {
    assertEquals(expected.keySet(), found.keySet(), message);
    expected.forEach((key, bytes) -> assertArrayEquals(bytes, found.get(key), message));
  }

  /// The changes as of when it began, while the records go on changing.
  final class ModelCheckpoint implements Checkpoint {
    final TreeMap<Long, byte[]> then = new TreeMap<>(records);
    private final byte[] headThen = head;
    private final List<Long> given = new ArrayList<>();
    private final Set<Long> changed = new HashSet<>();
    private final List<Long> ended;
    private int next;
    boolean isStored;
    boolean hasFailed;

    ModelCheckpoint() {
      then.forEach((key, bytes) -> note(key, bytes));
      ended = stored.keySet().stream().filter(key -> !then.containsKey(key)).toList();
    }

    long liveBytes() {
      return then.values().stream().mapToLong(record -> record.length + 16).sum();
    }

    long changedBytes() {
      return changed.stream().mapToLong(key -> then.get(key).length + 16).sum();
    }

    private void note(long key, byte[] bytes) {
      if (stored.get(key) == bytes) return;
      given.add(key);
      changed.add(key);
    }

    @Override
    public byte[] head() {
      return headThen;
    }

    @Override
    public long[] ended() {
      return ended.stream().mapToLong(key -> key).toArray();
    }

    @Override
    public int indexVersion() {
      return INDEX_VERSION;
    }

    @Override
    public boolean next(RecordSink sink) {
      change(1);
      end(1);
      create(1);
      // What is beyond the length does not count.
      for (int i = 0; i < 50 && next < given.size(); i++) {
        byte[] bytes = then.get(given.get(next));
        byte[] entry = entryOf(bytes);
        var padded = Arrays.copyOf(bytes, bytes.length + entry.length + 3);
        System.arraycopy(entry, 0, padded, bytes.length, entry.length);
        sink.accept(given.get(next++), padded, bytes.length, entry.length);
        Arrays.fill(padded, (byte) 7);
      }
      return next < given.size();
    }

    @Override
    public boolean isInForce(long key, long place) {
      return then.containsKey(key) && !changed.contains(key) && places.get(key) == place;
    }

    @Override
    public void stored(long[] keys, long[] where, int count) {
      var seen = new HashSet<Long>();
      ended.forEach(places::remove);
      for (int i = 0; i < count; i++) {
        if (!seen.add(keys[i])) throw new AssertionError("Key " + keys[i] + " twice");
        places.put(keys[i], where[i]);
      }
      if (!seen.containsAll(changed)) throw new AssertionError("Not all were stored");
      stored = then;
      isStored = true;
    }

    @Override
    public void failed() {
      hasFailed = true;
    }
  }
}
