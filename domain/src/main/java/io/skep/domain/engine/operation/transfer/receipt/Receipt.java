package io.skep.domain.engine.operation.transfer.receipt;

import io.skep.domain.engine.operation.transfer.ImportId;
import io.skep.domain.engine.operation.transfer.NewKey;
import io.skep.domain.engine.process.businessid.UniqueId;
import io.skep.domain.engine.process.slot.Homes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A partition's record of an import, which prevents a second import. It holds either the installed
/// instance, or the partition that the import was forwarded to. [RestartReceipts] stores restarts
/// in the same form. A receipt of [MigrationReceipts] has neither.
///
/// @param hop this partition's position on the import's route, 0 for the home
/// @param dueAtMs when the receipt is reviewed, epoch milliseconds
/// @param slot with which the receipt of a restart moves; 0 if it stays
/// @param lock `null` unless it is the receipt of a migration
public record Receipt(
    ImportId id,
    int hop,
    long dueAtMs,
    @Nullable Installed installed,
    @Nullable Forward forward,
    int slot,
    @Nullable LockReservation lock) {

  /// A receipt that stays on its partition.
  Receipt(
      ImportId id,
      int hop,
      long dueAtMs,
      @Nullable Installed installed,
      @Nullable Forward forward) {
    this(id, hop, dueAtMs, installed, forward, Homes.NO_SLOT, null);
  }

  /// An instance that was installed here.
  ///
  /// @param startedAtMs as its source has said; 0 if it has not
  /// @param route as in [ImportCommand.ImportInstance]
  /// @param hasEnded whether the last review has found it ended
  public record Installed(
      long processInstanceKey,
      long startedAtMs,
      List<NewKey> keys,
      List<Integer> route,
      boolean hasEnded) {}

  /// The next partition on the route.
  ///
  /// @param reserved a business id that is held until the instance is installed, or `null`
  public record Forward(int partitionId, @Nullable UniqueId reserved) {}
}
