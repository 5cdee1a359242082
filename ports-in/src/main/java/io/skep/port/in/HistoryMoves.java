package io.skep.port.in;

import java.util.List;

/// Tells whether process instances that are no longer kept in a broker's own history get to where
/// they are kept after that.
public interface HistoryMoves {

  /// One for each partition that has had some to move, none if they are just deleted.
  List<MoveReport> all();

  /// @param waitingMs for how long nothing could be moved though there was something, 0 if all is
  ///   well
  /// @param problem what is in the way, empty if nothing is
  record MoveReport(int partitionId, long waitingMs, String problem) {}
}
