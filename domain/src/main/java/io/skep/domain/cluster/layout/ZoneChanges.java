package io.skep.domain.cluster.layout;

import static io.skep.domain.cluster.layout.ChangePlan.refusal;

import io.skep.domain.cluster.layout.Zone.Member;
import io.skep.domain.cluster.layout.ZoneRequest.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes the zones that result from an operator's request, for [ChangePlan]. Throws an
/// [IllegalArgumentException] with the reason if a request cannot be fulfilled.
final class ZoneChanges {
  private final List<Integer> brokers;
  private final Zones zones;

  ZoneChanges(ClusterLayout from) {
    brokers = from.brokers();
    zones = Zones.of(from);
  }

  /// The zones after a request.
  ///
  /// @param running the node IDs of the brokers that are up, also of those that wait to be added
  Zones after(ZoneRequest request, Collection<Integer> running) {
    Zones wanted =
        switch (request) {
          case ZoneRequest.Configure(var all) -> configure(all);
          case ZoneRequest.Dissolve() -> dissolve();
          case ZoneRequest.Prioritize(var names) -> prioritize(names);
          case ZoneRequest.Add(var zone) -> add(zone);
          case ZoneRequest.Remove(var name) -> remove(zones.named(name));
          case ZoneRequest.Migrate(var name) -> migrate(zones.named(name), running);
        };
    if (!(request instanceof ZoneRequest.Dissolve)) wanted.check();
    return wanted;
  }

  /// The zones of a cluster that is scaled.
  ///
  /// @param nodeIds all brokers after the change
  /// @param replicationFactor 1 up to the number of brokers; `null` if it is not asked for
  Zones scaled(List<Integer> nodeIds, @Nullable Integer replicationFactor) {
    Zones wanted = zones;
    for (Zone zone : zones.all()) {
      var staying = zone.members().stream().filter(m -> nodeIds.contains(m.nodeId())).toList();
      wanted = wanted.with(zone.withMembers(staying));
    }
    for (int nodeId : nodeIds) if (!brokers.contains(nodeId)) wanted = withBroker(wanted, nodeId);
    for (Zone zone : wanted.all())
      if (zone.members().isEmpty())
        throw refusal(
            "Expected zone '%s' to keep a broker, but it would have none. Remove the zone with DELETE /actuator/cluster/zones/%1$s",
            zone.name());
    if (replicationFactor != null)
      return ReplicaCounts.of(wanted.retaining(nodeIds), replicationFactor);
    wanted.check();
    // Counts that are uneven without need are the operator's choice.
    return ReplicaCounts.isEven(zones)
        ? ReplicaCounts.of(wanted, wanted.replicationFactor())
        : wanted;
  }

  private static Zones withBroker(Zones zones, int nodeId) {
    BrokerId name = zones.nameOf(nodeId);
    if (name == null)
      throw refusal(
          "Expected a new broker of one of the zones %s, such as %s, but got broker %d. Configure it with camunda.cluster.zone, and add it by a name that no other broker has",
          zones.names(),
          new BrokerId(zones.names().getFirst(), freeIndex(zones.all().getFirst())),
          nodeId);
    return zones.with(withMember(zones.named(name.zone()), Member.of(name)));
  }

  /// The zones while a change runs: those that are wanted, with the brokers and zones that leave.
  Zones during(Zones wanted) {
    if (wanted.isEmpty()) return wanted;
    Zones all = wanted;
    Set<Integer> staying = new HashSet<>(wanted.nodeIds());
    for (Zone former : zones.all()) {
      var leaving = former.members().stream().filter(m -> !staying.contains(m.nodeId())).toList();
      if (leaving.isEmpty()) continue;
      boolean stays = wanted.names().contains(former.name());
      Zone zone = stays ? wanted.named(former.name()) : former.withMembers(List.of());
      for (Member member : leaving) {
        boolean isReplaced = zone.hasIndex(member.index());
        zone = withMember(zone, isReplaced ? new Member(member.nodeId(), Member.UNNAMED) : member);
      }
      all = all.with(zone);
    }
    return all;
  }

  private Zones configure(List<Settings> all) {
    List<String> names = all.stream().map(Settings::name).toList();
    boolean choosesBrokers = all.stream().anyMatch(zone -> !zone.nodeIds().isEmpty());
    boolean keepsBrokers = !choosesBrokers && Set.copyOf(names).equals(Set.copyOf(zones.names()));
    if (!keepsBrokers && brokers.stream().anyMatch(nodeId -> zones.nameOf(nodeId) != null))
      throw refusal(
          "Expected the zones %s without lists of brokers, but got %s%s. Add or remove a zone at /actuator/cluster/zones/ZONE",
          zones.names(), names, choosesBrokers ? " with brokers" : "");
    var wanted = new ArrayList<Zone>();
    for (Settings settings : all) {
      List<Member> members;
      if (keepsBrokers) members = zones.named(settings.name()).members();
      else if (choosesBrokers) members = unnamed(settings.nodeIds().stream());
      else members = unnamed(brokers.stream().filter(id -> id % all.size() == wanted.size()));
      wanted.add(emptyZone(settings).withMembers(members));
    }
    var result = new Zones(List.copyOf(wanted));
    if (!all.isEmpty() && !result.nodeIds().equals(brokers))
      throw refusal(
          "Expected each of the brokers %s in exactly one zone, but the zones list %s",
          brokers, result.nodeIds());
    return result;
  }

  private static List<Member> unnamed(Stream<Integer> nodeIds) {
    return nodeIds.map(nodeId -> new Member(nodeId, Member.UNNAMED)).toList();
  }

  private static Zone emptyZone(Settings settings) {
    return new Zone(settings.name(), settings.replicas(), settings.priority(), List.of());
  }

  private Zones dissolve() {
    for (int nodeId : brokers)
      if (BrokerId.isZoned(nodeId))
        throw refusal(
            "Expected the scheme ZONE_AWARE, because broker %s is configured with a zone, but got ROUND_ROBIN",
            zones.brokerId(nodeId));
    return Zones.NONE;
  }

  private Zones prioritize(List<String> names) {
    names.forEach(zones::named);
    if (!names.stream().sorted().toList().equals(zones.names().stream().sorted().toList()))
      throw refusal("Expected each of the zones %s once, but got %s", zones.names(), names);
    var rising = zones.all().stream().map(Zone::priority).sorted().iterator();
    Zones wanted = zones;
    int priority = -1;
    for (String name : names.reversed()) {
      // Equal priorities could not express the order.
      priority = Math.max(priority + 1, rising.next());
      Zone zone = zones.named(name);
      wanted = wanted.with(new Zone(name, zone.replicas(), priority, zone.members()));
    }
    return wanted;
  }

  private Zones add(Settings settings) {
    String name = settings.name();
    if (zones.isEmpty())
      throw refusal(
          "Expected a cluster with zones to add zone '%s' to, but it has none. Define them with PUT /actuator/cluster/partitioning",
          name);
    if (zones.names().contains(name))
      throw refusal(
          "Expected a new zone, but '%s' exists. Change it with PUT /actuator/cluster/partitioning, or add brokers to it with PATCH /actuator/cluster",
          name);
    Zone zone = emptyZone(settings);
    int first = new BrokerId(name, 0).nodeId();
    for (int nodeId : settings.nodeIds()) {
      if (brokers.contains(nodeId) || zone.nodeIds().contains(nodeId))
        throw refusal(
            "Expected new brokers for zone '%s', but broker %s is in the cluster or listed twice",
            name, zones.brokerId(nodeId));
      int index = BrokerId.isZoned(nodeId) ? nodeId - first : Member.UNNAMED;
      if (BrokerId.isZoned(nodeId) && (index < 0 || index > BrokerId.MAX_INDEX))
        throw refusal(
            "Expected brokers such as %s_0, but broker %s is configured with another zone",
            name, zones.brokerId(nodeId));
      zone = withMember(zone, new Member(nodeId, index));
    }
    return zones.with(withNames(zone));
  }

  private Zones remove(Zone zone) {
    if (zones.all().size() == 1)
      throw refusal("Expected another zone to remain, but '%s' is the only one", zone.name());
    return new Zones(zones.all().stream().filter(other -> !other.equals(zone)).toList());
  }

  private Zones migrate(Zone former, Collection<Integer> running) {
    Zone zone = withNames(former);
    List<BrokerId> names =
        zone.members().stream().map(member -> new BrokerId(zone.name(), member.index())).toList();
    var successors = names.stream().filter(name -> !brokers.contains(name.nodeId())).toList();
    var absent = successors.stream().filter(name -> !running.contains(name.nodeId())).toList();
    if (absent.size() == successors.size()) return zones.with(zone);
    if (!absent.isEmpty())
      throw refusal(
          "Expected all or none of the new brokers %s to be running, but %s are not. Start them to replace the brokers of zone '%s', or stop the others to keep its brokers",
          successors, absent, zone.name());
    return zones.with(zone.withMembers(names.stream().map(Member::of).toList()));
  }

  /// Gives the lowest free indexes to the members that have none.
  private static Zone withNames(Zone zone) {
    Zone named =
        zone.withMembers(zone.members().stream().filter(m -> m.index() != Member.UNNAMED).toList());
    for (Member member : zone.members())
      if (member.index() == Member.UNNAMED)
        named = withMember(named, new Member(member.nodeId(), freeIndex(named)));
    return named;
  }

  private static int freeIndex(Zone zone) {
    int index = 0;
    while (zone.hasIndex(index)) index++;
    return index;
  }

  private static Zone withMember(Zone zone, Member member) {
    return zone.withMembers(Stream.concat(zone.members().stream(), Stream.of(member)).toList());
  }
}
