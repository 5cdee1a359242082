package io.skep.domain.engine.process.queue;

import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.kernel.store.SortedPairs;
import java.util.ArrayList;
import java.util.List;

/// The keys of the process instances that have queued steps, including evicted ones. There is one
/// queue for each definition key, and one for all instances that are being canceled.
public final class QueuedInstances {
  /// In place of a definition key.
  public static final long CANCELED = 0;

  private final SortedPairs pairs = new SortedPairs();
  private final Journal.Undoable adding = (key, queue) -> pairs.remove((Long) queue, key);
  private final Journal.Undoable removing = (key, queue) -> pairs.add((Long) queue, key);
  private final Journal journal;

  public QueuedInstances(Journal journal) {
    this.journal = journal;
  }

  public boolean isEmpty() {
    return pairs.isEmpty();
  }

  public void add(long queue, long processInstanceKey) {
    if (pairs.add(queue, processInstanceKey)) journal.noteNumber(adding, processInstanceKey, queue);
  }

  public void remove(long queue, long processInstanceKey) {
    if (pairs.remove(queue, processInstanceKey))
      journal.noteNumber(removing, processInstanceKey, queue);
  }

  /// The key of the oldest instance of a queue, 0 if it is empty.
  public long oldest(long queue) {
    return pairs.minorAbove(queue, 0, 0);
  }

  /// The definition keys whose queues are not empty, ascending.
  public List<Long> definitions() {
    var keys = new ArrayList<Long>();
    for (var at = pairs.from(CANCELED + 1, 0); !at.atEnd(); at = pairs.from(at.major() + 1, 0))
      keys.add(at.major());
    return keys;
  }
}
