package io.skep.domain.cluster.layout;

import static io.skep.domain.cluster.layout.ChangePlan.refusal;

import io.skep.domain.cluster.layout.Zone.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The zones of a cluster. If there are any, each broker is in exactly one.
///
/// @param all in the order in which they were listed or added
public record Zones(List<Zone> all) {
  public static final Zones NONE = new Zones(List.of());
  public static final int MAX_ZONES = 32;

  /// Returns the zones of a layout; none if there is no layout.
  public static Zones of(@Nullable ClusterLayout layout) {
    return layout == null ? NONE : new Zones(layout.zones());
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  public List<String> names() {
    return all.stream().map(Zone::name).toList();
  }

  /// Returns the node IDs of all brokers, ascending.
  public List<Integer> nodeIds() {
    return all.stream().flatMap(zone -> zone.nodeIds().stream()).sorted().toList();
  }

  /// How many replicas of each partition they should hold together.
  public int replicationFactor() {
    return all.stream().mapToInt(Zone::replicas).sum();
  }

  /// The zone with this name.
  ///
  /// @throws IllegalArgumentException if there is none; the message names those that exist
  public Zone named(String name) {
    for (Zone zone : all) if (zone.name().equals(name)) return zone;
    throw isEmpty()
        ? refusal(
            "Expected a zone '%s', but the cluster has no zones. Define them with PUT /actuator/cluster/partitioning",
            name)
        : refusal("Expected one of the zones %s, but got '%s'", names(), name);
  }

  /// The zone of a broker, `null` if it is in none.
  public @Nullable Zone zoneOf(int nodeId) {
    for (Zone zone : all)
      for (Member member : zone.members()) if (member.nodeId() == nodeId) return zone;
    return null;
  }

  /// The name of a broker, `null` if it has none. Also knows the brokers that are configured with
  /// one of these zones and wait to be added.
  public @Nullable BrokerId nameOf(int nodeId) {
    for (Zone zone : all) {
      for (Member member : zone.members())
        if (member.nodeId() == nodeId && member.index() != Member.UNNAMED)
          return new BrokerId(zone.name(), member.index());
      var configured = new BrokerId(zone.name(), nodeId % (BrokerId.MAX_INDEX + 1));
      if (configured.nodeId() == nodeId && !zone.hasIndex(configured.index())) return configured;
    }
    return null;
  }

  /// What clients call a broker: its name such as `east_0`, or else its node ID.
  public String brokerId(int nodeId) {
    BrokerId name = nameOf(nodeId);
    return name == null ? String.valueOf(nodeId) : name.toString();
  }

  /// The node ID of the member with a name, or else of a broker that is configured with the name.
  ///
  /// @throws IllegalArgumentException if there is no such zone
  public int nodeId(BrokerId id) {
    for (Member member : named(id.zone()).members())
      if (member.index() == id.index()) return member.nodeId();
    return id.nodeId();
  }

  /// With only these brokers. A zone without any is dropped, and none keeps more replicas than it
  /// has brokers.
  public Zones retaining(Collection<Integer> nodeIds) {
    var rest = new ArrayList<Zone>();
    for (Zone zone : all) {
      var members = zone.members().stream().filter(m -> nodeIds.contains(m.nodeId())).toList();
      if (members.isEmpty()) continue;
      rest.add(zone.withMembers(members).withReplicas(Math.min(zone.replicas(), members.size())));
    }
    return new Zones(List.copyOf(rest));
  }

  /// With a zone in the place of the one with its name, or else at the end.
  Zones with(Zone changed) {
    var zones = new ArrayList<>(all);
    int index = names().indexOf(changed.name());
    if (index < 0) zones.add(changed);
    else zones.set(index, changed);
    return new Zones(List.copyOf(zones));
  }

  /// Whether partitions have no majority without a zone.
  public boolean dependOn(Zone zone) {
    return 2 * zone.replicas() >= replicationFactor();
  }

  /// Returns a human-readable warning for each zone whose failure stops the cluster. Empty with a
  /// single zone.
  public List<String> warnings() {
    return all.stream()
        .filter(zone -> all.size() > 1 && dependOn(zone))
        .map(
            zone ->
                String.format(
                    Locale.ROOT,
                    "Zone '%s' holds %d of the %d replicas of each partition. If it fails, no partition has a majority",
                    zone.name(),
                    zone.replicas(),
                    replicationFactor()))
        .toList();
  }

  /// Checks that a cluster can have these zones.
  ///
  /// @throws IllegalArgumentException if it cannot; the message says why
  public void check() {
    if (all.isEmpty() || all.size() > MAX_ZONES)
      throw refusal("Expected 1 to %d zones, but there would be %d", MAX_ZONES, all.size());
    var ranges = new HashMap<Integer, String>();
    for (Zone zone : all) {
      String name = zone.name();
      checkName(name);
      String other = ranges.put(new BrokerId(name, 0).nodeId(), name);
      if (name.equals(other))
        throw refusal("Expected each zone once, but '%s' is listed twice", name);
      if (other != null)
        throw refusal(
            "Expected zones with different node IDs, but the names '%s' and '%s' lead to the same ones. Choose another name for one of them",
            other, name);
      if (zone.members().isEmpty() || zone.replicas() > zone.members().size())
        throw refusal(
            "Expected zone '%s' to have a broker for each of its %d replicas, and at least one, but it would have %d",
            name, zone.replicas(), zone.members().size());
    }
    if (replicationFactor() < 1)
      throw refusal("Expected a zone with replicas, but none of %s would have any", names());
  }

  /// Checks the name of a zone.
  ///
  /// @throws IllegalArgumentException if no zone can have it
  public static void checkName(String name) {
    if (!name.matches(Zone.NAME))
      throw refusal(
          "Expected a zone name of up to 63 letters, digits, '.', '_' and '-' that begins with a letter or digit, but got '%s'",
          name);
  }
}
