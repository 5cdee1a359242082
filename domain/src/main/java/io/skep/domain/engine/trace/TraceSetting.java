package io.skep.domain.engine.trace;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.store.Journal;
import org.jspecify.annotations.Nullable;

/// Whether a partition traces, and how it samples. A purge leaves it. Only
/// [io.skep.domain.engine.State#apply] calls apply.
public final class TraceSetting implements Journal.Undoable {
  private final Journal journal;
  private @Nullable Sampling sampling;

  public TraceSetting(Journal journal) {
    this.journal = journal;
  }

  /// The sampling in force, `null` while tracing is off.
  public @Nullable Sampling sampling() {
    return sampling;
  }

  public void apply(TracingConfigured event) {
    journal.note(this, 0, sampling);
    sampling = event.sampling();
  }

  @Override
  public void undo(long key, @Nullable Object before) {
    sampling = (Sampling) before;
  }

  /// Writes what [#read] takes.
  public static void write(@Nullable Sampling sampling, StateWriter out) {
    out.writeBoolean(sampling != null);
    if (sampling != null) out.writeBoolean(sampling.followsParent()).writeLong(sampling.bound());
  }

  public void read(StateReader in) {
    sampling = in.readBoolean() ? new Sampling(in.readBoolean(), in.readLong()) : null;
  }
}
