package io.skep.domain.engine.operation.transfer.receipt;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.transfer.ImportId;
import io.skep.domain.engine.operation.transfer.receipt.Receipt.Forward;
import io.skep.domain.engine.operation.transfer.receipt.Receipt.Installed;
import io.skep.domain.engine.process.businessid.UniqueId;
import java.util.List;

/// The receipts for the restart of one ended instance. They share the [ReceiptTable] with those of
/// imports, under the empty source, which no import can have. They are never renewed: the first
/// review deletes them, and releases a business ID that is still reserved.
public final class RestartReceipts {
  /// The engine does not know how long the history keeps the ended instance. After this time, the
  /// gateway still finds the new instance by its tag.
  private static final long KEPT_MS = 366L * 24 * 3_600_000;

  /// The gateway uses a reservation immediately, unless its call has ended.
  private static final long RESERVED_MS = 60_000;

  private static final int RESTART_HOP = 0;
  private static final int RESERVATION_HOP = 1;

  private final ImportId id;
  private final Turn turn;

  public RestartReceipts(String tenantId, long endedInstanceKey, Turn turn) {
    id = new ImportId(tenantId, "", Long.toString(endedInstanceKey));
    this.turn = turn;
  }

  /// The key of the instance that the latest restart created, 0 if there is no receipt.
  public long restartedAs() {
    long key = keyOf(RESTART_HOP);
    if (key == 0) return 0;
    Receipt receipt = requireNonNull(turn.state().receipts().get(key));
    return requireNonNull(receipt.installed()).processInstanceKey();
  }

  /// Records the key of the new instance.
  ///
  /// @param slot of the instance's correlation key, or 0
  public void keep(long processInstanceKey, int slot) {
    var installed = new Installed(processInstanceKey, 0, List.of(), List.of(), true);
    Receipts.put(
        new Receipt(id, RESTART_HOP, turn.after(KEPT_MS), installed, null, slot, null), turn);
  }

  /// Whether a business ID is reserved for the restart.
  public boolean hasReservation() {
    return keyOf(RESERVATION_HOP) != 0;
  }

  /// Records that the home of a business ID holds it for the restart.
  public void reserve(UniqueId businessId) {
    var forward = new Forward(turn.state().partitionId(), businessId);
    Receipts.put(new Receipt(id, RESERVATION_HOP, turn.after(RESERVED_MS), null, forward), turn);
  }

  /// Hands the reserved business ID over to the new instance, and returns whether there was one.
  public boolean takeReservation() {
    long key = keyOf(RESERVATION_HOP);
    if (key != 0) turn.append(new ReceiptChanged(key, null));
    return key != 0;
  }

  /// Releases the reserved business ID, if there is one.
  public void cancelReservation() {
    long key = keyOf(RESERVATION_HOP);
    if (key != 0) Receipts.review(key, turn);
  }

  private long keyOf(int hop) {
    return turn.state().receipts().keyOf(id, hop);
  }
}
