package io.skep.domain.engine.kernel.due;

import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.SortedPairs;
import java.util.List;
import java.util.function.LongPredicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.NullMarked;

/// The due times of timers, separately for each process definition, so that the timers of one
/// process can be skipped however many there are.
@NullMarked
final class TimesByDefinition {
  private final DueIndex.Kind kind;
  private final Journal journal;
  private final Long2ObjectHashMap<Times> byDefinition = new Long2ObjectHashMap<>();

  /// The earliest time of each definition that has timers, with the definition's key.
  private final SortedPairs earliest = new SortedPairs();

  TimesByDefinition(DueIndex.Kind kind, Journal journal) {
    this.kind = kind;
    this.journal = journal;
  }

  /// The times and keys of one definition's timers.
  private final class Times {
    final long definitionKey;
    final SortedPairs pairs = new SortedPairs();
    final Journal.Undoable adding = (key, atMs) -> change((Long) atMs, key, false);
    final Journal.Undoable removing = (key, atMs) -> change((Long) atMs, key, true);

    Times(long definitionKey) {
      this.definitionKey = definitionKey;
    }

    boolean change(long atMs, long key, boolean adds) {
      boolean wasEmpty = pairs.isEmpty();
      long before = pairs.lowestMajor(0);
      if (!(adds ? pairs.add(atMs, key) : pairs.remove(atMs, key))) return false;
      long after = pairs.lowestMajor(0);
      if (!wasEmpty && !pairs.isEmpty() && before == after) return true;
      if (!wasEmpty) earliest.remove(before, definitionKey);
      if (!pairs.isEmpty()) earliest.add(after, definitionKey);
      return true;
    }
  }

  /// Adds a timer, and returns whether it was not there.
  boolean add(long atMs, long key, long definitionKey) {
    Times times = byDefinition.get(definitionKey);
    if (times == null) {
      times = new Times(definitionKey);
      byDefinition.put(definitionKey, times);
    }
    if (!times.change(atMs, key, true)) return false;
    journal.noteNumber(times.adding, key, atMs);
    return true;
  }

  /// Removes a timer, and returns whether it was there.
  boolean remove(long atMs, long key, long definitionKey) {
    Times times = byDefinition.get(definitionKey);
    if (times == null || !times.change(atMs, key, false)) return false;
    journal.noteNumber(times.removing, key, atMs);
    return true;
  }

  /// The key of a timer's definition, 0 if the timer is not here. Looks at each definition.
  long definitionOf(long atMs, long key) {
    for (var at = first(earliest); !at.atEnd() && at.major() <= atMs; at.advance())
      if (byDefinition.get(at.minor()).pairs.minorAbove(atMs, key - 1, 0) == key) return at.minor();
    return 0;
  }

  /// The earliest time of the selected definitions; [Long#MAX_VALUE] if they have no timer.
  long nextAtMs(LongPredicate isSelected) {
    for (var at = first(earliest); !at.atEnd(); at.advance())
      if (isSelected.test(at.minor())) return at.major();
    return Long.MAX_VALUE;
  }

  long nextAtMs() {
    return earliest.lowestMajor(Long.MAX_VALUE);
  }

  /// Adds up to `limit` due timers of each selected definition to a list.
  void addDue(long nowMs, int limit, LongPredicate isSelected, List<DueIndex.Due> to) {
    for (var at = first(earliest); !at.atEnd() && at.major() <= nowMs; at.advance())
      if (isSelected.test(at.minor()))
        DueIndex.addDue(byDefinition.get(at.minor()).pairs, kind, nowMs, limit, to);
  }

  private static SortedPairs.Cursor first(SortedPairs pairs) {
    return pairs.from(Long.MIN_VALUE, Long.MIN_VALUE);
  }
}
