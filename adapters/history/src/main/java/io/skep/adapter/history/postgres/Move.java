package io.skep.adapter.history.postgres;

import io.skep.adapter.history.store.ArchiveBatch;
import io.skep.adapter.history.store.ArchiveLedger;
import io.skep.adapter.history.store.ArchiveMark;
import io.skep.adapter.history.store.Removal;
import java.util.List;

/// The changes of one transaction in the archive.
///
/// @param leaving rows that leave the files afterwards. What the archive lacks of them is written
/// @param ahead rows that are copied now, and stay in the files for a while
/// @param writers from the [ArchiveLedger]
public record Move(
    ArchiveBatch leaving,
    ArchiveBatch ahead,
    List<Removal> removals,
    List<ArchiveLedger.Writer> writers) {

  public boolean isEmpty() {
    return leaving.isEmpty() && ahead.isEmpty() && removals.isEmpty();
  }

  /// What has become of a move. Numbers are [ArchiveMark]s.
  public sealed interface Outcome {}

  /// The move is committed.
  ///
  /// @param mark of its transaction; 0 if it was empty
  /// @param lateMark of the last transaction that wrote rows of a `leaving`; 0 if there is none
  public record Done(long mark, long lateMark) implements Outcome {}

  /// Nothing was written, because the archive differs from what was committed there. Earlier copies
  /// may be lost.
  ///
  /// @param kept the new [ArchiveLedger.Writer#kept] of each writer for which it has changed
  public record Diverged(List<Long> kept) implements Outcome {}
}
