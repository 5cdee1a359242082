package io.skep.adapter.raft.membership;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.LayoutProgress;

/// A broker's report on changes of the cluster's layout.
///
/// @param layout the newest that it knows, `null` if there is none but the configured one
record LayoutReport(ClusterLayout layout, LayoutProgress progress) {
  static final LayoutReport NONE = new LayoutReport(null, LayoutProgress.NONE);

  /// Of the backup that the cluster was restored from, 0 if there is none.
  long backupId() {
    return layout == null ? 0 : layout.founding().backupId();
  }
}
