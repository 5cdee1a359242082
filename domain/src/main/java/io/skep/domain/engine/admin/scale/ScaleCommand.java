package io.skep.domain.engine.admin.scale;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.Feature;

/// Commands that partitions run when a cluster grows or shrinks.
public sealed interface ScaleCommand extends Command {

  /// Commits the next layout. Refused unless it follows the last one, so that all agree on each
  /// version.
  record ReplaceLayout(ClusterLayout layout) implements ScaleCommand {
    private static final CommandKind KIND =
        CommandKind.to(null, null, _ -> new Destination.Fixed(Routing.DEPLOYMENT_PARTITION))
            .roleOnly()
            .notAudited()
            .runsWhileSuspended()
            .sizeNotCounted()
            .endingWork();
    private static final CommandKind WITH_SLOTS = KIND.needing(Feature.MOVABLE_SLOTS);
    private static final CommandKind WITH_ZONES = KIND.needing(Feature.ZONES);

    @Override
    public CommandKind kind() {
      if (layout != null && !layout.zones().isEmpty()) return WITH_ZONES;
      return layout != null && layout.usesSlots() ? WITH_SLOTS : KIND;
    }
  }

  /// There is one partition more, or one less. Partition 1 passes it on to the others.
  record SetPartitionCount(int count) implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Has partition 1 send a new partition some of what is deployed. Answered with the last key that
  /// was sent, 0 if there was nothing left.
  ///
  /// @param afterKey 0 to begin
  record ShareDefinitions(int partitionId, long afterKey) implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Has a partition without instances refuse new ones for good. Refused with what it waits for,
  /// until no other partition needs it any more.
  record RetirePartition() implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Asks for a [MailFlushed], behind all that is on its way to a retired partition. A message
  /// between partitions.
  record FlushMail(int partitionId) implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Nothing follows from the sender that needs an answer. A message between partitions.
  record MailFlushed() implements ScaleCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
