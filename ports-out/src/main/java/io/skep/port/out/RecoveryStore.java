package io.skep.port.out;

import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.SurvivingLog;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// What a forced recovery reads and writes on this broker's disk. [Layouts#keep] completes the
/// recovery here. Methods wait for the disk, and fail with a [LogException].
public interface RecoveryStore {
  /// The order for which the replicas must stay closed, `null` if there is none.
  @Nullable RecoveryOrder order();

  /// Stores an order, before the replicas are closed.
  void keep(RecoveryOrder order);

  /// The ends of this broker's logs, except the empty ones.
  ///
  /// @param areClosed whether no replica is open. The ends are then on disk, and stay as they are
  /// @param timeOf gives the time of an entry, in epoch milliseconds
  List<SurvivingLog> logs(boolean areClosed, ToLongFunction<byte[]> timeOf);

  /// Whether this broker has been up long enough to have heard all brokers that it can reach.
  boolean hasListened();
}
