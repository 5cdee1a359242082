package io.skep.domain.engine.admin.history;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Turn;
import java.util.List;

/// Commands with which a leader changes the histories of all replicas at the same log position.
/// They do not change the engine's state.
public sealed interface HistoryCommand extends Command {
  /// Drops the history data that no longer needs to be retained.
  record ExpireHistory(Expiry expiry) implements HistoryCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Moves ended instances into a segment, a file that no longer changes. Searches return the same
  /// results as before.
  ///
  /// @param beforeMs the segment takes the root instances that ended before this time and are in no
  ///   segment yet, with the instances that they called; epoch milliseconds
  record CloseHistorySegment(long beforeMs) implements HistoryCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Takes over history rows of a partition that is being removed. A repeat has no effect.
  ///
  /// @param rows encoded by the history
  /// @param batchKeys the batch operations among the rows. The command is rejected while one of
  ///   them runs on this partition, because its counts would overwrite the sums
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record AdoptHistory(byte[] rows, List<Long> batchKeys) implements HistoryCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Appends the event that the history acts on, and answers with its position.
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
