package io.skep.adapter.history.store.pack;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Item;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Progress;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.run.RunStore;
import io.skep.adapter.history.store.value.FormerValues;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.purge.PurgeEvent;
import io.skep.domain.engine.process.element.ElementEvent;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.view.Entity;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;

/// Packs ended families into blocks of the live file. The log is divided into windows of positions,
/// and the families that end in one window are packed together, so all replicas get the same
/// blocks. Rows that are still in the [Batch] go into their block without ever being in a run.
///
/// Only the writer thread uses it.
public final class Packer {
  /// A window has about 450 instances with one task, or 40 with ten tasks and many variables.
  private static final int WINDOW_BITS = 14;

  /// Blocks of this total size are written at once, in the transaction of the next write.
  private static final int MOST_UNWRITTEN_BYTES = 4 << 20;

  private final Connection connection;
  private final Batch batch;
  private final RunStore store;
  private final Statements.Work begin;

  /// The process instances that have ended in the open window.
  private final LongArrayList ended = new LongArrayList();

  private BlockEncoder encoder = new BlockEncoder();
  private final List<EncodedBlock> unwritten = new ArrayList<>();
  private long unwrittenBytes;
  private long window;
  private long closedAtMs;
  private boolean isChanged;

  /// A family with the keys of its instances, and its rows in the batch.
  private record Candidate(Family family, List<Long> instances, List<Row> changes) {}

  /// @param begin opens the transaction of the next write, unless it is open
  public Packer(Connection connection, Batch batch, RunStore store, Statements.Work begin)
      throws SQLException {
    this.connection = connection;
    this.batch = batch;
    this.store = store;
    this.begin = begin;
    closedAtMs = Progress.WINDOW_CLOSED_AT.read(connection);
    window = closedAtMs == 0 ? -1 : Progress.WINDOW.read(connection);
  }

  /// No later block of a window has an instance that ended before this time, in epoch milliseconds.
  /// It is 0 while the cluster does not pack.
  public long closedAtMs() {
    return closedAtMs;
  }

  /// Whether a turn of a logic version that packs has been seen.
  public boolean isEnabled() {
    return closedAtMs != 0;
  }

  /// Whether the turn that ends at a position begins another window.
  public boolean isDueAt(long position) {
    return position >> WINDOW_BITS != window;
  }

  /// Follows an event that was indexed.
  public void note(Event event) {
    if (event instanceof ElementEvent.ElementCompleted(Place place)) noteEnd(place);
    else if (event instanceof ElementEvent.ElementTerminated(Place place)) noteEnd(place);
    else if (event instanceof PurgeEvent) clear();
  }

  private void noteEnd(Place place) {
    if (place.scopeKey() == 0) noteEnd(place.key());
  }

  /// Records that a process instance has ended in the open window.
  public void noteEnd(long key) {
    if (isEnabled()) ended.addLong(key);
  }

  /// Discards what is not written, for a purge.
  public void clear() {
    ended.clear();
    unwritten.clear();
    unwrittenBytes = 0;
  }

  /// Leaves the families of the open window in runs.
  public void skip() {
    ended.clear();
  }

  /// Packs the families that have ended, and opens the window of a position. The batch must have no
  /// purge.
  ///
  /// @param timeMs epoch milliseconds; no family that ends later has an earlier time
  /// @return whether a family was packed
  public boolean close(long position, long timeMs) throws SQLException {
    window = position >> WINDOW_BITS;
    closedAtMs = Math.max(1, timeMs);
    isChanged = true;
    if (ended.isEmpty()) return false;
    var packed = new ArrayList<Row>();
    boolean hasPacked = false;
    // A family is dropped as soon as it is packed, because its stored rows take memory.
    for (Deque<Candidate> left = candidates(); !left.isEmpty(); ) {
      Candidate next = left.removeFirst();
      var stored = new ArrayList<Item>();
      for (long key : next.instances)
        if (!next.family.isExcluded())
          store.items().allOf(key, item -> stored.add(item) && addStored(item, next));
      if (!add(next.family, stored)) continue;
      packed.addAll(next.changes);
      hasPacked = true;
    }
    endBlock();
    batch.discard(packed);
    ended.clear();
    return hasPacked;
  }

  /// Packs a family that has ended before the open window. The batch must have none of its rows.
  /// [#endBlock] has to follow.
  ///
  /// @param items has the family
  /// @param isInStore whether those are the store's items, from which the family is then removed
  /// @return whether the family could be packed
  public boolean pack(long root, Items items, boolean isInStore) throws SQLException {
    var stored = new ArrayList<Item>();
    return add(Family.read(root, items, stored::add), isInStore ? stored : List.of());
  }

  private boolean add(Family family, List<Item> stored) throws SQLException {
    if (!family.canBePacked()) return false;
    encoder.add(family);
    if (!stored.isEmpty()) {
      long endMs = family.firstEnd();
      for (Item item : stored) store.remove(item, endMs);
    }
    if (encoder.isFull()) endBlock();
    return true;
  }

  /// Whether the last family has filled a block, or none was packed since [#endBlock].
  public boolean isAtBlockEnd() {
    return encoder.isEmpty();
  }

  /// Encodes the families that are in no block yet.
  public void endBlock() throws SQLException {
    if (encoder.isEmpty()) return;
    EncodedBlock block = encoder.encode();
    encoder = new BlockEncoder();
    unwritten.add(block);
    unwrittenBytes += block.bytes();
    isChanged = true;
    if (unwrittenBytes < MOST_UNWRITTEN_BYTES) return;
    begin.run();
    writeBlocks();
  }

  /// Finds the ended roots in the order of their keys, and gives them their new rows.
  private Deque<Candidate> candidates() {
    var candidates = new ArrayDeque<Candidate>();
    var byInstance = new Long2ObjectHashMap<Candidate>();
    long[] keys = ended.toLongArray();
    Arrays.sort(keys);
    for (long key : keys) {
      if (byInstance.containsKey(key) || !isRoot(key)) continue;
      var candidate = new Candidate(new Family(key), store.items().family(key), new ArrayList<>());
      if (!candidate.instances.contains(key)) candidate.instances.add(key);
      candidates.add(candidate);
      for (long instance : candidate.instances) byInstance.put(instance, candidate);
    }
    for (Row row : batch.part(Entity.PROCESS_INSTANCE).rows) {
      Candidate ofRoot = row.has(Layout.ROOT) ? byInstance.get(row.number(Layout.ROOT)) : null;
      if (ofRoot != null && byInstance.put(row.id(), ofRoot) == null)
        ofRoot.instances.add(row.id());
    }
    for (Table table : Table.OF_FAMILIES) {
      for (Row row : batch.part(table.entity()).rows) {
        Candidate candidate = row.isNew() ? byInstance.get(row.instanceKey()) : null;
        if (candidate == null) continue;
        if (!row.isRemoved()) candidate.family.add(row);
        candidate.changes.add(row);
      }
    }
    return candidates;
  }

  private boolean isRoot(long key) {
    Row row = batch.get(Entity.PROCESS_INSTANCE, key);
    if (row != null && (row.isNew() || row.has(Layout.ROOT))) return !row.has(Layout.ROOT);
    Item stored = store.items().find(Entity.PROCESS_INSTANCE, key);
    return stored != null && !stored.has(Layout.ROOT);
  }

  /// Returns whether the family can still be packed.
  private boolean addStored(Item item, Candidate candidate) {
    Row change = batch.get(item.table().entity(), item.id());
    if (change != null && change.isNew()) return true;
    if (change != null) candidate.changes.add(change);
    if (change != null && change.isRemoved()) return true;
    Row row = FormerValues.whole(item, store.items());
    candidate.family.add(change == null ? row : row.apply(change));
    return !candidate.family.isExcluded();
  }

  /// The blocks that are not in the live file yet.
  public List<EncodedBlock> unwritten() {
    return List.copyOf(unwritten);
  }

  /// Whether [#write] has work.
  public boolean isChanged() {
    return isChanged;
  }

  private void writeBlocks() throws SQLException {
    new BlockTable(connection).add(unwritten);
    unwritten.clear();
    unwrittenBytes = 0;
  }

  /// Stores the blocks and the open window, within the open transaction.
  public void write() throws SQLException {
    if (!isChanged) return;
    writeBlocks();
    Progress.WINDOW_CLOSED_AT.write(connection, closedAtMs);
    Progress.WINDOW.write(connection, window);
    isChanged = false;
  }
}
