package io.skep.port.in.admin;

import io.skep.domain.protocol.QueryResult.LayoutRead;

/// What the cluster should look like, as far as this broker knows.
public interface ClusterPlan {

  /// Which broker should hold which replica, and who should rather lead.
  LayoutRead layout();

  /// Whether the broker has read its data directory. Until then, [#layout] returns the configured
  /// layout, also if the cluster has been changed since.
  boolean isLayoutLoaded();

  /// Gives the leads of this broker to those that should rather have them, as far as they have
  /// caught up. Brokers do so by themselves after some seconds; this does not wait. Returns before
  /// it is done.
  void rebalance();
}
