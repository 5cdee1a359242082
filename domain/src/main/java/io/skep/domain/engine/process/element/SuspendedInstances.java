package io.skep.domain.engine.process.element;

import io.skep.domain.engine.kernel.store.Journal;
import org.agrona.collections.LongHashSet;

/// The keys of the suspended process instances, including evicted ones. The set is nearly always
/// empty, which makes the check cheap.
public final class SuspendedInstances {
  private final LongHashSet keys = new LongHashSet();
  private final Journal.Undoable adding = (key, _) -> keys.remove(key);
  private final Journal.Undoable removing = (key, _) -> keys.add(key);
  private final Journal journal;

  SuspendedInstances(Journal journal) {
    this.journal = journal;
  }

  public boolean isEmpty() {
    return keys.isEmpty();
  }

  public boolean has(long processInstanceKey) {
    return !keys.isEmpty() && keys.contains(processInstanceKey);
  }

  void add(long processInstanceKey) {
    if (keys.add(processInstanceKey)) journal.note(adding, processInstanceKey, null);
  }

  void remove(long processInstanceKey) {
    if (!keys.isEmpty() && keys.remove(processInstanceKey))
      journal.note(removing, processInstanceKey, null);
  }
}
