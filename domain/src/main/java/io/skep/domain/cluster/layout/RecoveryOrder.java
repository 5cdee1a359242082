package io.skep.domain.cluster.layout;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// An operator's order to make some brokers the cluster. A broker that has stored it keeps its
/// replicas closed until it has the layout of this recovery or of a later one.
///
/// @param id epoch milliseconds, or more: it is higher than that of any order that a survivor knows
/// @param survivors node IDs, ascending. The first one coordinates the recovery
/// @param superseded see [Recovery#superseded]
public record RecoveryOrder(long id, List<Integer> survivors, List<Long> superseded) {

  /// Why a broker cannot be removed.
  public static String stillReachable(String brokerId) {
    return "Expected broker %s to be down before it is removed by force, but it is still reachable. Stop it, or remove it without force"
        .formatted(brokerId);
  }

  /// Why a broker cannot be kept.
  public static String unreachable(String brokerId) {
    return "Expected to reach all brokers that stay, but broker %s is unreachable. Start it, or remove it too"
        .formatted(brokerId);
  }

  /// An order that replaces all orders and recoveries that the survivors know.
  ///
  /// @param survivors by ascending node ID
  /// @param nowMs epoch milliseconds
  public static RecoveryOrder after(List<Survivor> survivors, long nowMs) {
    var ids = new TreeSet<Long>();
    for (Survivor each : survivors) {
      Recovery recovery = each.layout().recovery();
      RecoveryOrder order = each.order();
      if (recovery != null) {
        ids.add(recovery.id());
        ids.addAll(recovery.superseded());
      }
      if (order != null) {
        ids.add(order.id);
        ids.addAll(order.superseded);
      }
    }
    long id = ids.isEmpty() ? nowMs : Math.max(nowMs, ids.last() + 1);
    return new RecoveryOrder(
        id, survivors.stream().map(Survivor::nodeId).toList(), List.copyOf(ids));
  }

  /// The brokers that a forced request keeps, ascending.
  ///
  /// @param brokers the node IDs of the cluster's brokers
  /// @throws IllegalArgumentException if it does more than remove brokers, or removes all
  public static List<Integer> survivorsOf(
      LayoutRequest request, List<Integer> brokers, Zones zones) {
    var survivors = new TreeSet<>(brokers);
    switch (request) {
      case ChangeRequest change -> keepListed(change.resolved(zones), survivors);
      case ZoneRequest.Remove remove ->
          zones.named(remove.name()).nodeIds().forEach(survivors::remove);
      case ZoneRequest _ -> throw onlyRemoval();
    }
    if (survivors.isEmpty())
      throw new IllegalArgumentException(
          "Expected at least one broker to survive, but all would be removed. If all are lost, restore a backup");
    return List.copyOf(survivors);
  }

  /// Checks that a forced request names only members for removal. Until the next change after a
  /// recovery, it may also name others, so that the request can be repeated.
  ///
  /// @param brokers the node IDs of the cluster's brokers
  /// @throws IllegalArgumentException if it names another broker
  public static void checkRemoved(
      LayoutRequest request, List<Integer> brokers, @Nullable ClusterLayout layout) {
    if (!(request instanceof ChangeRequest change) || isLastChangeARecovery(layout)) return;
    Zones zones = Zones.of(layout);
    for (int nodeId : change.resolved(zones).removed())
      if (!brokers.contains(nodeId))
        throw new IllegalArgumentException(
            "Expected to remove one of the cluster's brokers %s, but got broker %s"
                .formatted(brokers.stream().map(zones::brokerId).toList(), zones.brokerId(nodeId)));
  }

  private static boolean isLastChangeARecovery(@Nullable ClusterLayout layout) {
    ClusterChange change = layout == null ? null : layout.change();
    // The change of a recovery has the order's ID as its start time.
    return change != null
        && Recovery.idOf(layout) != 0
        && change.startedAtMs() == Recovery.idOf(layout);
  }

  private static void keepListed(ChangeRequest request, Set<Integer> survivors) {
    List<Integer> listed = request.brokers();
    if (!request.added().isEmpty()
        || request.partitionCount() != null
        || request.replicationFactor() != null
        || (listed != null && !survivors.containsAll(listed))) throw onlyRemoval();
    if (listed != null) survivors.retainAll(listed);
    request.removed().forEach(survivors::remove);
  }

  private static IllegalArgumentException onlyRemoval() {
    return new IllegalArgumentException(
        "Expected a forced change to only remove brokers, but it has other changes. Make those afterward, without force");
  }

  /// Whether a broker with this order must keep its replicas closed while it has that layout.
  public boolean isPendingIn(@Nullable ClusterLayout layout) {
    return Recovery.idOf(layout) < id;
  }
}
