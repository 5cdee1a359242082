package io.skep.domain.engine.admin.slot;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.Slots;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.admin.setting.SettingCommand;
import io.skep.domain.engine.admin.slot.SlotCommand.*;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.kernel.outbox.Mailbox;
import io.skep.domain.engine.kernel.outbox.OutboxEvent;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.businessid.MovedClaims;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.slot.ParkedCommand;
import io.skep.domain.engine.process.slot.SlotMove;
import io.skep.domain.engine.process.slot.SlotMove.Phase;
import io.skep.domain.engine.process.slot.SlotTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the commands of a [SlotMove], which reassigns hash slots when partitions are added or
/// removed. Partition 1 coordinates the move, and each leader's [SlotWork] proposes its partition's
/// commands.
public final class SlotMoves {
  private static final int COORDINATOR = Routing.DEPLOYMENT_PARTITION;

  private SlotMoves() {}

  public static void process(SlotCommand command, Turn turn) {
    switch (command) {
      case MoveSlots(int partitionCount) -> begin(partitionCount, turn);
      case ContinueSlotScan _, ReleaseParked _ -> {}
      case LocateWaiters(List<Long> keys) -> keys.forEach(key -> MovedClaims.locate(key, turn));
      case HandOverRows(List<Long> keys) -> handOver(keys, turn);
      case ReleaseOldestParked _ -> releaseOldest(turn);
      case FinishSlotPhase finish -> finish(finish, turn);
      case SlotPhaseFinished(int partitionId, int upTo) -> noteFinished(partitionId, upTo, turn);
    }
  }

  /// The redirection for a client's message whose slot is frozen or on another partition.
  ///
  /// @return `null` if the command can run here
  public static @Nullable Answer redirection(Command command, Turn turn) {
    if (SlotTable.of(turn.state()).isInitial() || !command.kind().isOfClients()) return null;
    return command.destination() instanceof Destination.OfCorrelationKey(String key)
        ? Homes.redirection(key, turn)
        : null;
  }

  /// Whether parked commands can go to their new owners now.
  public static boolean canRelease(State state) {
    SlotMove move = SlotTable.of(state).move();
    return move != null
        && move.phase() == Phase.RELEASE
        && state.mailboxes().get(Homes.PARKED).unacknowledgedCount() > 0;
  }

  /// Rejects a command that must wait until all partitions know that the move has ended.
  ///
  /// @param action completes "Expected to"
  /// @return whether it was rejected
  public static boolean refuses(String action, Turn turn) {
    if (SlotTable.of(turn.state()).move() == null && !isTableInTransit(turn)) return false;
    turn.reject(
        Rejection.Reason.INVALID_STATE,
        "Expected to %s, but slots are moving between partitions: try again after the cluster change"
            .formatted(action));
    return true;
  }

  private static boolean isTableInTransit(Turn turn) {
    if (SlotTable.of(turn.state()).isInitial()) return false;
    for (int other = 1; other <= turn.partitionCount(); other++) {
      Mailbox mailbox = turn.state().mailboxes().get(other);
      for (int i = 0; i < mailbox.unacknowledgedCount(); i++)
        if (mailbox.unacknowledged(i) instanceof SettingCommand.DistributeSetting(String id, _)
            && id.equals(SlotTable.SETTING.id())) return true;
    }
    return false;
  }

  private static void begin(int target, Turn turn) {
    Slots slots = turn.slots();
    if (turn.state().partitionId() != COORDINATOR
        || target < slots.initialPartitions()
        || target > turn.partitionCount()) {
      turn.reject(
          Rejection.Reason.INVALID_ARGUMENT,
          "Expected partition 1 to spread slots over %d to %d partitions, but partition %d was asked for %d"
              .formatted(
                  slots.initialPartitions(),
                  turn.partitionCount(),
                  turn.state().partitionId(),
                  target));
      return;
    }
    SlotTable table = SlotTable.of(turn.state());
    SlotMove running = table.move();
    if (target == (running == null ? table.partitionCount() : running.target())) return;
    if (running != null && refuses("begin another move", turn)) return;
    var move = new SlotMove(target, Phase.ANNOUNCE, 0, slots.count(), List.of());
    ClusterSettings.publish(SlotTable.SETTING, new SlotTable(table.ownerCount(slots), move), turn);
  }

  private static void handOver(List<Long> keys, Turn turn) {
    State state = turn.state();
    SlotTable table = SlotTable.of(state);
    SlotMove move = table.move();
    // A former leader's command may come late.
    if (move == null
        || move.phase() != Phase.HAND_OVER
        || move.finished().contains(state.partitionId())) return;
    Slots slots = turn.slots();
    for (long key : keys) {
      int slot = SlotRows.slotOf(key, state, slots);
      if (table.isFrozen(slot, slots) && table.owner(slot, slots) == state.partitionId())
        SlotRows.handOver(key, slots.owner(slot, move.target()), turn);
    }
  }

  private static void releaseOldest(Turn turn) {
    Mailbox mailbox = turn.state().mailboxes().get(Homes.PARKED);
    var parked = (ParkedCommand) mailbox.unacknowledged(0);
    turn.append(
        new OutboxEvent.MessagesAcknowledged(-1, Homes.PARKED, mailbox.firstUnacknowledged()));
    int owner = SlotTable.of(turn.state()).owner(parked.slot(), turn.slots());
    Mail.deliver(owner, parked.command(), turn);
  }

  private static void finish(FinishSlotPhase command, Turn turn) {
    SlotMove move = SlotTable.of(turn.state()).move();
    int here = turn.state().partitionId();
    if (move == null
        || !move.isAt(command.phase(), command.movedUpTo())
        || move.finished().contains(here)) return;
    if (here != COORDINATOR)
      Mail.send(COORDINATOR, new SlotPhaseFinished(here, command.proposedUpTo()), turn);
    noteFinished(here, command.proposedUpTo(), turn);
  }

  private static void noteFinished(int partitionId, int proposedUpTo, Turn turn) {
    SlotTable table = SlotTable.of(turn.state());
    SlotMove move = requireNonNull(table.move());
    // Only a proposal may shorten the round: in later phases, all partitions rely on its range.
    move =
        move.finishedBy(
            partitionId, move.phase() == Phase.PREPARE ? proposedUpTo : move.roundUpTo());
    if (turn.state().partitionId() != COORDINATOR
        || move.finished().size() < turn.partitionCount()) {
      turn.append(new SettingChanged<>(-1, SlotTable.SETTING, table.with(move)));
      return;
    }
    SlotMove next = move.next(turn.slots());
    ClusterSettings.publish(
        SlotTable.SETTING,
        next == null ? new SlotTable(move.target(), null) : table.with(next),
        turn);
  }
}
