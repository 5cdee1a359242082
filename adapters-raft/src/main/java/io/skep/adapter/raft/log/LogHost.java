package io.skep.adapter.raft.log;

import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.port.in.DiskRoom;
import java.util.Set;

/// The resources that the logs of all partitions of a broker share.
public interface LogHost {
  BrokerMarker marker();

  Housekeeping housekeeping();

  DiskRoom room();

  /// Whether the cluster has no other broker. Cheap.
  boolean isOnlyBroker();

  /// The logs that are open. Each adds and removes itself.
  Set<MemberLog> logs();
}
