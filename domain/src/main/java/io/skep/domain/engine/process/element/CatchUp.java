package io.skep.domain.engine.process.element;

import org.jspecify.annotations.NullMarked;

/// The state of a process instance that is putting buffered messages and due timers in time order.
/// See [io.skep.domain.engine.process.message.CatchUps].
///
/// @param key distinguishes the reports for this catch-up from those for an earlier one
/// @param heldAfterKey jobs and user tasks with a higher key wait until the catch-up ends
/// @param startedAtMs epoch milliseconds
/// @param pendingReports the number of queries that have not been answered
@NullMarked
public record CatchUp(long key, long heldAfterKey, long startedAtMs, int pendingReports) {

  /// The same catch-up with more pending reports, or with fewer if `change` is negative.
  public CatchUp plusPending(int change) {
    return new CatchUp(key, heldAfterKey, startedAtMs, pendingReports + change);
  }
}
