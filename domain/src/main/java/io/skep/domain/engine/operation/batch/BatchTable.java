package io.skep.domain.engine.operation.batch;

import static java.util.Objects.requireNonNull;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.kernel.store.Journal;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchChanged;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchCreated;
import io.skep.domain.engine.operation.batch.BatchEvent.BatchItemEnded;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The partition's unfinished batches, oldest first. There are few, so each change copies the list.
/// Only [io.skep.domain.engine.State#apply] calls apply.
public final class BatchTable implements Journal.Undoable {
  private final Journal journal;
  private List<RunningBatch> batches = List.of();

  public BatchTable(Journal journal) {
    this.journal = journal;
  }

  /// Returns all unfinished batches as an immutable list.
  public List<RunningBatch> all() {
    return batches;
  }

  /// Returns the unfinished batch with this key, or `null`.
  public @Nullable RunningBatch get(long key) {
    for (RunningBatch batch : batches) if (batch.key() == key) return batch;
    return null;
  }

  /// Whether a batch of this type is unfinished.
  public boolean hasAny(BatchType type) {
    for (RunningBatch batch : batches) if (batch.work().type() == type) return true;
    return false;
  }

  /// Returns the oldest batch that is not suspended, or `null`.
  public @Nullable RunningBatch next() {
    for (RunningBatch batch : batches) if (!batch.isSuspended()) return batch;
    return null;
  }

  public void apply(BatchEvent event) {
    RunningBatch before = get(event.key());
    replace(
        before,
        switch (event) {
          case BatchCreated created ->
              new RunningBatch(
                  created.key(),
                  created.work(),
                  created.items(),
                  0,
                  0,
                  false,
                  created.tenantIds(),
                  created.username(),
                  created.atMs(),
                  created.permissions(),
                  created.isClient(),
                  created.audited(),
                  List.of());
          case BatchEvent.BatchFound found -> found.batch();
          case BatchEvent.BatchScopeUpdated(_, UpdatedScope scope) ->
              requireNonNull(before).updating(scope);
          case BatchItemEnded ended ->
              requireNonNull(before).counting(ended.done(), ended.failed());
          case BatchChanged(_, BatchStatus status, _) ->
              status.isFinal()
                  ? null
                  : requireNonNull(before).suspended(status == BatchStatus.SUSPENDED);
        });
  }

  private void replace(@Nullable RunningBatch before, @Nullable RunningBatch after) {
    var changed = new ArrayList<>(batches);
    int at = before == null ? -1 : changed.indexOf(before);
    if (at < 0) changed.add(after);
    else if (after == null) changed.remove(at);
    else changed.set(at, after);
    journal.note(this, 0, batches);
    batches = List.copyOf(changed);
  }

  @Override
  @SuppressWarnings("unchecked")
  public void undo(long key, Object value) {
    batches = (List<RunningBatch>) value;
  }

  public static void write(List<RunningBatch> batches, StateWriter out) {
    out.writeInt(batches.size());
    for (RunningBatch batch : batches) RunningBatch.FORM.write(batch, out);
  }

  public void read(StateReader in) {
    var read = new ArrayList<RunningBatch>();
    for (int i = in.readCount(); i > 0; i--) read.add(RunningBatch.FORM.read(in));
    batches = List.copyOf(read);
  }
}
