package io.skep.domain.engine.admin.scale;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;

/// Commands that partitions run when a cluster grows or shrinks.
public sealed interface ScaleCommand extends Command {

  /// Commits the next layout. It is rejected unless its version follows the last one, so that all
  /// members agree on each version.
  record ReplaceLayout(ClusterLayout layout) implements ScaleCommand {
    private static final CommandKind KIND =
        CommandKind.to(null, null, _ -> new Destination.Fixed(Routing.DEPLOYMENT_PARTITION))
            .roleOnly()
            .notAudited()
            .runsWhileSuspended()
            .sizeNotCounted()
            .endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Raises or lowers the partition count by one. Partition 1 forwards it to the other partitions.
  record SetPartitionCount(int count) implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Makes partition 1 send the next batch of deployed definitions to a new partition. Answered
  /// with the last key that was sent, 0 if there was nothing left.
  ///
  /// @param afterKey 0 to begin
  record ShareDefinitions(int partitionId, long afterKey) implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Makes a partition without instances refuse new ones permanently. Until no other partition
  /// needs it, the command is rejected with a message that names what the partition is waiting for.
  record RetirePartition() implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Asks for a [MailFlushed], which arrives after all messages in transit to a retired partition.
  /// A message between partitions.
  record FlushMail(int partitionId) implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Confirms that the sender sends nothing more that needs an answer. A message between
  /// partitions.
  record MailFlushed() implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
