package io.skep.domain.engine.admin.purge;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// Commands that empty partitions, typically between process tests.
public sealed interface PurgeCommand extends Command {

  /// Deletes the partition's data: definitions, instances, messages and timers.
  ///
  /// Messages that other partitions sent before their own purge may still be in transit. The sender
  /// therefore repeats the command, with the numbers from all partitions' answers, until every
  /// [io.skep.domain.engine.Answer.Purged] reports that nothing was left.
  ///
  /// @param dropped the messages from other partitions that must no longer take effect
  record PurgePartition(List<SentUpTo> dropped) implements PurgeCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Does nothing. It replaces a message that was purged before it arrived.
  record SkipMessage() implements PurgeCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The number of messages that one partition has sent to another.
  ///
  /// @param partitionId the other partition: the sender in a command, the receiver in an answer
  /// @param number the number of the last message, 0 if there was none
  record SentUpTo(int partitionId, long number) {}
}
