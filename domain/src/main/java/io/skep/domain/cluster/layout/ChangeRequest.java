package io.skep.domain.cluster.layout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// An operator's request to change the size of a cluster. `null` or empty values change nothing.
///
/// @param brokers the node IDs of all brokers after the change
/// @param added node IDs
/// @param removed node IDs
/// @param names of the brokers that the operator has given by name. The lists have their
///   [BrokerId#nodeId], which is not that of an adopted broker: see [#resolved]
public record ChangeRequest(
    List<Integer> brokers,
    List<Integer> added,
    List<Integer> removed,
    @Nullable Integer partitionCount,
    @Nullable Integer replicationFactor,
    List<BrokerId> names)
    implements LayoutRequest {

  /// A request that gives all brokers by their node ids.
  public ChangeRequest(
      List<Integer> brokers,
      List<Integer> added,
      List<Integer> removed,
      @Nullable Integer partitionCount,
      @Nullable Integer replicationFactor) {
    this(brokers, added, removed, partitionCount, replicationFactor, List.of());
  }

  /// The same request with the node ids that the names have in a cluster with these zones.
  ///
  /// @throws IllegalArgumentException if a name is of an unknown zone
  public ChangeRequest resolved(Zones zones) {
    if (names.isEmpty()) return this;
    List<Integer> leaving = removed.stream().map(id -> resolve(id, zones)).toList();
    // A new broker may take over the name of an adopted one that it replaces.
    List<Integer> joining =
        added.stream()
            .map(id -> leaving.contains(resolve(id, zones)) ? id : resolve(id, zones))
            .toList();
    return new ChangeRequest(
        brokers == null ? brokers : brokers.stream().map(id -> resolve(id, zones)).toList(),
        joining,
        leaving,
        partitionCount,
        replicationFactor);
  }

  private int resolve(int nodeId, Zones zones) {
    for (BrokerId name : names) if (name.nodeId() == nodeId) return zones.nodeId(name);
    return nodeId;
  }
}
