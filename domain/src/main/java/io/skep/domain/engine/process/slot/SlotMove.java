package io.skep.domain.engine.process.slot;

import io.skep.domain.cluster.Slots;
import io.skep.domain.encoding.Numbered;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The progress of moving hash slots to other partitions. Each round moves the next range of slots.
/// Partition 1 begins a phase when all partitions have finished the previous one, and a partition
/// finishes a phase only when the messages that it has sent to other partitions have arrived.
///
/// @param target how many partitions share the slots after the move
/// @param movedUpTo the last slot of the previous round, 0 in the first round
/// @param roundUpTo the last slot of this round. During [Phase#PREPARE], the lowest proposal so far
/// @param finished the partitions that are known to have finished the phase
public record SlotMove(
    int target, Phase phase, int movedUpTo, int roundUpTo, List<Integer> finished) {

  /// The phases, in their order. All but the first are repeated in each round.
  public enum Phase implements Numbered {
    /// From here on, a message that is delivered or waits for a business ID carries its slot.
    ANNOUNCE(1),
    /// Each partition proposes how many slots the round can take.
    PREPARE(2),
    /// Each partition parks its commands for these slots, so that none is in transit afterward.
    FREEZE(3),
    /// The old owners send the slots' rows to the new owners.
    HAND_OVER(4),
    /// Each partition sends its parked commands to the new owners. Clients still wait, so that a
    /// message cannot overtake a subscription that was opened before it.
    RELEASE(5);

    private final int number;

    Phase(int number) {
      this.number = number;
    }

    @Override
    public int number() {
      return number;
    }
  }

  /// The last slot that is routed by the target.
  int switchedUpTo() {
    return phase == Phase.RELEASE ? roundUpTo : movedUpTo;
  }

  boolean freezes(int slot) {
    return phase != Phase.ANNOUNCE
        && phase != Phase.PREPARE
        && slot > movedUpTo
        && slot <= roundUpTo;
  }

  /// Whether this is a given phase of the round that follows a given slot.
  public boolean isAt(Phase other, int otherMovedUpTo) {
    return phase == other && movedUpTo == otherMovedUpTo;
  }

  /// A copy in which a partition has finished the phase.
  ///
  /// @param proposedUpTo the last slot that the partition can take in this round
  public SlotMove finishedBy(int partitionId, int proposedUpTo) {
    List<Integer> all = Stream.concat(finished.stream(), Stream.of(partitionId)).toList();
    return new SlotMove(target, phase, movedUpTo, Math.min(roundUpTo, proposedUpTo), all);
  }

  /// The next phase, `null` after the last round.
  public @Nullable SlotMove next(Slots slots) {
    return switch (phase) {
      case ANNOUNCE -> in(Phase.PREPARE);
      case PREPARE -> in(Phase.FREEZE);
      case FREEZE -> in(Phase.HAND_OVER);
      case HAND_OVER -> in(Phase.RELEASE);
      case RELEASE ->
          roundUpTo == slots.count()
              ? null
              : new SlotMove(target, Phase.PREPARE, roundUpTo, slots.count(), List.of());
    };
  }

  private SlotMove in(Phase next) {
    return new SlotMove(target, next, movedUpTo, roundUpTo, List.of());
  }
}
