package io.skep.domain.cluster.layout;

import static io.skep.domain.cluster.layout.ZonePlacementTest.begin;
import static io.skep.domain.cluster.layout.ZonePlacementTest.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ZoneRequest.Settings;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ZoneChangesTest {
  private static final ClusterLayout PLAIN =
      ClusterLayout.first(4, PartitionDistribution.roundRobin(4, 4, 4));
  private static final ClusterLayout ZONED =
      cluster(
          3,
          Zone.configured("a", 2, 2, 30),
          Zone.configured("b", 2, 2, 20),
          Zone.configured("c", 1, 1, 10));
  private static final ClusterLayout ASSIGNED =
      after(PLAIN, configure(zone("a", 2, 2), zone("b", 2, 1)));
  private static final ClusterLayout ADOPTED =
      after(after(ASSIGNED, new ZoneRequest.Migrate("b")), new ZoneRequest.Migrate("a"));

  private static ClusterLayout after(ClusterLayout from, LayoutRequest request, Integer... up) {
    return begin(from, request, up).expected();
  }

  private static Settings zone(String name, int replicas, int priority, Integer... nodeIds) {
    return new Settings(name, replicas, priority, List.of(nodeIds));
  }

  private static ZoneRequest configure(Settings... zones) {
    return new ZoneRequest.Configure(List.of(zones));
  }

  private static int id(String name) {
    return BrokerId.parse(name).nodeId();
  }

  private static ChangeRequest scale(List<String> added, List<String> removed) {
    return new ChangeRequest(
        null,
        added.stream().map(ZoneChangesTest::id).toList(),
        removed.stream().map(ZoneChangesTest::id).toList(),
        null,
        null,
        Stream.concat(added.stream(), removed.stream()).map(BrokerId::parse).toList());
  }

  private static List<String> names(ClusterLayout layout) {
    return layout.brokers().stream().map(Zones.of(layout)::brokerId).toList();
  }

  private static List<Integer> replicas(ClusterLayout layout) {
    return layout.zones().stream().map(Zone::replicas).toList();
  }

  private static void assertRefused(
      String reason, ClusterLayout from, LayoutRequest request, Integer... up) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> begin(from, request, up)).getMessage();
    assertTrue(message.contains(reason), message);
  }

  @Test
  void shouldKeepTheNodeIdsThatDataDirectoriesHave() {
    assertEquals(107_000, id("a_0"));
    assertEquals(4_196_002, id("east_2"));
    assertEquals(new BrokerId("eu_west-1.a", 12), BrokerId.parse("eu_west-1.a_12"));
    for (String text : List.of("east", "east_", "_0", "east_01", "east_1000", "ea st_0"))
      assertNull(BrokerId.parse(text), text);
  }

  @Test
  void shouldWriteALayoutWithoutZonesAsEarlierReleasesDo() {
    var single = ClusterLayout.first(1, PartitionDistribution.roundRobin(1, 1, 1));

    assertEquals("0502030202020002030202030002", HexFormat.of().formatHex(single.toBytes()));
  }

  @Test
  void shouldAdoptZonesWithoutChangingNodeIds() {
    assertEquals(List.of("0", "1", "2", "3"), names(ASSIGNED));
    assertEquals(List.of(1, 3), Zones.of(ASSIGNED).named("b").nodeIds());
    assertEquals(List.of("a_0", "b_0", "a_1", "b_1"), names(ADOPTED));
    assertEquals(PLAIN.brokers(), ADOPTED.brokers());
    assertEquals(ASSIGNED.partitions(), ADOPTED.partitions());
    assertEquals(List.of(), after(ADOPTED, new ZoneRequest.Dissolve()).zones());
  }

  @Test
  void shouldPutBrokersIntoTheZonesThatListThem() {
    ClusterLayout layout = after(PLAIN, configure(zone("a", 1, 1, 1, 0), zone("b", 1, 1, 2, 3)));

    assertEquals(List.of(0, 1), Zones.of(layout).named("a").nodeIds());
    assertRefused(
        "exactly one zone", PLAIN, configure(zone("a", 1, 1, 0, 1), zone("b", 1, 1, 1, 3)));
    assertRefused(
        "without lists of brokers",
        ADOPTED,
        configure(zone("a", 1, 1, 0, 1), zone("b", 1, 1, 2, 3)));
  }

  @Test
  void shouldReplaceAZonesBrokersByThoseThatAreConfiguredWithIt() {
    var request = new ZoneRequest.Migrate("b");

    for (ClusterLayout from : List.of(ASSIGNED, ADOPTED)) {
      ClusterLayout layout = after(from, request, 0, id("b_0"), id("b_1"));
      assertEquals(List.of(0, 2, id("b_0"), id("b_1")), layout.brokers());
      assertEquals(4, layout.heldBy(id("b_1")).size());
      assertRefused("[b_1] are not", from, request, id("b_0"));
    }
  }

  @Test
  void shouldFindAdoptedAndNewBrokersByTheirNames() {
    ClusterLayout layout = after(ADOPTED, scale(List.of("a_2"), List.of("a_1")));

    assertEquals(List.of(0, 1, 3, id("a_2")), layout.brokers());
    assertEquals(List.of("a_0", "b_0", "b_1", "a_2"), names(layout));
  }

  @Test
  void shouldPassTheNameOfAnAdoptedBrokerToItsReplacement() {
    var names = List.of(new BrokerId("a", 1));
    var request = new ChangeRequest(null, List.of(id("a_1")), List.of(2), null, null, names);

    assertEquals(List.of("a_0", "b_0", "2", "b_1"), names(begin(ADOPTED, request)));
    assertEquals(List.of("a_0", "b_0", "b_1", "a_1"), names(after(ADOPTED, request)));
  }

  @Test
  void shouldKeepNodeIdsWhenAZoneLeavesAndReturns() {
    ClusterLayout without = after(ZONED, new ZoneRequest.Remove("a"));
    ClusterLayout back =
        after(without, new ZoneRequest.Add(zone("a", 2, 30, id("a_0"), id("a_1"))));

    assertEquals(List.of("b_0", "b_1", "c_0"), names(without));
    assertEquals(3, without.replicationFactor());
    assertEquals(1, Zones.of(without).warnings().size());
    assertEquals(ZONED.brokers(), back.brokers());
    assertEquals(5, back.replicationFactor());
    assertEquals(List.of(), Zones.of(back).warnings());
  }

  @Test
  void shouldTakeBackAZoneOfBrokersWithoutZoneKeys() {
    ClusterLayout without = after(ADOPTED, new ZoneRequest.Remove("b"));

    assertEquals(names(ADOPTED), names(after(without, new ZoneRequest.Add(zone("b", 2, 1, 3, 1)))));
  }

  @Test
  void shouldKeepAZoneWhoseRemovalIsCanceled() {
    ClusterLayout canceled = begin(ZONED, new ZoneRequest.Remove("c")).cancel(0).expected();

    assertEquals(ZONED.zones(), canceled.zones());
    assertEquals(5, after(canceled, scale(List.of(), List.of())).replicationFactor());
  }

  @Test
  void shouldEndAMajorityAsSoonAsANewBrokerAllowsItUnlessItWasChosen() {
    Zone a = Zone.configured("a", 3, 3, 1);
    Zone c = Zone.configured("c", 1, 1, 1);
    ClusterLayout forced = cluster(2, a, Zone.configured("b", 1, 1, 1), c);
    ClusterLayout chosen = cluster(2, a, Zone.configured("b", 2, 1, 1), c);

    assertEquals(List.of(2, 2, 1), replicas(after(forced, scale(List.of("b_1"), List.of()))));
    assertEquals(List.of(3, 1, 1), replicas(after(chosen, scale(List.of("b_2"), List.of()))));
  }

  @Test
  void shouldRestoreAdoptedZonesOnlyIntoTheSameBrokers() {
    var same = PartitionDistribution.roundRobin(4, 4, 4);
    var fewerReplicas = PartitionDistribution.roundRobin(4, 4, 3);
    var moreBrokers = PartitionDistribution.roundRobin(5, 4, 4);
    var otherZones = ZonePlacement.first(new Zones(List.of(Zone.configured("x", 4, 4, 1))), 4);

    assertEquals(Zones.of(ADOPTED), ZonePlacement.restored(same, 4, ADOPTED).zones());
    assertEquals(fewerReplicas, ZonePlacement.restored(fewerReplicas, 4, ADOPTED));
    assertEquals(moreBrokers, ZonePlacement.restored(moreBrokers, 5, ADOPTED));
    assertEquals(otherZones, ZonePlacement.restored(otherZones, 4, ADOPTED));
    assertEquals(moreBrokers, ZonePlacement.restored(moreBrokers, 5, ZONED));
  }

  @Test
  void shouldHandOutTheExistingPriorities() {
    ClusterLayout layout = after(ZONED, new ZoneRequest.Prioritize(List.of("c", "a", "b")));

    assertEquals(List.of(20, 10, 30), layout.zones().stream().map(Zone::priority).toList());
  }

  @Test
  void shouldRefuseZonesThatNoClusterCanHave() {
    assertRefused("1 to 32 zones", PLAIN, configure());
    assertRefused("listed twice", PLAIN, configure(zone("a", 1, 1), zone("a", 1, 1)));
    assertRefused("a zone name", PLAIN, configure(zone("a b", 1, 1)));
    assertRefused("the same ones", PLAIN, configure(zone("Aa", 1, 1), zone("BB", 1, 1)));
    assertRefused("each of its 3 replicas", PLAIN, configure(zone("a", 3, 1), zone("b", 1, 1)));
    assertRefused("a zone with replicas", PLAIN, configure(zone("a", 0, 1)));
    assertRefused("has no zones", PLAIN, new ZoneRequest.Migrate("a"));
    assertRefused("has none", PLAIN, new ZoneRequest.Add(zone("a", 1, 1, id("a_0"))));
    assertRefused("has no zones", PLAIN, scale(List.of("a_0"), List.of()));
  }

  @Test
  void shouldRefuseChangesThatDoNotFitTheZones() {
    assertRefused("zones [a, b, c]", ZONED, configure(zone("a", 1, 1), zone("b", 1, 1)));
    assertRefused("once", ZONED, new ZoneRequest.Prioritize(List.of("a", "b")));
    assertRefused("'a' exists", ZONED, new ZoneRequest.Add(zone("a", 1, 1, id("a_5"))));
    assertRefused("another zone", ZONED, new ZoneRequest.Add(zone("d", 1, 1, id("a_5"))));
    assertRefused("is in the cluster", ADOPTED, new ZoneRequest.Add(zone("d", 1, 1, 2)));
    assertRefused("but got 'd'", ZONED, scale(List.of(), List.of("d_0")));
    assertRefused("each of its 2 replicas", ZONED, scale(List.of(), List.of("a_0")));
    assertRefused("DELETE", ZONED, scale(List.of(), List.of("c_0")));
    assertRefused("such as a_2", ZONED, new ChangeRequest(null, List.of(5), List.of(), null, null));
    assertRefused("configured with a zone", ZONED, new ZoneRequest.Dissolve());
    assertRefused(
        "only one", cluster(1, Zone.configured("a", 1, 1, 1)), new ZoneRequest.Remove("a"));
  }
}
