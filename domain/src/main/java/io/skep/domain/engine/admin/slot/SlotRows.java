package io.skep.domain.engine.admin.slot;

import io.skep.domain.cluster.Slots;
import io.skep.domain.engine.State;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.kernel.due.DueIndex;
import io.skep.domain.engine.operation.transfer.receipt.MovedReceipts;
import io.skep.domain.engine.operation.transfer.receipt.Receipt;
import io.skep.domain.engine.process.businessid.Claim;
import io.skep.domain.engine.process.businessid.MovedClaims;
import io.skep.domain.engine.process.message.MovedMessages;
import io.skep.domain.engine.process.slot.Homes;
import java.util.List;
import java.util.stream.LongStream;

/// Finds and hands over the rows that belong to a slot: buffered messages, subscriptions, start
/// locks, claims of business IDs, and receipts of restarts. A row is identified by the key of its
/// aggregate.
final class SlotRows {
  private SlotRows() {}

  /// The keys of all such rows, in no order. Reads nothing from the disk.
  static long[] keys(State state) {
    LongStream.Builder keys = LongStream.builder();
    for (DueIndex.Kind kind : List.of(DueIndex.Kind.MESSAGE, DueIndex.Kind.RECEIPT))
      for (DueIndex.Due due = state.due().after(kind, Long.MIN_VALUE, 0);
          due != null;
          due = state.due().after(kind, due.atMs(), due.key())) keys.accept(due.key());
    state.messageSubscriptions().forEachKey(keys);
    state.startLocks().forEachKey(keys);
    state.claims().forEachKey(keys);
    return keys.build().toArray();
  }

  /// The slot of a row; [Homes#NO_SLOT] if the key is not that of such a row.
  static int slotOf(long key, State state, Slots slots) {
    String routingKey = MovedMessages.correlationKeyOf(key, state);
    if (routingKey != null) return slots.of(routingKey);
    Claim claim = state.claims().find(key);
    if (claim != null) return slots.of(claim.id().businessId());
    Receipt receipt = state.receipts().get(key);
    return receipt == null ? Homes.NO_SLOT : receipt.slot();
  }

  /// Sends a row that has a slot to another partition.
  static void handOver(long key, int partitionId, Turn turn) {
    State state = turn.state();
    if (state.claims().find(key) != null) MovedClaims.handOver(key, partitionId, turn);
    else if (state.receipts().get(key) != null) MovedReceipts.handOver(key, partitionId, turn);
    else MovedMessages.handOver(key, partitionId, turn);
  }
}
