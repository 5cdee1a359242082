package io.skep.domain.engine.admin.recovery;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.CommandKind;
import java.util.List;

/// The commands of [Recoveries]. All but [BeginRecovery] and [RepairRows] are messages between
/// partitions.
public sealed interface RecoveryCommand extends Command {
  CommandKind KIND = CommandKind.ofMembers().endingWork();

  @Override
  default CommandKind kind() {
    return KIND;
  }

  /// The first entry that a partition adds to its log after a forced recovery. It changes nothing
  /// the second time.
  ///
  /// @param partitionCount how many partitions the recovered cluster has
  /// @param activePartitions how many of them had received all definitions before
  record BeginRecovery(long recoveryId, int partitionCount, int activePartitions)
      implements RecoveryCommand {}

  /// Precedes the sender's unacknowledged messages.
  ///
  /// @param numbers of the sender's mailbox where its log ended
  /// @param keysUpTo see [RecoveryMark#keysUpTo]
  record ResumeMail(long recoveryId, int fromPartition, MailNumbers numbers, long keysUpTo)
      implements RecoveryCommand {}

  /// Follows the sender's unacknowledged messages, and marks their end.
  record MailResumed(long recoveryId, int fromPartition) implements RecoveryCommand {}

  /// Lists the sender's definitions in a range of keys. The receiver deletes its other definitions
  /// in that range.
  ///
  /// @param keys ascending
  record AlignDefinitions(long recoveryId, long afterKey, long upToKey, List<Long> keys)
      implements RecoveryCommand {}

  /// To partition 1: asks for the definitions that a partition has lost.
  record RequestDefinitions(int partitionId, List<Long> keys) implements RecoveryCommand {}

  /// To partition 1: a partition has exchanged its mail with all others.
  ///
  /// @param surplus how many messages the sender has received that partition 1 has lost
  /// @param settings empty without a surplus
  record ReportRecovery(long recoveryId, int partitionId, long surplus, List<SettingValue> settings)
      implements RecoveryCommand {}

  /// From partition 1: the value that a setting has from now on. To partition 1: the sender's
  /// withheld versions, ahead of the definitions that partition 1 has lost.
  record AdoptSetting(SettingValue setting) implements RecoveryCommand {}

  /// From partition 1: all partitions have the same definitions and settings.
  record BeginRepair(long recoveryId) implements RecoveryCommand {}

  /// From the leader: checks some process instances and message subscriptions.
  ///
  /// @param keys ascending; empty once all are checked
  record RepairRows(List<Long> keys) implements RecoveryCommand {}

  /// To the partition of the process instance: asks whether it knows a subscription.
  ///
  /// @param messageKey the message in transit; 0 if there is none
  /// @param wasDelivered `true` if the home partition has lost the answer, `false` if the
  ///   instance's partition has lost the message
  record CheckSubscription(
      int homePartition, long subscriptionKey, long messageKey, boolean wasDelivered)
      implements RecoveryCommand {}

  /// To the subscription's home partition: no answer is coming for the message in transit.
  record SettleCorrelation(long subscriptionKey, long messageKey, boolean wasDelivered)
      implements RecoveryCommand {}

  /// To partition 1: a partition has checked all its rows.
  record RecoveryFinished(long recoveryId, int partitionId) implements RecoveryCommand {}
}
