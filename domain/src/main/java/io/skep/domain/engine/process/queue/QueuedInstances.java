package io.skep.domain.engine.process.queue;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.SortedPairs;
import io.skep.domain.engine.process.element.ElementInstance;
import io.skep.domain.engine.process.element.ElementState;
import java.util.ArrayList;
import java.util.List;

/// The keys of the process instances that have queued steps, including evicted ones. There is one
/// queue for each definition key, and one for all instances that are being canceled.
public final class QueuedInstances {
  /// In place of a definition key.
  public static final long CANCELED = 0;

  /// In place of a definition key, for the delayed instances that wait for a resumption.
  private static final long SUSPENDED = -1;

  /// Also has each delayed root instance under its negated definition key, or as [#SUSPENDED].
  private final Members all = new Members();

  /// Those with a step that no hold or pause has stopped yet.
  private final Members unrestrained = new Members();

  private final Journal journal;

  /// Pairs of a queue and a process instance key.
  private final class Members {
    final SortedPairs pairs = new SortedPairs();
    final Journal.Undoable adding = (key, queue) -> pairs.remove((Long) queue, key);
    final Journal.Undoable removing = (key, queue) -> pairs.add((Long) queue, key);

    void add(long queue, long key) {
      if (pairs.add(queue, key)) journal.noteNumber(adding, key, queue);
    }

    void remove(long queue, long key) {
      if (pairs.remove(queue, key)) journal.noteNumber(removing, key, queue);
    }
  }

  public QueuedInstances(Journal journal) {
    this.journal = journal;
  }

  public boolean isEmpty() {
    return all.pairs.isEmpty();
  }

  /// @param isRestrained whether the instance gets no turn while its process is blocked
  private record Entry(long queue, boolean isRestrained) {}

  private static List<Entry> entriesOf(ElementInstance process) {
    Delay delay = process.delay();
    if (delay == null && process.queuedSteps() == null) return List.of();
    long own = process.definition().key();
    if (process.state() == ElementState.TERMINATING)
      return List.of(new Entry(CANCELED, delay == null && process.isQueueRestrained()));
    if (delay == null) return List.of(new Entry(own, process.isQueueRestrained()));
    var lag = new Entry(delay.status() == Delay.Status.SUSPENDED ? SUSPENDED : -own, true);
    if (!delay.takesTurns()) return List.of(lag);
    long queue = delay.definitionKey() == 0 ? own : delay.definitionKey();
    return List.of(lag, new Entry(queue, delay.status() == Delay.Status.RESTRAINED));
  }

  /// Adds an element instance if it has queued steps or causes. Call it after a change.
  public void add(ElementInstance process) {
    for (Entry entry : entriesOf(process)) add(entry, process.key());
  }

  private void add(Entry entry, long processInstanceKey) {
    all.add(entry.queue, processInstanceKey);
    if (!entry.isRestrained) unrestrained.add(entry.queue, processInstanceKey);
  }

  /// Removes an element instance. Call it before a change.
  public void remove(ElementInstance process) {
    if (process.scopeKey() != 0) return;
    for (Entry entry : entriesOf(process)) {
      all.remove(entry.queue, process.key());
      unrestrained.remove(entry.queue, process.key());
    }
  }

  /// Writes the part of an instance's index entry that [#restoreIndexEntry] reads.
  public static void writeIndexEntry(ElementInstance process, StateWriter out) {
    List<Entry> entries = entriesOf(process);
    out.writeByte(entries.size());
    for (Entry entry : entries) out.writeLong(entry.queue).writeBoolean(entry.isRestrained);
  }

  public void restoreIndexEntry(long processInstanceKey, StateReader in) {
    for (int left = in.readByte(); left > 0; left--)
      add(new Entry(in.readLong(), in.readBoolean()), processInstanceKey);
  }

  /// The definition keys of the delayed root instances that wait for no resumption.
  List<Long> lagging() {
    var keys = new ArrayList<Long>();
    SortedPairs pairs = all.pairs;
    for (var at = pairs.from(Long.MIN_VALUE, 0);
        !at.atEnd() && at.major() < SUSPENDED;
        at = pairs.from(at.major() + 1, 0)) keys.add(-at.major());
    return keys;
  }

  /// The key of the oldest instance of a queue, 0 if it is empty.
  public long oldest(long queue) {
    return all.pairs.minorAbove(queue, 0, 0);
  }

  /// Like [#oldest], among the instances with a step that no hold or pause has stopped yet.
  public long oldestUnrestrained(long queue) {
    return unrestrained.pairs.minorAbove(queue, 0, 0);
  }

  /// The definition keys whose queues are not empty, ascending.
  public List<Long> definitions() {
    var keys = new ArrayList<Long>();
    SortedPairs pairs = all.pairs;
    for (var at = pairs.from(CANCELED + 1, 0); !at.atEnd(); at = pairs.from(at.major() + 1, 0))
      keys.add(at.major());
    return keys;
  }
}
