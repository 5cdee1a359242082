package io.skep.domain.engine.admin.purge;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.purge.PurgeCommand.SentUpTo;
import java.util.List;

/// Events of purging a partition.
public sealed interface PurgeEvent extends Event {

  /// The partition's data was deleted. Keys, positions and message numbers keep counting, and the
  /// clock keeps its setting. Consumers of the records drop this partition's earlier records.
  ///
  /// @param key always -1
  /// @param dropped as in the command
  record PartitionPurged(long key, List<SentUpTo> dropped) implements PurgeEvent {}
}
