package io.skep.domain.engine.admin.erasure;

import io.skep.domain.engine.kernel.store.Journal;

/// The partition's last [Scrub], which a purge leaves. Only [io.skep.domain.engine.State#apply]
/// calls apply.
public final class ScrubTable {
  private final Journal journal;
  private Scrub last = Scrub.NONE;
  private final Journal.Undoable changing = (_, before) -> last = (Scrub) before;

  public ScrubTable(Journal journal) {
    this.journal = journal;
  }

  public Scrub last() {
    return last;
  }

  public void apply(ScrubChanged event) {
    journal.note(changing, 0, last);
    last = event.scrub();
  }

  /// Takes what was stored.
  public void restore(Scrub stored) {
    last = stored;
  }
}
