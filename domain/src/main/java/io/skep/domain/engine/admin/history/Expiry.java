package io.skep.domain.engine.admin.history;

import java.util.List;

/// The data that the histories of all replicas drop at one position of the log.
///
/// @param instances process instances that have ended, by their end
/// @param decisions those that no process has asked for, by the time of their evaluation; and
///   messages that are no longer kept, by their end. Former versions could not read a further cut
/// @param batches batch operations that have ended, by their end
/// @param isMoved whether all this is kept elsewhere. Then a called instance goes by its own end,
///   and takes along the items of batch operations that began by `atMs`. Else it goes with its
///   root, and items go with their batch operation
/// @param atMs up to when the leader had the history as it looked, epoch milliseconds
/// @param erased deletions that are done in PostgreSQL, too
/// @param audit entries of the audit log, by their time: a cut for each volume, by its number, or
///   none at all
public record Expiry(
    Cut instances,
    Cut decisions,
    Cut batches,
    boolean isMoved,
    long atMs,
    List<Erased> erased,
    List<Cut> audit) {

  /// Drops no entry of the audit log.
  public Expiry(
      Cut instances, Cut decisions, Cut batches, boolean isMoved, long atMs, List<Erased> erased) {
    this(instances, decisions, batches, isMoved, atMs, erased, List.of());
  }

  /// Drops nothing.
  public static final Expiry NONE = new Expiry(Cut.NONE, Cut.NONE, Cut.NONE, false, 0, List.of());

  /// The oldest rows of a table. More rows may get the last millisecond while this is on its way
  /// through the log, so those of that one are named.
  ///
  /// @param beforeMs all rows with an earlier time, epoch milliseconds
  /// @param ids and the rows with these numbers
  public record Cut(long beforeMs, List<Long> ids) {
    /// No row.
    public static final Cut NONE = new Cut(0, List.of());

    public boolean isEmpty() {
      return beforeMs == 0 && ids.isEmpty();
    }
  }

  /// A deletion, as the history has noted it.
  public record Erased(int kind, long what) {}

  public boolean isEmpty() {
    return instances.isEmpty()
        && decisions.isEmpty()
        && batches.isEmpty()
        && erased.isEmpty()
        && audit.isEmpty();
  }
}
