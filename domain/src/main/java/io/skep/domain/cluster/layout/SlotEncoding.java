package io.skep.domain.cluster.layout;

import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the slots of a layout such that gateways from before logic version 13 can still read the
/// rest. They must know added partitions to follow redirections to them.
///
/// The number of slot owners follows the record, where they do not look. A step that moves slots is
/// written as one that adds no broker.
final class SlotEncoding {
  private SlotEncoding() {}

  static byte[] toBytes(ClusterLayout layout) {
    RecordForm<ClusterLayout> form = RecordForm.of(ClusterLayout.class);
    if (!layout.usesSlots()) return form.toBytes(layout);
    var out = new StateWriter();
    form.write(
        layout.withSlots(0, replaced(layout, Operation.SLOTS_MOVE, Operation.BROKER_ADD)), out);
    return out.writeInt(layout.slotOwners()).toBytes();
  }

  /// Completes a layout with what follows its record.
  static ClusterLayout read(ClusterLayout layout, StateReader rest) {
    if (rest.atEnd()) return layout;
    return layout.withSlots(
        rest.readInt(), replaced(layout, Operation.BROKER_ADD, Operation.SLOTS_MOVE));
  }

  private static @Nullable ClusterChange replaced(
      ClusterLayout layout, Operation from, Operation to) {
    ClusterChange change = layout.change();
    if (change == null) return null;
    List<ChangeStep> steps =
        change.steps().stream()
            .map(
                step ->
                    step.operation() == from && step.brokerId() < 0
                        ? ChangeStep.ofPartition(to, step.partitionId())
                        : step)
            .toList();
    return new ClusterChange(
        change.id(),
        steps,
        change.done(),
        change.isCancelled(),
        change.startedAtMs(),
        change.updatedAtMs(),
        change.startVersions());
  }
}
