package io.skep.domain.engine.process.slot;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import org.jspecify.annotations.Nullable;

/// Finds the home of a correlation key or business ID, which is the partition that owns its slot,
/// and delivers commands to it in their order, also while the slot moves.
public final class Homes {
  /// A pseudo partition ID for the mailbox that holds the commands for frozen slots.
  public static final int PARKED = 0;

  /// Used instead of a slot until the first move begins. Older brokers can read data with this
  /// value.
  public static final int NO_SLOT = 0;

  private Homes() {}

  /// The slot of a key, or [#NO_SLOT].
  public static int slotOf(String key, Turn turn) {
    return SlotTable.of(turn.state()).isInitial() ? NO_SLOT : turn.slots().of(key);
  }

  /// The home of a key while no slot has moved. It is never removed.
  public static int initialHomeOf(String key, Turn turn) {
    return new Routing(turn.slots().initialPartitions()).ofCorrelationKey(key);
  }

  /// Whether a command for a key's home can take effect in this turn.
  public static boolean isHere(String key, Turn turn) {
    return isHere(slotOf(key, turn), initialHomeOf(key, turn), turn);
  }

  /// The same for a slot.
  ///
  /// @param initialHome the home if the slot is [#NO_SLOT]
  public static boolean isHere(int slot, int initialHome, Turn turn) {
    return receiver(slot, initialHome, turn) == turn.state().partitionId();
  }

  /// Gives a command to a key's home, which may be this partition.
  public static void deliver(String key, Command command, Turn turn) {
    deliver(slotOf(key, turn), initialHomeOf(key, turn), command, turn);
  }

  /// The same for a slot.
  ///
  /// @param initialHome the home if the slot is [#NO_SLOT]
  public static void deliver(int slot, int initialHome, Command command, Turn turn) {
    int receiver = receiver(slot, initialHome, turn);
    Mail.deliver(receiver, receiver == PARKED ? new ParkedCommand(slot, command) : command, turn);
  }

  private static int receiver(int slot, int initialHome, Turn turn) {
    if (slot == NO_SLOT) return initialHome;
    SlotTable table = SlotTable.of(turn.state());
    boolean mustWait =
        table.isFrozen(slot, turn.slots())
            && (requireNonNull(table.move()).phase() != SlotMove.Phase.RELEASE
                || turn.state().mailboxes().get(PARKED).unacknowledgedCount() > 0);
    return mustWait ? PARKED : table.owner(slot, turn.slots());
  }

  /// The answer to a client's command that needs a key's home: a redirection to that partition, or
  /// to this one while the slot is frozen.
  ///
  /// @return `null` if the command can run here
  public static Answer.@Nullable Redirected redirection(String key, Turn turn) {
    int here = turn.state().partitionId();
    int slot = slotOf(key, turn);
    SlotTable table = SlotTable.of(turn.state());
    if (table.isFrozen(slot, turn.slots())) return new Answer.Redirected(here);
    int home = slot == NO_SLOT ? initialHomeOf(key, turn) : table.owner(slot, turn.slots());
    return home == here ? null : new Answer.Redirected(home);
  }
}
