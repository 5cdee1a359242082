package io.skep.domain.engine.admin.slot;

import io.skep.domain.cluster.Slots;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.store.SortedPairs;
import io.skep.domain.engine.process.businessid.MovedClaims;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.slot.SlotMove;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Finds the rows that leave a partition in one slot move. The state has no index by slot, because
/// it would cost memory in every cluster. Instead, the leader reads all rows once before their
/// slots are frozen, and afterward only the new rows. A new leader starts again.
final class LeavingRows {
  /// The maximum number of keys that one scan probes for an aggregate.
  private static final int MAX_PROBES = 100_000;

  private final Slots slots;
  private final int from;
  private final int target;
  private final boolean hasLeavingSlots;

  /// Pairs of a slot and a key.
  private final SortedPairs found = new SortedPairs();

  /// The keys of the claims with a waiting message whose slot is unknown.
  private final Deque<Long> unlocated = new ArrayDeque<>();

  /// The rows that existed at the beginning.
  private final long[] older;

  private int olderRead;
  private long scannedUpToKey;

  LeavingRows(State state, Slots slots, int from, int target, long lastKey) {
    this.slots = slots;
    this.from = from;
    this.target = target;
    int here = state.partitionId();
    hasLeavingSlots = here <= from && (target > from || here > target);
    older = hasLeavingSlots ? SlotRows.keys(state) : new long[0];
    scannedUpToKey = lastKey;
  }

  /// Reads some more rows, between two turns.
  ///
  /// @return whether all rows up to the key are known now
  boolean scan(State state, long upToKey, int maxRows) {
    if (!hasLeavingSlots) return true;
    int rows = 0;
    for (; olderRead < older.length && rows < maxRows; rows++) read(older[olderRead++], state);
    for (int i = 0; i < MAX_PROBES && scannedUpToKey < upToKey && rows < maxRows; i++) {
      if (!state.aggregates().has(++scannedUpToKey)) continue;
      read(scannedUpToKey, state);
      rows++;
    }
    return olderRead == older.length && scannedUpToKey >= upToKey;
  }

  private void read(long key, State state) {
    state.aggregates().visit(key, _ -> note(key, state));
  }

  private void note(long key, State state) {
    int slot = SlotRows.slotOf(key, state, slots);
    if (slot == Homes.NO_SLOT) return;
    int here = state.partitionId();
    if (slots.owner(slot, from) == here && slots.owner(slot, target) != here) found.add(slot, key);
    if (MovedClaims.hasUnlocated(key, state)) unlocated.add(key);
  }

  /// Removes and returns the keys of some claims whose waiters must be located.
  List<Long> takeUnlocated(int maxRows) {
    var keys = new ArrayList<Long>();
    while (keys.size() < maxRows && !unlocated.isEmpty()) keys.add(unlocated.remove());
    return keys;
  }

  /// The slot that contains the last of the next `rows` rows; the last slot if fewer are left.
  int slotAfterRows(int movedUpTo, int rows) {
    SortedPairs.Cursor at = found.from(movedUpTo + 1, 0);
    for (int i = 1; i < rows && !at.atEnd(); i++) at.advance();
    return at.atEnd() ? slots.count() : (int) at.major();
  }

  /// Removes and returns the keys of the round's next rows; empty if none is left.
  ///
  /// @param maxBytes no further row is added once the rows have this size
  List<Long> take(State state, SlotMove move, int maxRows, int maxBytes) {
    var keys = new ArrayList<Long>();
    for (long bytes = 0; keys.size() < maxRows && bytes < maxBytes; ) {
      SortedPairs.Cursor at = found.from(move.movedUpTo() + 1, 0);
      if (at.atEnd() || at.major() > move.roundUpTo()) break;
      long key = at.minor();
      found.remove(at.major(), key);
      keys.add(key);
      if (state.aggregates().has(key)) bytes += state.aggregates().bytesOf(key).length;
    }
    return keys;
  }
}
