package io.skep.domain.engine.process.businessid;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// The commands that partitions exchange to keep business IDs unique. Each ID has a **home**: the
/// partition that owns its slot and counts the instances that hold the ID.
public sealed interface BusinessIdCommand extends Command {

  /// From the leader of partition 1: the uniqueness setting in its configuration.
  record ConfigureUniqueness(boolean isOn) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// From partition 1 to all partitions: switches uniqueness on or off.
  ///
  /// @param epoch counts the changes of the setting, from 1
  /// @param partitionCount the number of partitions that may have instances from before the switch
  record SwitchUniqueness(boolean isOn, long epoch, int partitionCount)
      implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// Counts the next instance that was created before uniqueness was switched on.
  ///
  /// @param fingerprint with `afterKey`, the cursor in the index of instances with details
  record CountInstances(long epoch, long fingerprint, long afterKey) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.step();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To all homes: a partition has reported all its existing instances.
  record InstancesCounted(long epoch, int partitionId) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the home: one more instance holds the ID, whether or not the ID is free.
  record HoldBusinessId(UniqueId id) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the home: an instance no longer holds the ID.
  record ReleaseBusinessId(UniqueId id) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the home: a message requests its business ID for each process that it would start.
  ///
  /// @param epoch the epoch of the setting as the sender knows it
  record ClaimBusinessId(long epoch, MessageStart start) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the message's partition, which starts an instance for each granted id or releases it.
  ///
  /// @param granted those of the start's process ids in which the id was free
  record AnswerClaim(MessageStart start, List<String> granted) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the new owner of a slot: a business ID that is in use.
  record TakeOverClaim(Claim claim) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the partition of a message that began to wait before the first slot move: asks for its
  /// slot.
  record LocateWaiter(UniqueId id, long messageKey) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the home: the answer to [LocateWaiter].
  record WaiterLocated(UniqueId id, long messageKey, int slot) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// To the partition of a buffered message that waits for an ID: grants the ID.
  record HandOverBusinessId(UniqueId id, long messageKey) implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// From the home to another partition and back. See [HolderRecounts].
  ///
  /// @param holders of the claim when the count began
  /// @param found the holders on the partitions that have answered
  /// @param askedUpTo the last partition that has answered, 0 if none has
  record RecountHolders(UniqueId id, long claimKey, int holders, int found, int askedUpTo)
      implements BusinessIdCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }

    RecountHolders after(int partitionId, int itsHolders) {
      return new RecountHolders(id, claimKey, holders, found + itsHolders, partitionId);
    }
  }
}
