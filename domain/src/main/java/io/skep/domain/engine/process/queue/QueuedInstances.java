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

  /// Adds an instance to a queue.
  ///
  /// @param isRestrained whether a hold or a pause has stopped all steps of the instance
  public void add(long queue, long processInstanceKey, boolean isRestrained) {
    all.add(queue, processInstanceKey);
    if (!isRestrained) unrestrained.add(queue, processInstanceKey);
  }

  public void remove(long queue, long processInstanceKey) {
    all.remove(queue, processInstanceKey);
    unrestrained.remove(queue, processInstanceKey);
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
