package io.skep.adapter.raft.log;

import io.skep.port.out.PartitionLog;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/// A partition's log, as this broker's part of the cluster sees it.
public interface MemberLog extends PartitionLog {

  /// Has a follower that came back with an empty log catch up.
  default void writeNothing() {}

  /// Stops the replica, whose data is of another history, and keeps its files. May be repeated.
  ///
  /// @param detail see [io.skep.domain.cluster.admission.ReplicaHold#detail]
  default void stopAsForeign(String detail) {}

  /// A broker's process has ended. See [io.skep.adapter.raft.ratis.Succession#vanished].
  default void vanished(int nodeId, Collection<Integer> present) {}

  /// This log's part of [io.skep.port.out.PartitionLogs#closedRaft].
  default @Nullable String closedGroup() {
    return null;
  }

  /// @throws IllegalArgumentException if there is nothing in it, or more than an entry may hold
  default void checkSize(byte[] content) {
    if (content.length > 0 && content.length <= maxEntryBytes()) return;
    throw new IllegalArgumentException(
        "Expected an entry of 1 to %d bytes, but it has %d"
            .formatted(maxEntryBytes(), content.length));
  }
}
