package io.skep.domain.engine.admin.erasure;

import io.skep.domain.engine.kernel.store.Journal;

/// Stores the partition's last [ErasureMark], which survives a purge. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class ScrubTable {
  private final Journal journal;
  private ErasureMark last = ErasureMark.NONE;
  private final Journal.Undoable changing = (_, before) -> last = (ErasureMark) before;

  public ScrubTable(Journal journal) {
    this.journal = journal;
  }

  public ErasureMark last() {
    return last;
  }

  public void apply(ScrubChanged event) {
    journal.note(changing, 0, last);
    last = event.scrub();
  }

  /// Restores the mark from a snapshot.
  public void restore(ErasureMark stored) {
    last = stored;
  }
}
