package io.skep.domain.engine.admin.slot;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.process.slot.SlotMove;
import java.util.List;

/// The commands that drive a [SlotMove]. Except for [SlotPhaseFinished], leaders propose them.
public sealed interface SlotCommand extends Command {
  /// To partition 1: starts to spread the slots over the partitions 1 to `partitionCount`, unless
  /// that distribution is already reached or in progress.
  record MoveSlots(int partitionCount) implements SlotCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Does nothing. Its log entry gives the leader the next chance to scan rows.
  record ContinueSlotScan() implements SlotCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Asks for the slots of the messages that wait in some claims.
  record LocateWaiters(List<Long> claimKeys) implements SlotCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sends rows of frozen slots to their new owners.
  ///
  /// @param rowKeys ascending within each slot, and higher than those of earlier commands
  record HandOverRows(List<Long> rowKeys) implements SlotCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sends the oldest parked commands to the new owners, each in a turn of its own.
  record ReleaseParked() implements SlotCommand, OfEngine {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Sends the oldest parked command.
  record ReleaseOldestParked() implements SlotCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// This partition has done its work of a phase, and its messages have arrived.
  ///
  /// @param movedUpTo identifies the round
  /// @param proposedUpTo the last slot that the round should take
  record FinishSlotPhase(SlotMove.Phase phase, int movedUpTo, int proposedUpTo)
      implements SlotCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To partition 1: another partition has finished the current phase.
  record SlotPhaseFinished(int partitionId, int proposedUpTo) implements SlotCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
