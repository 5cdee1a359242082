package io.skep.domain.engine.admin.scale;

import static java.util.Objects.requireNonNull;

import io.skep.domain.cluster.Routing;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.Recovery;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.recovery.RecoveryMark;
import io.skep.domain.engine.admin.scale.ScaleCommand.FlushMail;
import io.skep.domain.engine.admin.scale.ScaleCommand.MailFlushed;
import io.skep.domain.engine.admin.scale.ScaleCommand.ReplaceLayout;
import io.skep.domain.engine.admin.scale.ScaleCommand.RetirePartition;
import io.skep.domain.engine.admin.scale.ScaleCommand.SetPartitionCount;
import io.skep.domain.engine.admin.scale.ScaleCommand.ShareDefinitions;
import io.skep.domain.engine.admin.scale.ScaleEvent.LayoutReplaced;
import io.skep.domain.engine.admin.scale.ScaleEvent.PartitionCountSet;
import io.skep.domain.engine.admin.scale.ScaleEvent.PartitionRetired;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.operation.batch.BatchCommand;
import io.skep.domain.engine.operation.transfer.receipt.MovedReceipts;
import io.skep.domain.engine.process.businessid.UniquenessSwitch;
import io.skep.domain.engine.process.deployment.DeploymentCommand.NoteDelivery;
import io.skep.domain.engine.process.deployment.Distributions;
import io.skep.domain.engine.process.job.quota.Quotas;
import io.skep.domain.engine.process.queue.Lags;
import io.skep.domain.engine.process.slot.SlotTable;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Handles a partition's commands when the cluster grows or shrinks.
public final class Scaling {
  private static final String MAIL = "its last messages to and from other partitions";

  private static final String SLOTS = "slots to move";

  private Scaling() {}

  public static void process(ScaleCommand command, Turn turn) {
    switch (command) {
      case ReplaceLayout(ClusterLayout layout) -> replace(layout, turn);
      case SetPartitionCount(int count) -> setCount(count, turn);
      case ShareDefinitions(int partitionId, long afterKey) ->
          turn.answer(new Answer.Done(Distributions.share(partitionId, afterKey, turn)));
      case RetirePartition _ -> retire(turn);
      case FlushMail(int partitionId) -> Mail.send(partitionId, new MailFlushed(), turn);
      case MailFlushed _ ->
          turn.append(new PartitionRetired(-1, turn.state().scale().get().unflushed() - 1));
    }
  }

  private static void replace(ClusterLayout next, Turn turn) {
    ClusterLayout last = turn.state().scale().get().layout();
    // A layout that was restored from a backup belongs to the cluster that took the backup.
    boolean isFirst = last == null || last.founding().backupId() < next.founding().backupId();
    long version = isFirst ? ClusterLayout.FIRST_VERSION : requireNonNull(last).version();
    long recoveryId = Recovery.idOf(next);
    // The layout of a forced recovery has not gone through this log.
    boolean isAfterRecovery = recoveryId != 0 && recoveryId != Recovery.idOf(last);
    if (isAfterRecovery
        ? recoveryId == RecoveryMark.of(turn.state()).id()
        : next.version() == version + 1) turn.append(new LayoutReplaced(-1, next));
    else
      turn.reject(
          Reason.INVALID_STATE,
          "Expected the cluster's layout to have version %d, but it has %d: it was changed concurrently"
              .formatted(next.version() - 1, version));
  }

  private static void setCount(int count, Turn turn) {
    int before = turn.partitionCount();
    if (count == before) return;
    if (turn.state().partitionId() == Routing.DEPLOYMENT_PARTITION && refusesCount(count, turn))
      return;
    setOwnCount(count, turn);
    if (turn.state().partitionId() != Routing.DEPLOYMENT_PARTITION) return;
    for (int other = 2; other <= count; other++)
      Mail.send(other, new SetPartitionCount(count), turn);
    if (count > before) ClusterSettings.share(count, turn);
    else turn.then(new NoteDelivery(before, Long.MAX_VALUE));
  }

  /// Sets the number of partitions on this one only.
  public static void setOwnCount(int count, Turn turn) {
    int before = turn.partitionCount();
    if (count == before) return;
    turn.append(new PartitionCountSet(-1, count));
    UniquenessSwitch.shrink(count, turn);
    if (count < before) Quotas.shrink(count, turn);
    else Lags.announceIfAny(turn);
  }

  private static boolean refusesCount(int count, Turn turn) {
    SlotTable slots = SlotTable.of(turn.state());
    if (slots.move() == null && slots.partitionCount() <= count) return false;
    turn.reject(Reason.INVALID_STATE, SLOTS);
    return true;
  }

  /// Retires the partition in stages. A message may be in transit to an instance that has ended
  /// here, and reaches the next subscriber only after this partition has refused it.
  private static void retire(Turn turn) {
    State state = turn.state();
    String work = workLeft(state);
    SlotTable slots = SlotTable.of(state);
    if (slots.move() != null || slots.partitionCount() >= state.partitionId()) {
      turn.reject(Reason.INVALID_STATE, SLOTS);
    } else if (work != null) {
      turn.reject(Reason.INVALID_STATE, work);
    } else if (!slots.isInitial() && state.receipts().count() > 0) {
      MovedReceipts.handOverSome(turn);
      turn.answer(new Rejection(Reason.INVALID_STATE, "the receipts of its imports to move"));
    } else if (!state.scale().get().isRetired()) {
      int self = state.partitionId();
      turn.append(new PartitionRetired(-1, self - 1));
      for (int other = 1; other < self; other++) Mail.send(other, new FlushMail(self), turn);
      turn.answer(new Rejection(Reason.INVALID_STATE, MAIL));
    } else if (state.scale().get().unflushed() > 0 || state.mailboxes().hasUnacknowledged()) {
      turn.reject(Reason.INVALID_STATE, MAIL);
    }
  }

  /// Describes the work that must end before a partition can retire; `null` if there is none.
  public static @Nullable String workLeft(State state) {
    long instances =
        LongStream.of(state.elements().instantiated()).map(state.elements()::countInstances).sum();
    if (instances > 0) return "process instances to end: " + instances;
    return state.backlog().isEmpty() && state.batches().all().isEmpty()
        ? null
        : "batch operations to end";
  }

  /// On a retired partition, rejects batch operations and commands that any partition can process.
  ///
  /// @return whether the command was rejected
  public static boolean refuses(Command command, Turn turn) {
    if (!turn.isRetired()) return false;
    // The history is moving to another partition, which would miss a deletion.
    boolean isBatch =
        command instanceof BatchCommand.CreateBatch && !turn.replays(Replayed.HISTORY_BESIDE_LOG);
    if (!isBatch && !command.kind().isForAnyPartition(command)) return false;
    turn.reject(
        Reason.INVALID_STATE,
        "Expected partition %d to accept new work, but it is being deleted: try again"
            .formatted(turn.state().partitionId()));
    return true;
  }
}
