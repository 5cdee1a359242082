package io.skep.domain.engine.process.message;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Rejection;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What partitions send each other because the slot of a correlation key moves or has moved.
@NullMarked
public sealed interface MessageMoveCommand extends Command {
  /// To the new owner: a buffered message.
  ///
  /// @param takers the IDs of the processes that have received it
  /// @param lastKey the sender's last key. The receiver's next keys have higher counters
  record TakeOverMessage(long messageKey, MessageContent content, List<String> takers, long lastKey)
      implements MessageMoveCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the new owner: a subscription without its queue, which may not fit into one log entry.
  ///
  /// @param lastKey as in [TakeOverMessage]
  record TakeOverSubscription(MovedSubscription subscription, long lastKey)
      implements MessageMoveCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the new owner: the next message in the queue of a subscription that it has taken over.
  record TakeOverQueued(long subscriptionKey, QueuedMessage message) implements MessageMoveCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the home of a correlation key: an instance holds a start lock. Repeating it has no effect.
  ///
  /// @param formerProcessId from which the instance was just migrated, or empty
  record HoldStartLock(
      StartLockTable.Subject subject, long processInstanceKey, String formerProcessId)
      implements MessageMoveCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the home of a correlation key: an instance no longer holds a start lock.
  record ReleaseStartLock(StartLockTable.Subject subject, long processInstanceKey)
      implements MessageMoveCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the partition on which a client waits for the result of a correlation.
  ///
  /// @param taken `null` if there is a rejection
  record AnswerCorrelation(
      long request, Answer.@Nullable MessageTaken taken, @Nullable Rejection rejection)
      implements MessageMoveCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
