package io.skep.domain.engine.operation.transfer.receipt;

import static java.util.Objects.requireNonNull;

import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.operation.transfer.ImportId;
import io.skep.domain.engine.operation.transfer.receipt.LockReservation.Status;
import io.skep.domain.engine.process.slot.Homes;
import org.jspecify.annotations.Nullable;

/// Stores at most one [LockReservation] for each instance in the [ReceiptTable]. The first review
/// deletes it, and releases the lock.
public final class MigrationReceipts {
  private static final long REQUESTED_MS = 60_000;

  /// The migration is repeated within a second, unless its call has ended.
  private static final long ANSWERED_MS = 10_000;

  /// After those of [RestartReceipts], which also have the empty source.
  private static final int HOP = 2;

  private MigrationReceipts() {}

  /// The key of an instance's receipt, 0 if it has none.
  public static long keyOf(long processInstanceKey, State state) {
    return state.receipts().keyOf(idOf(processInstanceKey), HOP);
  }

  /// The reservation of an instance, `null` if it has none.
  public static @Nullable LockReservation find(long processInstanceKey, State state) {
    long key = keyOf(processInstanceKey, state);
    return key == 0 ? null : requireNonNull(state.receipts().get(key)).lock();
  }

  /// Stores a reservation, or its new status.
  public static void put(LockReservation lock, Turn turn) {
    long dueAtMs = turn.after(lock.status() == Status.REQUESTED ? REQUESTED_MS : ANSWERED_MS);
    ImportId id = idOf(lock.processInstanceKey());
    Receipts.put(new Receipt(id, HOP, dueAtMs, null, null, Homes.NO_SLOT, lock), turn);
  }

  /// Deletes the reservation of an instance, which keeps the lock.
  public static void take(long processInstanceKey, Turn turn) {
    turn.append(new ReceiptChanged(keyOf(processInstanceKey, turn.state()), null));
  }

  /// Deletes the reservation of an instance, and releases the lock.
  public static void cancel(long processInstanceKey, Turn turn) {
    Receipts.review(keyOf(processInstanceKey, turn.state()), turn);
  }

  private static ImportId idOf(long processInstanceKey) {
    return new ImportId("", "", Long.toString(processInstanceKey));
  }
}
