package io.skep.domain.cluster.layout;

import java.util.List;

/// An operator's request to change the zones of a cluster.
public sealed interface ZoneRequest extends LayoutRequest {

  /// What is asked of one zone.
  ///
  /// @param replicas of each partition, 0 or more
  /// @param priority 0 or more
  /// @param nodeIds of its brokers; empty if the request does not choose them
  record Settings(String name, int replicas, int priority, List<Integer> nodeIds) {}

  /// Sets the replicas and priorities of all zones. In a cluster whose brokers have no names yet,
  /// it also puts the brokers into the zones.
  record Configure(List<Settings> zones) implements ZoneRequest {}

  /// Returns to a cluster without zones.
  record Dissolve() implements ZoneRequest {}

  /// Hands out the existing priorities again.
  ///
  /// @param names of all zones, beginning with the one that should lead
  record Prioritize(List<String> names) implements ZoneRequest {}

  /// Adds a zone with brokers that are not in the cluster yet.
  record Add(Settings zone) implements ZoneRequest {}

  /// Moves all replicas out of a zone, and removes it with its brokers.
  record Remove(String name) implements ZoneRequest {}

  /// Gives names to the brokers of a zone that are configured without it. If brokers that are
  /// configured with these names are running, they replace the others.
  record Migrate(String name) implements ZoneRequest {}
}
