package io.skep.domain.engine.operation.transfer.receipt;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.operation.transfer.ImportCommand;

/// Hands receipts over to another partition: a restart's receipt when its slot moves, and the
/// receipts of imports when their partition is removed.
public final class MovedReceipts {
  /// How many receipts one turn sends. Each may have to be read from the disk.
  private static final int AT_ONCE = 500;

  private MovedReceipts() {}

  /// Sends a receipt to another partition.
  public static void handOver(long key, int partitionId, Turn turn) {
    Receipt receipt = requireNonNull(turn.state().receipts().get(key));
    Mail.send(partitionId, new ImportCommand.TakeOverReceipt(receipt), turn);
    turn.append(new ReceiptChanged(key, null));
  }

  /// Sends some receipts of a partition without instances to where their imports begin. It stops at
  /// a reservation, which is confirmed or expires within minutes.
  public static void handOverSome(Turn turn) {
    for (int i = 0; i < AT_ONCE; i++) {
      DueIndex.Due due = turn.state().due().after(DueIndex.Kind.RECEIPT, Long.MIN_VALUE, 0);
      if (due == null) return;
      Receipt receipt = requireNonNull(turn.state().receipts().get(due.key()));
      if (Receipts.reservedBy(receipt) != null || receipt.lock() != null) return;
      handOver(due.key(), Receipts.homeOf(receipt.id(), turn), turn);
    }
  }
}
