package io.skep.domain.engine.admin.history;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import java.util.List;

/// Commands by which a leader changes the histories of all replicas. The state stays as it is.
public sealed interface HistoryCommand extends Command {
  /// Drops what need not be kept any more.
  record ExpireHistory(Expiry expiry) implements HistoryCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.HISTORY_BY_LOG);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Has ended instances move into a segment, a file that no longer changes. Searches give the same
  /// results as before.
  ///
  /// @param beforeMs the segment takes the root instances that ended before this time and are in no
  ///   segment yet, with the instances that they called; epoch milliseconds
  record CloseHistorySegment(long beforeMs) implements HistoryCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().needing(Feature.HISTORY_SEGMENTS);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Takes rows of a partition that is being removed. To repeat it changes nothing.
  ///
  /// @param rows in a form that the history knows
  /// @param batchKeys of the batch operations among them. It is refused while one of them runs
  ///   here, whose counts would take the place of the sums
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record AdoptHistory(byte[] rows, List<Long> batchKeys) implements HistoryCommand {
    private static final CommandKind KIND =
        CommandKind.ofMembers().endingWork().needing(Feature.HISTORY_BY_LOG);

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// States the fact, for the history to act on, and answers with its position.
  static void process(HistoryCommand command, Turn turn) {
    switch (command) {
      case ExpireHistory(Expiry expiry) -> turn.append(new HistoryEvent.HistoryExpired(-1, expiry));
      case CloseHistorySegment(long beforeMs) ->
          turn.append(new HistoryEvent.SegmentClosed(-1, beforeMs));
      case AdoptHistory(byte[] rows, List<Long> batchKeys) -> {
        for (long key : batchKeys) {
          if (turn.state().batches().get(key) == null) continue;
          turn.reject(Rejection.Reason.INVALID_STATE, "batch operation %d to end".formatted(key));
          return;
        }
        turn.append(new HistoryEvent.HistoryAdopted(-1, rows));
      }
    }
    turn.answer(new Answer.Done(turn.position()));
  }
}
