package io.skep.domain.cluster.layout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.PartitionDistribution.Replica;
import io.skep.domain.cluster.layout.ChangePlan.Planned;
import io.skep.domain.cluster.layout.ChangeStep.Operation;
import io.skep.domain.cluster.layout.ZoneRequest.Settings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ZonePlacementTest {
  private static final int SEEDS = Integer.getInteger("placementSeeds", 30);

  static ClusterLayout cluster(int partitions, Zone... zones) {
    var all = new Zones(List.of(zones));
    return ClusterLayout.first(all.nodeIds().size(), ZonePlacement.first(all, partitions));
  }

  static ClusterLayout begin(ClusterLayout from, LayoutRequest request, Integer... running) {
    Planned planned = ChangePlan.of(from, request, List.of(running));
    return from.withZones(planned.zones()).begin(planned.steps(), 0);
  }

  private static ChangeRequest sizes(Integer partitions, Integer replicas) {
    return new ChangeRequest(null, List.of(), List.of(), partitions, replicas);
  }

  private static ChangeRequest brokers(List<Integer> added, List<Integer> removed) {
    return new ChangeRequest(null, added, removed, null, null);
  }

  private record Change(List<ChangeStep> steps, ClusterLayout after) {
    List<Integer> receivers() {
      return steps.stream()
          .filter(step -> step.operation() == Operation.PARTITION_JOIN)
          .map(ChangeStep::brokerId)
          .toList();
    }
  }

  /// Runs a change, and checks what must hold for every change.
  private static Change run(ClusterLayout from, LayoutRequest request) {
    ClusterLayout begun = begin(from, request);
    ClusterLayout after = begun.expected();
    assertEquals(begun, ClusterLayout.read(begun.toBytes()));
    assertPlaced(after);
    boolean isSafe = !from.zones().isEmpty() && survives(from) && survives(after);
    for (ChangeStep step : begun.change().steps()) {
      int size = step.members().size();
      if (size == 0) continue;
      assertTrue(size >= Math.min(from.replicationFactor(), after.replicationFactor()));
      for (Zone zone : begun.zones())
        assertFalse(isSafe && 2 * share(step.members(), zone) > size, "a majority at " + step);
    }
    return new Change(begun.change().steps(), after);
  }

  private static void assertPlaced(ClusterLayout layout) {
    Zones zones = Zones.of(layout);
    zones.check();
    assertEquals(layout.brokers(), zones.nodeIds());
    for (PartitionLayout partition : layout.partitions()) {
      for (Zone zone : zones.all()) assertEquals(zone.replicas(), share(partition.members(), zone));
      List<Replica> ranked =
          partition.members().stream().sorted(Comparator.comparingInt(Replica::priority)).toList();
      assertEquals(
          IntStream.rangeClosed(1, zones.replicationFactor()).boxed().toList(),
          ranked.stream().map(Replica::priority).toList());
      List<Integer> priorities =
          ranked.stream().map(member -> zones.zoneOf(member.nodeId()).priority()).toList();
      assertEquals(priorities.stream().sorted().toList(), priorities);
    }
    for (Zone zone : zones.all())
      assertTrue(spread(loads(layout, zone)) <= zone.replicas(), "replicas in " + zone);
    assertEquals(List.of(), ChangePlan.steps(layout, sizes(null, null)));
  }

  private static boolean survives(ClusterLayout layout) {
    return layout.zones().stream().allMatch(z -> 2 * z.replicas() < layout.replicationFactor());
  }

  private static long share(List<Replica> members, Zone zone) {
    return members.stream().filter(member -> zone.nodeIds().contains(member.nodeId())).count();
  }

  private static IntSummaryStatistics loads(ClusterLayout layout, Zone zone) {
    return zone.nodeIds().stream().mapToInt(id -> layout.heldBy(id).size()).summaryStatistics();
  }

  /// How many partitions each of these brokers leads while only they are up.
  private static IntSummaryStatistics leads(ClusterLayout layout, List<Integer> nodeIds) {
    List<Integer> leaders =
        layout.partitions().stream()
            .map(each -> each.replicas().leaderAmong(nodeIds).orElseThrow())
            .toList();
    return nodeIds.stream().mapToInt(id -> Collections.frequency(leaders, id)).summaryStatistics();
  }

  private static int spread(IntSummaryStatistics counts) {
    return counts.getMax() - counts.getMin();
  }

  private static void forRandomClusters(BiConsumer<ClusterLayout, SplittableRandom> check) {
    Seeds.of(
        SEEDS,
        random -> {
          var zones = new Zone[random.nextInt(1, 5)];
          for (int i = 0; i < zones.length; i++) {
            int brokers = random.nextInt(1, 6);
            int replicas = random.nextInt(Math.min(brokers, 2)) + 1;
            zones[i] = Zone.configured("zone-" + i, brokers, replicas, random.nextInt(4));
          }
          check.accept(cluster(random.nextInt(1, 25), zones), random);
        });
  }

  private static <T> T any(List<T> all, SplittableRandom random) {
    return all.get(random.nextInt(all.size()));
  }

  private static int newBroker(Zone zone) {
    return zone.nodeIds().getLast() + 1;
  }

  @Test
  void shouldSpreadANewClusterEvenlyWithinEachZone() {
    forRandomClusters(
        (layout, _) -> {
          assertPlaced(layout);
          for (Zone zone : layout.zones()) assertTrue(spread(loads(layout, zone)) <= 1);
        });
  }

  @Test
  void shouldBalanceLeadersInTheLeadingZoneAndInItsSuccessor() {
    ClusterLayout layout =
        cluster(
            12,
            Zone.configured("a", 3, 2, 10),
            Zone.configured("b", 4, 2, 30),
            Zone.configured("c", 1, 1, 20));

    for (Zone zone : layout.zones()) assertEquals(0, spread(leads(layout, zone.nodeIds())));
  }

  @Test
  void shouldShareLeadersAmongZonesOfTheSamePriority() {
    ClusterLayout layout =
        cluster(
            12,
            Zone.configured("a", 2, 1, 1),
            Zone.configured("b", 2, 1, 1),
            Zone.configured("c", 2, 1, 1));

    assertEquals(0, spread(leads(layout, layout.brokers())));
  }

  @Test
  void shouldGiveNoZoneAMajorityIfTheBrokersAllowIt() {
    forRandomClusters(
        (from, random) -> {
          int replicas = random.nextInt(from.brokers().size()) + 1;

          Change change = run(from, sizes(null, replicas));

          ClusterLayout after = change.after();
          assertEquals(replicas, after.replicationFactor());
          assertEquals(room(from, (replicas - 1) / 2) >= replicas, survives(after));
          assertEquals(
              room(from, replicas / 2) >= replicas,
              after.zones().stream().allMatch(zone -> zone.replicas() <= replicas / 2));
          int gained = 0;
          for (Zone zone : after.zones())
            gained += Math.max(0, zone.replicas() - Zones.of(from).named(zone.name()).replicas());
          assertEquals(gained * from.partitionCount(), change.receivers().size());
        });
  }

  /// How many replicas of a partition fit if no zone may hold more than `most`.
  private static int room(ClusterLayout layout, int most) {
    return layout.zones().stream().mapToInt(zone -> Math.min(most, zone.members().size())).sum();
  }

  @Test
  void shouldCopyOnlyTheShareOfANewBroker() {
    forRandomClusters(
        (from, random) -> {
          Zone zone = any(from.zones(), random);

          Change change = run(from, brokers(List.of(newBroker(zone)), List.of()));

          int replicas = Zones.of(change.after()).named(zone.name()).replicas();
          assertEquals(zone.replicas(), replicas);
          assertEquals(change.after().heldBy(newBroker(zone)).size(), change.receivers().size());
          assertTrue(
              spread(loads(change.after(), Zones.of(change.after()).named(zone.name()))) <= 1);
        });
  }

  @Test
  void shouldCopyOnlyWithinItsZoneToReplaceABroker() {
    forRandomClusters(
        (from, random) -> {
          Zone zone = any(from.zones(), random);
          int lost = any(zone.nodeIds(), random);

          Change change = run(from, brokers(List.of(newBroker(zone)), List.of(lost)));

          assertTrue(change.receivers().size() <= loads(from, zone).getMax());
          for (int receiver : change.receivers())
            assertEquals(zone.name(), Zones.of(change.after()).zoneOf(receiver).name());
        });
  }

  @Test
  void shouldCopyNothingForOtherPrioritiesOrOneZoneLess() {
    forRandomClusters(
        (from, random) -> {
          var names = new ArrayList<>(Zones.of(from).names());
          Collections.shuffle(names, Random.from(random));

          Change change = run(from, new ZoneRequest.Prioritize(names));

          assertEquals(List.of(), change.receivers());
          for (PartitionLayout partition : change.after().partitions()) {
            int leader = partition.replicas().leaderAmong(from.brokers()).orElseThrow();
            assertEquals(names.getFirst(), Zones.of(from).zoneOf(leader).name());
          }
          if (names.size() > 1)
            assertEquals(List.of(), run(from, new ZoneRequest.Remove(names.getLast())).receivers());
        });
  }

  @Test
  void shouldPlaceAnyPlainClusterInZones() {
    Seeds.of(
        SEEDS,
        random -> {
          int size = random.nextInt(3, 13);
          var plain = PartitionDistribution.roundRobin(size, random.nextInt(1, 25), 3);
          List<Settings> zones =
              List.of("a", "b", "c").stream()
                  .map(name -> new Settings(name, 1, random.nextInt(3), List.of()))
                  .toList();

          Change change = run(ClusterLayout.first(size, plain), new ZoneRequest.Configure(zones));

          assertTrue(survives(change.after()));
          // Round robin over a multiple of the zones has one replica in each already.
          if (size % 3 == 0 && change.after().partitionCount() % size == 0)
            assertEquals(List.of(), change.receivers());
        });
  }

  @Test
  @Tag("slow")
  void shouldStayPlacedThroughAnyChangesAndCancellations() {
    forRandomClusters(
        (from, random) -> {
          ClusterLayout layout = from;
          for (int i = 0; i < 5; i++) {
            LayoutRequest request = anyRequest(layout, "new-" + i, random);
            ClusterLayout begun = begin(layout, request);
            if (random.nextInt(3) > 0 || begun.step() == null) {
              layout = run(layout, request).after();
              continue;
            }
            for (int n = random.nextInt(begun.change().steps().size()); n > 0; n--)
              begun = begun.advance(0, 0);
            ClusterLayout canceled = begun.cancel(0).expected();
            assertEquals(canceled.brokers(), Zones.of(canceled).nodeIds());
            layout = begin(canceled, sizes(null, canceled.replicationFactor())).expected();
            assertPlaced(layout);
          }
        });
  }

  private static LayoutRequest anyRequest(
      ClusterLayout layout, String newZone, SplittableRandom random) {
    Zone zone = any(layout.zones(), random);
    int spare = zone.members().size() - Math.max(1, zone.replicas());
    return switch (random.nextInt(6)) {
      case 0 -> sizes(layout.partitionCount() + random.nextInt(8), null);
      case 1 -> sizes(null, random.nextInt(Math.min(7, layout.brokers().size())) + 1);
      case 2 -> brokers(List.of(), zone.nodeIds().subList(0, spare));
      case 3 ->
          brokers(
              List.of(newBroker(zone), newBroker(zone) + 1),
              zone.nodeIds().subList(0, Math.min(2, zone.members().size())));
      case 4 -> {
        List<Integer> nodeIds = Zone.configured(newZone, 2, 0, 0).nodeIds();
        yield new ZoneRequest.Add(new Settings(newZone, 1, random.nextInt(4), nodeIds));
      }
      default ->
          zone.replicas() < layout.replicationFactor()
              ? new ZoneRequest.Remove(zone.name())
              : sizes(null, null);
    };
  }
}
