package io.skep.port.out;

import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.SurvivingLog;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Reads and writes the data of a forced recovery on this broker's disk. [Layouts#keep] completes
/// the recovery on this broker. Methods block on the disk, and fail with a [LogException].
public interface RecoveryStore {
  /// The stored recovery order, for which the replicas must stay closed; `null` if there is none.
  @Nullable RecoveryOrder order();

  /// Stores an order, before the replicas are closed.
  void keep(RecoveryOrder order);

  /// Describes the end of each of this broker's logs, except for empty logs.
  ///
  /// @param areClosed whether no replica is open. The ends are then on disk, and do not change
  /// @param timeOf gives the time of an entry, in epoch milliseconds
  List<SurvivingLog> logs(boolean areClosed, ToLongFunction<byte[]> timeOf);

  /// Whether this broker has been up long enough to have discovered all reachable brokers.
  boolean hasListened();
}
