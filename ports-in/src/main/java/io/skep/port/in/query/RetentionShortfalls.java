package io.skep.port.in.query;

import java.util.List;

/// Reports where a limit makes this broker delete ended instances before their retention period is
/// over.
@FunctionalInterface
public interface RetentionShortfalls {
  /// How much too early this broker last deleted instances of a partition as its leader, in
  /// milliseconds; 0 if it has not done so within the last hour.
  long shortfallMs(int partitionId);

  /// The large running instances of one process.
  ///
  /// @param bytes their estimated size in the history
  record LargeInstances(String tenantId, String processId, long bytes) {}

  /// The processes whose large running instances take more than a tenth of the size limit, while a
  /// partition that this broker leads exceeds that limit; at most ten.
  default List<LargeInstances> largeInstances(int partitionId) {
    return List.of();
  }
}
