package io.skep.domain.engine.operation.migration;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import io.skep.domain.engine.process.message.StartLockTable.Subject;

/// The messages that partitions exchange for [StartLockReservations].
public sealed interface StartLockCommand extends Command {
  /// Asks the home partition of a correlation key for the start lock that a migration needs.
  ///
  /// @param receiptKey identifies the request on the instance's partition
  record ReserveStartLock(Subject subject, long processInstanceKey, long receiptKey)
      implements StartLockCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }

  /// The answer to [ReserveStartLock], sent to the instance's partition.
  record AnswerStartLock(long receiptKey, boolean isGranted) implements StartLockCommand {
    private static final CommandKind KIND = CommandKind.ofMembers().endingWork();

    @Override
    public CommandKind kind() {
      return KIND;
    }
  }
}
