package io.skep.domain.engine.process.slot;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Slots;
import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Which partitions own the [Slots], as one partition knows it.
///
/// @param partitionCount how many partitions share the slots, before the move if there is one; 0 if
///   no move has ever begun
/// @param move `null` unless slots are moving
public record SlotTable(int partitionCount, @Nullable SlotMove move) {
  private static final RecordForm<SlotTable> FORM = RecordForm.of(SlotTable.class);

  public static final ClusterSetting<SlotTable> SETTING =
      ClusterSetting.of("slots", new SlotTable(0, null), FORM::write, FORM::read)
          .keptByPurge(table -> table)
          .after(Replayed.FIXED_SLOTS)
          .recoveredBy(SettingRecovery.from(Source.NEWEST, SlotTable::adopt));

  /// All partitions repeat the current phase of a move, because their reports may be lost.
  private static void adopt(SlotTable wanted, Turn turn) {
    SlotMove move = wanted.move();
    SlotTable table =
        move == null
            ? wanted
            : wanted.with(
                new SlotMove(
                    move.target(), move.phase(), move.movedUpTo(), move.roundUpTo(), List.of()));
    turn.append(new SettingChanged<>(-1, SETTING, table));
  }

  /// The table of a partition.
  public static SlotTable of(State state) {
    return state.settings().get(SETTING);
  }

  /// Whether no move has ever begun, so that the initial partitions own all slots.
  public boolean isInitial() {
    return partitionCount == 0;
  }

  /// How many partitions share the slots, before the move if there is one.
  public int ownerCount(Slots slots) {
    return isInitial() ? slots.initialPartitions() : partitionCount;
  }

  /// The partition that owns a slot now.
  public int owner(int slot, Slots slots) {
    boolean hasMoved = move != null && slot <= move.switchedUpTo();
    return slots.owner(slot, hasMoved ? requireNonNull(move).target() : ownerCount(slots));
  }

  /// Whether a slot changes its owner in the current round, and accepts no client commands.
  public boolean isFrozen(int slot, Slots slots) {
    return move != null
        && move.freezes(slot)
        && slots.owner(slot, partitionCount) != slots.owner(slot, move.target());
  }

  /// The same table in another state of its move.
  public SlotTable with(SlotMove next) {
    return new SlotTable(partitionCount, next);
  }
}
