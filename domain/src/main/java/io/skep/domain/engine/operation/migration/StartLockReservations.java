package io.skep.domain.engine.operation.migration;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.operation.migration.StartLockCommand.AnswerStartLock;
import io.skep.domain.engine.operation.migration.StartLockCommand.ReserveStartLock;
import io.skep.domain.engine.operation.transfer.ImportCommand.ReviewReceipt;
import io.skep.domain.engine.operation.transfer.receipt.LockReservation;
import io.skep.domain.engine.operation.transfer.receipt.LockReservation.Status;
import io.skep.domain.engine.operation.transfer.receipt.MigrationReceipts;
import io.skep.domain.engine.operation.transfer.receipt.Receipt;
import io.skep.domain.engine.process.message.MigratedMessages;
import io.skep.domain.engine.process.message.StartLockTable.Subject;
import io.skep.domain.engine.process.slot.Homes;

/// Obtains the target process's start lock for an instance whose correlation key has moved to
/// another partition. The first attempt of the migration only asks that partition. The gateway or
/// the batch operation then repeats the command, so that it runs in a turn that knows the caller.
public final class StartLockReservations {
  private StartLockReservations() {}

  /// Handles a message from another partition.
  public static void process(StartLockCommand command, Turn turn) {
    switch (command) {
      case ReserveStartLock(Subject subject, long instanceKey, long receiptKey) -> {
        boolean isGranted = MigratedMessages.reserveStartLock(subject, instanceKey, turn);
        Mail.deliver(Routing.ofKey(instanceKey), new AnswerStartLock(receiptKey, isGranted), turn);
      }
      case AnswerStartLock(long receiptKey, boolean isGranted) -> {
        Receipt receipt = turn.state().receipts().get(receiptKey);
        LockReservation lock = receipt == null ? null : receipt.lock();
        // The request has expired or was canceled, and the release has followed it.
        if (lock == null) return;
        Status status = isGranted ? Status.GRANTED : Status.REFUSED;
        MigrationReceipts.put(
            new LockReservation(lock.subject(), lock.processInstanceKey(), status), turn);
      }
    }
  }

  /// Whether the migration of an instance waits for an answer, so that a repeat would be useless.
  public static boolean isAwaited(long processInstanceKey, State state) {
    LockReservation lock = MigrationReceipts.find(processInstanceKey, state);
    return lock != null && lock.status() == Status.REQUESTED;
  }

  /// Takes the lock for a migration that has passed all other checks, or asks for it. A dry run
  /// cannot ask, and assumes that it gets the lock.
  ///
  /// @return [Status#GRANTED] also if no reservation is needed. The migration must then run
  static Status obtain(long processInstanceKey, String bpmnProcessId, Turn turn) {
    if (turn.isDryRun()) return Status.GRANTED;
    Subject needed = MigratedMessages.neededLock(processInstanceKey, bpmnProcessId, turn);
    if (needed == null) return Status.GRANTED;
    LockReservation known = MigrationReceipts.find(processInstanceKey, turn.state());
    if (known != null && known.subject().equals(needed)) {
      if (known.status() == Status.GRANTED) MigrationReceipts.take(processInstanceKey, turn);
      return known.status();
    }
    if (known != null) MigrationReceipts.cancel(processInstanceKey, turn);
    int slot = Homes.slotOf(needed.correlationKey(), turn);
    int here = turn.state().partitionId();
    if (Homes.isHere(slot, here, turn)) return Status.GRANTED;
    MigrationReceipts.put(new LockReservation(needed, processInstanceKey, Status.REQUESTED), turn);
    long receiptKey = MigrationReceipts.keyOf(processInstanceKey, turn.state());
    Homes.deliver(slot, here, new ReserveStartLock(needed, processInstanceKey, receiptKey), turn);
    return Status.REQUESTED;
  }

  /// Ends the reservation of a rejected migration, if it has one. This takes a follow-up, because a
  /// rejected command has no events.
  static void giveUp(long processInstanceKey, Turn turn) {
    long receiptKey = MigrationReceipts.keyOf(processInstanceKey, turn.state());
    if (receiptKey != 0) turn.then(new ReviewReceipt(receiptKey));
  }
}
