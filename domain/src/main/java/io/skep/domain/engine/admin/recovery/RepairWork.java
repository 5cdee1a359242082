package io.skep.domain.engine.admin.recovery;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.recovery.RecoveryCommand.RepairRows;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Chooses the rows that a leader proposes to check next after a forced recovery. It is not part of
/// the replicated state: a new leader creates its own, which continues from the [RecoveryMark].
public final class RepairWork {
  /// Each row may have to be read from the disk.
  private static final int ROWS_PER_ENTRY = 64;

  /// The checks pause while a partition has more than this many messages to acknowledge.
  private static final int MAX_UNACKNOWLEDGED = 1_000;

  private long @Nullable [] keys;

  /// The next command, or `null` if there is nothing to do until the state changes. To be called
  /// between two turns, and only once the previous command has run.
  public @Nullable Command next(State state) {
    RecoveryMark mark = RecoveryMark.of(state);
    if (mark.stage() != RecoveryMark.Stage.REPAIRING) {
      keys = null;
      return null;
    }
    for (MailPeer peer : mark.peers())
      if (state.mailboxes().get(peer.partitionId()).unacknowledgedCount() > MAX_UNACKNOWLEDGED)
        return null;
    if (keys == null) keys = state.aggregates().sortedKeys();
    int found = Arrays.binarySearch(keys, mark.repairedUpTo());
    int from = found < 0 ? -found - 1 : found + 1;
    return new RepairRows(
        Arrays.stream(keys, from, Math.min(keys.length, from + ROWS_PER_ENTRY)).boxed().toList());
  }
}
