package io.skep.domain.engine.operation.transfer.receipt;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.outbox.Mail;
import io.skep.domain.engine.operation.transfer.ImportCommand.ConfirmImport;
import io.skep.domain.engine.operation.transfer.ImportCommand.KeepForward;
import io.skep.domain.engine.operation.transfer.ImportId;
import io.skep.domain.engine.operation.transfer.receipt.Receipt.Forward;
import io.skep.domain.engine.operation.transfer.receipt.Receipt.Installed;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.businessid.UniqueIds;
import io.skep.domain.engine.process.message.MigratedMessages;
import io.skep.domain.engine.process.slot.Homes;
import io.skep.domain.engine.process.slot.SlotTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Stores, renews and expires the receipts of imports. The partition of an instance reviews its
/// receipt every 30 days, and renews the forwards that lead to it. A forward that is not confirmed
/// within ten minutes expires.
public final class Receipts {
  static final long REVIEW_MS = 30L * 24 * 3_600_000;

  /// Longer than [#REVIEW_MS], so that a renewal comes in time.
  static final long CONFIRMED_MS = REVIEW_MS + 24 * 3_600_000;

  static final long UNCONFIRMED_MS = 10 * 60_000;

  private Receipts() {}

  /// The partition on which the import of an id begins.
  public static int homeOf(ImportId id, Turn turn) {
    return Homes.initialHomeOf(id.id(), turn);
  }

  public static void forward(ImportId id, int hop, Forward forward, Turn turn) {
    put(new Receipt(id, hop, turn.after(UNCONFIRMED_MS), null, forward), turn);
  }

  /// Stores the receipt of an installed instance.
  ///
  /// @param taken a business id that its home has reserved for the instance, or `null`
  public static void keep(ImportId id, Installed installed, @Nullable UniqueId taken, Turn turn) {
    List<Integer> route = installed.route();
    put(new Receipt(id, route.size(), turn.after(REVIEW_MS), installed, null), turn);
    if (taken == null || SlotTable.of(turn.state()).isInitial()) {
      keepForwards(id, route, taken, turn);
      return;
    }
    var confirm = new ConfirmImport(id, route, taken);
    if (Homes.isHere(taken.businessId(), turn)) confirmAtHome(confirm, turn);
    else Homes.deliver(taken.businessId(), confirm, turn);
  }

  public static void confirmAtHome(ConfirmImport confirm, Turn turn) {
    UniqueIds.holdAtHome(confirm.taken(), turn);
    keepForwards(confirm.id(), confirm.route(), null, turn);
  }

  private static void keepForwards(
      ImportId id, List<Integer> route, @Nullable UniqueId taken, Turn turn) {
    UniqueId untold = taken;
    for (int hop = route.size() - 1; hop >= 0; hop--) {
      boolean isAtHome = hop == 0 || route.get(hop - 1) > turn.partitionCount();
      int partition = isAtHome ? homeOf(id, turn) : route.get(hop - 1);
      boolean isHome =
          untold != null && partition == Homes.initialHomeOf(untold.businessId(), turn);
      var keep = new KeepForward(id, hop, route.get(hop), isHome ? untold : null);
      if (isHome) untold = null;
      // A follow-up might be left for a later turn, and be overtaken by the end of the instance.
      if (partition == turn.state().partitionId()) confirm(keep, turn);
      else Mail.send(partition, keep, turn);
    }
  }

  public static void confirm(KeepForward keep, Turn turn) {
    ReceiptTable receipts = turn.state().receipts();
    long key = receipts.keyOf(keep.id(), keep.hop());
    UniqueId reserved = key == 0 ? null : reservedBy(receipts.get(key));
    if (keep.taken() != null) UniqueIds.hold(keep.taken(), turn);
    if (reserved != null) UniqueIds.release(reserved, turn);
    var forward = new Forward(keep.nextPartition(), null);
    put(new Receipt(keep.id(), keep.hop(), turn.after(CONFIRMED_MS), null, forward), turn);
  }

  public static void review(long key, Turn turn) {
    Receipt receipt = turn.state().receipts().get(key);
    if (receipt == null) return;
    Installed was = receipt.installed();
    if (was == null || was.hasEnded()) {
      UniqueId reserved = reservedBy(receipt);
      turn.append(new ReceiptChanged(key, null));
      if (reserved != null) UniqueIds.release(reserved, turn);
      LockReservation lock = receipt.lock();
      if (lock != null && lock.status() != LockReservation.Status.REFUSED)
        MigratedMessages.cancelReservation(lock.subject(), lock.processInstanceKey(), turn);
      return;
    }
    boolean hasEnded = turn.state().elements().get(was.processInstanceKey()) == null;
    keep(
        receipt.id(),
        new Installed(
            was.processInstanceKey(), was.startedAtMs(), was.keys(), was.route(), hasEnded),
        null,
        turn);
  }

  public static @Nullable UniqueId reservedBy(@Nullable Receipt receipt) {
    return receipt == null || receipt.forward() == null ? null : receipt.forward().reserved();
  }

  public static void put(Receipt receipt, Turn turn) {
    long key = turn.state().receipts().keyOf(receipt.id(), receipt.hop());
    turn.append(new ReceiptChanged(key == 0 ? turn.nextKey() : key, receipt));
  }
}
