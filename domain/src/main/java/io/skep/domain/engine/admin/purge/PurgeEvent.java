package io.skep.domain.engine.admin.purge;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.purge.PurgeCommand.SentUpTo;
import java.util.List;

/// Events of purging a partition.
public sealed interface PurgeEvent extends Event {

  /// The partition holds nothing any more. Keys, positions and the numbers of messages go on, and
  /// the clock stays as it is set. Whoever keeps account of records forgets those of this partition
  /// that came before.
  ///
  /// @param key always -1
  /// @param dropped as in the command
  record PartitionPurged(long key, List<SentUpTo> dropped) implements PurgeEvent {}
}
