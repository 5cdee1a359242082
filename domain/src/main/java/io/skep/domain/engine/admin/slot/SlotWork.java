package io.skep.domain.engine.admin.slot;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.Engine;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.slot.SlotCommand.*;
import io.skep.domain.engine.operation.migration.StartLockCommand;
import io.skep.domain.engine.operation.transfer.ImportCommand;
import io.skep.domain.engine.process.businessid.BusinessIdCommand;
import io.skep.domain.engine.process.businessid.Uniqueness;
import io.skep.domain.engine.process.message.CatchUpCommand;
import io.skep.domain.engine.process.message.CorrelationCommand;
import io.skep.domain.engine.process.message.MessageCommand;
import io.skep.domain.engine.process.message.MessageMoveCommand;
import io.skep.domain.engine.process.slot.SlotMove;
import io.skep.domain.engine.process.slot.SlotMove.Phase;
import io.skep.domain.engine.process.slot.SlotTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides what a leader proposes next for a [SlotMove]. It is not part of the replicated state: a
/// new leader creates its own, which continues from the phase that the state has.
public final class SlotWork {
  /// About how many rows a partition hands over in one round. The round's slots are frozen for that
  /// long.
  public static final int ROWS_PER_ROUND = 2_000;

  /// How many rows one log entry reads or hands over. Each may have to be read from the disk.
  private static final int ROWS_PER_ENTRY = 128;

  private static final int BYTES_PER_ENTRY = 1 << 20;

  private final int rowsPerRound;
  private final int rowsPerEntry;
  private @Nullable LeavingRows rows;

  /// The phase that the following fields belong to.
  private @Nullable SlotMove begun;

  /// The last key at the time when the phase's work could start, 0 until then.
  private long lastKey;

  /// By partition, the number of the last message that must arrive before the work continues.
  private long[] awaited = {};

  private boolean isWorkDone;

  /// Creates an instance with the default batch sizes.
  public SlotWork() {
    this(ROWS_PER_ROUND, ROWS_PER_ENTRY);
  }

  /// For tests, so that a few rows take many rounds and entries.
  public SlotWork(int rowsPerRound, int rowsPerEntry) {
    this.rowsPerRound = rowsPerRound;
    this.rowsPerEntry = rowsPerEntry;
  }

  /// The next command, or `null` if there is nothing to do until the state changes. To be called
  /// between two turns, and only once the previous command has run successfully.
  public @Nullable Command next(Engine engine) {
    State state = engine.state();
    SlotTable table = SlotTable.of(state);
    SlotMove move = table.move();
    if (move == null) {
      rows = null;
      begun = null;
      return null;
    }
    if (move.finished().contains(state.partitionId())) return null;
    if (begun == null || !move.isAt(begun.phase(), begun.movedUpTo())) begin(move);
    if (lastKey == 0) {
      if (hasEarlierWork(state)) return null;
      lastKey = engine.lastKey();
    }
    if (rows == null)
      rows = new LeavingRows(state, engine.slots(), table.partitionCount(), move.target(), lastKey);
    if (!isWorkDone) {
      if (!hasArrived(state)) return null;
      Command work = work(move, rows, state);
      if (work != null && !(work instanceof HandOverRows)) return work;
      // Each batch of rows waits for the previous one, so the outbox holds at most two batches.
      awaited = lastSent(engine);
      if (work != null) return work;
      isWorkDone = true;
    }
    if (!hasArrived(state)) return null;
    int upTo = rows.slotAfterRows(move.movedUpTo(), rowsPerRound);
    return new FinishSlotPhase(move.phase(), move.movedUpTo(), upTo);
  }

  private void begin(SlotMove move) {
    // The end of one move and the beginning of the next can arrive in the same log entry.
    if (move.phase() == Phase.ANNOUNCE) rows = null;
    begun = move;
    lastKey = 0;
    awaited = new long[0];
    isWorkDone = false;
  }

  private @Nullable Command work(SlotMove move, LeavingRows leaving, State state) {
    if (move.phase() == Phase.FREEZE) return null;
    if (move.phase() == Phase.RELEASE)
      return SlotMoves.canRelease(state) ? new ReleaseParked() : null;
    if (!leaving.scan(state, lastKey, rowsPerEntry)) return new ContinueSlotScan();
    if (move.phase() == Phase.HAND_OVER) {
      List<Long> keys = leaving.take(state, move, rowsPerEntry, BYTES_PER_ENTRY);
      return keys.isEmpty() ? null : new HandOverRows(keys);
    }
    List<Long> keys = leaving.takeUnlocated(rowsPerEntry);
    return keys.isEmpty() ? null : new LocateWaiters(keys);
  }

  /// Whether work that was routed before the phase began is unfinished: a follow-up in the backlog,
  /// or the counting of business IDs after uniqueness was enabled.
  private static boolean hasEarlierWork(State state) {
    Uniqueness uniqueness = state.claims().uniqueness();
    return !uniqueness.isComplete()
        || !uniqueness.deferred().isEmpty()
        || state.backlog().commands().stream().anyMatch(SlotWork::needsAHome);
  }

  private static boolean needsAHome(Command command) {
    return command instanceof MessageCommand
        || command instanceof MessageMoveCommand
        || command instanceof StartLockCommand
        || command instanceof ImportCommand.ConfirmImport
        || command instanceof CorrelationCommand
        || command instanceof CatchUpCommand.QueryBuffer
        || command instanceof CatchUpCommand.ReportBuffer
        || command instanceof BusinessIdCommand;
  }

  private static long[] lastSent(Engine engine) {
    long[] numbers = new long[engine.partitionCount() + 1];
    for (int id = 1; id < numbers.length; id++)
      numbers[id] = engine.state().mailboxes().get(id).lastSent();
    return numbers;
  }

  private boolean hasArrived(State state) {
    for (int id = 1; id < awaited.length; id++)
      if (state.mailboxes().get(id).firstUnacknowledged() <= awaited[id]) return false;
    return true;
  }
}
