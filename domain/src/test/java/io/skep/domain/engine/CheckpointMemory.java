package io.skep.domain.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.engine.kernel.store.Aggregate;
import io.skep.domain.engine.kernel.store.Aggregates.RecordSink;
import io.skep.domain.engine.kernel.store.Archive;
import io.skep.domain.engine.kernel.store.ArchiveException;
import io.skep.domain.expression.ProcessReader;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.TreeMap;

/// What checkpoints store, in memory. Now and then stores again what is in force, as somebody does
/// who frees room, and forgets the former place at once.
public final class CheckpointMemory implements Archive {
  private static final int MOVED_EACH = 3;

  private final Map<Long, byte[]> places = new HashMap<>();

  /// Index entries by place. Installed records have none.
  private final Map<Long, byte[]> entries = new HashMap<>();

  private int restores;
  private TreeMap<Long, Long> placesByKey = new TreeMap<>();
  private byte[] head;
  private long lastPlace = -1;
  private int reads;
  private Source open;
  private final TreeMap<Long, Long> given = new TreeMap<>();

  /// A checkpoint under way.
  public interface Source {
    byte[] head();

    long[] ended();

    /// @return whether there may be more
    boolean next(RecordSink sink);

    boolean isInForce(long key, long place);

    void stored(long[] keys, long[] places, int count);

    void failed();
  }

  /// Whether nothing was stored yet.
  public boolean isEmpty() {
    return head == null;
  }

  public boolean isOpen() {
    return open != null;
  }

  public void begin(Source checkpoint) {
    assertNull(open, "one at a time");
    open = checkpoint;
    given.clear();
  }

  public void begin(Engine engine) {
    if (isEmpty()) engine.use(this);
    begin(new OfEngine(engine.checkpoint()));
  }

  /// Whatever it has stored and is not in use leaves memory, and nothing may notice.
  private record OfEngine(EngineCheckpoint checkpoint) implements Source {
    @Override
    public byte[] head() {
      return checkpoint.head();
    }

    @Override
    public long[] ended() {
      return checkpoint.ended();
    }

    @Override
    public boolean next(RecordSink sink) {
      return checkpoint.give(sink);
    }

    @Override
    public boolean isInForce(long key, long place) {
      return checkpoint.isInForce(key, place);
    }

    @Override
    public void stored(long[] keys, long[] places, int count) {
      for (int i = 0; i < count; i++) checkpoint.stored(keys[i], places[i]);
      checkpoint.end();
      while (checkpoint.leaveOne(0, 0)) {}
    }

    @Override
    public void failed() {
      checkpoint.failed();
    }
  }

  /// Takes some of what has changed.
  ///
  /// @return whether there may be more
  public boolean takeSome() {
    return open.next(
        (key, bytes, length, entryLength) -> {
          byte[] entry = Arrays.copyOfRange(bytes, length, length + entryLength);
          assertNull(given.put(key, put(Arrays.copyOf(bytes, length), entry)), "given twice");
        });
  }

  private long put(byte[] bytes, byte[] entry) {
    places.put(++lastPlace, bytes);
    if (entry != null && entry.length > 0) entries.put(lastPlace, entry);
    return lastPlace;
  }

  public void fail() {
    open.failed();
    open = null;
  }

  /// Whoever gives is gone; what was under way comes to nothing.
  public void crash() {
    open = null;
  }

  /// Takes the rest, and keeps all of it.
  public void finish() {
    while (takeSome()) {}
    var kept = new TreeMap<>(placesByKey);
    for (long key : open.ended()) assertNotNull(kept.remove(key), "ended, never stored");
    var stored = new TreeMap<>(given);
    int i = 0;
    for (var entry : kept.entrySet()) {
      long key = entry.getKey();
      assertEquals(!given.containsKey(key), open.isInForce(key, entry.getValue()), "in force");
      if (!given.containsKey(key) && i++ % MOVED_EACH == 0)
        stored.put(key, put(places.get(entry.getValue()), entries.get(entry.getValue())));
    }
    kept.putAll(stored);
    head = open.head();
    placesByKey = kept;
    tell(stored);
    var inForce = new HashSet<>(kept.values());
    places.keySet().retainAll(inForce);
    entries.keySet().retainAll(inForce);
  }

  private void tell(TreeMap<Long, Long> stored) {
    long[] keys = stored.keySet().stream().mapToLong(Long::longValue).toArray();
    long[] at = stored.values().stream().mapToLong(Long::longValue).toArray();
    Source told = open;
    open = null;
    told.stored(keys, at, keys.length);
  }

  /// Replaces everything by what another one has stored.
  public void install(byte[] itsHead, Map<Long, byte[]> records) {
    open = null;
    places.clear();
    entries.clear();
    placesByKey = new TreeMap<>();
    head = itsHead;
    records.forEach((key, bytes) -> placesByKey.put(key, put(bytes, null)));
  }

  /// Goes on from what was kept last: from index entries and from records in turns.
  public Engine restore(Engine engine, ProcessReader reader) {
    return restores++ % 2 == 0
        ? restoreFromIndex(engine, reader)
        : restoreFromRecords(engine, reader);
  }

  /// Reads only the records that have no index entry.
  Engine restoreFromIndex(Engine engine, ProcessReader reader) {
    var restore = new EngineRestore(engine, head, reader, this);
    placesByKey.forEach(
        (key, place) -> {
          byte[] entry = entries.get(place);
          if (entry == null) entries.put(place, restore.aggregate(key, place, places.get(place)));
          else restore.indexEntry(key, place, places.get(place).length, new StateReader(entry));
        });
    return restore.end();
  }

  /// Reads all records, and checks that each gives the index entry that was stored with it.
  Engine restoreFromRecords(Engine engine, ProcessReader reader) {
    var restore = new EngineRestore(engine, head, reader, this);
    placesByKey.forEach(
        (key, place) -> {
          byte[] derived = restore.aggregate(key, place, places.get(place));
          byte[] stored = entries.put(place, derived);
          // A scan of a definition leaves out start events that have no subscription.
          if (stored != null && derived[0] != Aggregate.Kind.DEFINITION.ordinal())
            assertArrayEquals(stored, derived, () -> "the index entry of " + key);
        });
    return restore.end();
  }

  /// The index entry of the record at a place, `null` if it has none.
  public byte[] entry(long place) {
    return entries.get(place);
  }

  @Override
  public byte[] read(long place) {
    byte[] bytes = places.get(place);
    if (bytes == null) throw new ArchiveException("Nothing is at place " + place, null);
    reads++;
    return bytes;
  }

  /// How often something was read back.
  int reads() {
    return reads;
  }

  public byte[] head() {
    return head;
  }

  /// Where each record in force is, by its key.
  public Map<Long, Long> places() {
    return placesByKey;
  }

  /// The records in force by their keys.
  public TreeMap<Long, byte[]> records() {
    var all = new TreeMap<Long, byte[]>();
    placesByKey.forEach((key, place) -> all.put(key, places.get(place)));
    return all;
  }
}
