package io.skep.domain.engine.admin.purge;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// Empties partitions, between tests of processes.
public sealed interface PurgeCommand extends Command {

  /// Has the partition forget all it holds: definitions, instances, messages, timers.
  ///
  /// Messages of other partitions from before their own purge may still be under way. To be
  /// repeated with what all partitions have answered until [io.skep.domain.engine.Answer.Purged]
  /// says of each that nothing was left.
  ///
  /// @param dropped which messages of other partitions are not to take effect any more
  record PurgePartition(List<SentUpTo> dropped) implements PurgeCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Does nothing, in place of a message that was purged before it arrived.
  record SkipMessage() implements PurgeCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// How many messages a partition has sent to another.
  ///
  /// @param partitionId the other one: in a command the sender, in an answer the receiver
  /// @param number of the last message, 0 if there was none
  record SentUpTo(int partitionId, long number) {}
}
