package io.skep.domain.engine.admin.history;

import java.util.List;

/// The history data that all replicas drop at one log position.
///
/// @param instances ended process instances, by end time
/// @param decisions standalone decision instances, by evaluation time; and messages that are no
///   longer buffered, by end time. They share a cut because earlier versions could not read another
/// @param batches ended batch operations, by end time
/// @param isMoved whether the data is archived elsewhere. If so, a called instance expires by its
///   own end time, together with the items of batch operations that began by `atMs`. Otherwise it
///   expires with its root instance, and items expire with their batch operation
/// @param atMs the time up to which the leader's history was complete when the leader chose the
///   cuts, epoch milliseconds; [Long#MAX_VALUE] if the partition is being removed
/// @param erased deletions that have also been applied in PostgreSQL, and other entries for the
///   history's record of what PostgreSQL contains
/// @param audit audit log entries, by time: one cut for each volume, indexed by its number, or
///   empty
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

  /// Drops nothing, and has only entries of `erased`.
  public static Expiry ofEntries(List<Erased> entries) {
    return new Expiry(Cut.NONE, Cut.NONE, Cut.NONE, true, 0, entries);
  }

  /// Selects the oldest rows of a table. More rows may get the last millisecond while the command
  /// passes through the log, so the rows of that millisecond are listed individually.
  ///
  /// @param beforeMs selects all rows with an earlier time, epoch milliseconds
  /// @param ids also selects the rows with these numbers
  public record Cut(long beforeMs, List<Long> ids) {
    /// No row.
    public static final Cut NONE = new Cut(0, List.of());

    public boolean isEmpty() {
      return beforeMs == 0 && ids.isEmpty();
    }
  }

  /// A deletion or another entry, as the history has recorded it.
  public record Erased(int kind, long what) {}

  /// Whether the data leaves because its partition is being removed, and not for its age or size.
  public boolean isHandOver() {
    return atMs == Long.MAX_VALUE;
  }

  public boolean isEmpty() {
    return instances.isEmpty()
        && decisions.isEmpty()
        && batches.isEmpty()
        && erased.isEmpty()
        && audit.isEmpty();
  }
}
