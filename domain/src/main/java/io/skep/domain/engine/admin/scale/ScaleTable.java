package io.skep.domain.engine.admin.scale;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.admin.scale.ScaleEvent.LayoutReplaced;
import io.skep.domain.engine.admin.scale.ScaleEvent.PartitionCountSet;
import io.skep.domain.engine.admin.scale.ScaleEvent.PartitionRetired;
import io.skep.domain.engine.kernel.store.Journal;
import org.jspecify.annotations.Nullable;

/// A partition's view of the cluster's size. Only [io.skep.domain.engine.State#apply] calls apply.
public final class ScaleTable implements Journal.Undoable {
  private static final Scale UNCHANGED = new Scale(null, 0, false, 0);

  private final Journal journal;
  private Scale scale = UNCHANGED;

  /// The stored size and layout of the cluster.
  ///
  /// @param layout the last committed layout; `null` if there is none, and except on partition 1
  /// @param partitionCount 0 until the count differs from the partition's initial count
  /// @param unflushed see [PartitionRetired]
  public record Scale(
      @Nullable ClusterLayout layout, int partitionCount, boolean isRetired, int unflushed) {

    public void write(StateWriter out) {
      RecordForm.of(Scale.class).write(this, out);
    }
  }

  public ScaleTable(Journal journal) {
    this.journal = journal;
  }

  /// The current value, which is the same object until something changes.
  public Scale get() {
    return scale;
  }

  public void apply(ScaleEvent event) {
    journal.note(this, 0, scale);
    scale =
        switch (event) {
          case LayoutReplaced(_, ClusterLayout layout) ->
              new Scale(layout, scale.partitionCount, scale.isRetired, scale.unflushed);
          case PartitionCountSet(_, int count) ->
              new Scale(scale.layout, count, scale.isRetired, scale.unflushed);
          case PartitionRetired(_, int unflushed) ->
              new Scale(scale.layout, scale.partitionCount, true, unflushed);
        };
  }

  @Override
  public void undo(long key, Object before) {
    scale = (Scale) before;
  }

  public void read(StateReader in) {
    scale = RecordForm.of(Scale.class).read(in);
  }
}
