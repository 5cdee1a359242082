package io.skep.domain.cluster.reach;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Three brokers and a gateway whose reports arrive one round late.
class LinksTest {
  private static final List<Integer> BROKERS = List.of(0, 1, 2);
  private static final int GATEWAY = BrokenLink.GATEWAY;
  private static final int ENOUGH = Links.BROKEN_PROBES + 3;
  private static final int HOLD = (int) (Links.HOLD_MS / Links.ROUND_MS);

  private final Map<Integer, Links> members = new TreeMap<>();
  private final Map<Integer, Links.Round> last = new TreeMap<>();

  /// Pairs of sender and receiver whose probes fail.
  private final Set<List<Integer>> cut = new HashSet<>();

  /// Those that gossip takes for dead.
  private final Set<Integer> dead = new HashSet<>();

  private long nowMs;

  LinksTest() {
    for (int id : List.of(GATEWAY, 0, 1, 2)) members.put(id, new Links("m" + id, id));
    pass(3);
  }

  private void pass(int rounds) {
    for (int i = 0; i < rounds; i++) {
      nowMs += Links.ROUND_MS;
      members.forEach(this::round);
      members.forEach(this::gossip);
    }
  }

  private void round(int self, Links links) {
    var others = BROKERS.stream().filter(id -> id != self && !dead.contains(id)).toList();
    last.put(self, links.round(others, nowMs));
    for (int id : others) if (!cut.contains(List.of(self, id))) links.responded(id);
  }

  private void gossip(int self, Links links) {
    for (int other : members.keySet()) {
      if (other == self) continue;
      if (dead.contains(other)) links.gone("m" + other);
      else links.heard("m" + other, other, last.get(other).report());
    }
  }

  private Reachability seenBy(int member) {
    return last.get(member).reachability();
  }

  private void passExpecting(int rounds, List<Integer> best) {
    for (int i = 0; i < rounds; i++) {
      pass(1);
      assertBest(best);
    }
  }

  private void assertBest(List<Integer> best) {
    for (int id : members.keySet())
      assertEquals(best, seenBy(id).bestConnected(BROKERS), "seen by " + id + " at " + nowMs);
  }

  private void closePortOf(int broker) {
    for (int id : members.keySet()) cut.add(List.of(id, broker));
  }

  @Test
  void shouldPreferTheBrokerThatReachesBothEndsOfALinkThatIsBrokenInOneDirection() {
    // when
    cut.add(List.of(0, 1));
    pass(ENOUGH);

    // then
    passExpecting(100, List.of(2));
    var link = List.of(new BrokenLink("m0", 0, 1, true));
    assertEquals(link, seenBy(0).own());
    assertEquals(link, seenBy(1).own());
    assertEquals(List.of(), seenBy(2).own());
    assertFalse(seenBy(0).reaches(1));
    assertTrue(seenBy(1).reaches(0));
    assertEquals(List.of(0, 1), seenBy(0).bestConnected(List.of(0, 1)), "neither is better");
  }

  @Test
  void shouldFindABrokenLinkToABrokerThatSendsNoReports() {
    // given
    members.remove(1);
    members.values().forEach(links -> links.heard("m1", 1, LinkReport.NONE));

    // when
    cut.add(List.of(0, 1));
    pass(ENOUGH);

    // then
    assertBest(List.of(2));
  }

  @Test
  void shouldLeaveABrokenLinkLaterIfNoOtherMemberSendsReports() {
    // given
    members.keySet().retainAll(Set.of(0));
    members.put(0, new Links("m0", 0));

    // when
    cut.add(List.of(0, 1));

    // then
    passExpecting(Links.LONE_PROBES, BROKERS);
    passExpecting(100, List.of(2));
  }

  @Test
  void shouldTrustARestoredLinkOnlyAfterADelay() {
    // given
    cut.add(List.of(0, 1));
    pass(ENOUGH);

    // when
    cut.clear();

    // then
    passExpecting(HOLD - 1, List.of(2));
    assertEquals(List.of(), seenBy(0).own());
    pass(4);
    assertBest(BROKERS);
  }

  @Test
  void shouldKeepABrokenLinkWhileGossipTakesOneEndForDead() {
    // given
    cut.add(List.of(0, 1));
    pass(ENOUGH);

    for (int end : List.of(0, 1)) {
      // when
      dead.add(end);
      passExpecting(3, List.of(2));
      dead.clear();

      // then
      passExpecting(2 * HOLD, List.of(2));
    }
  }

  @Test
  void shouldIgnoreShortInterruptions() {
    for (int i = 0; i < 10; i++) {
      // when
      cut.add(List.of(0, 1));
      passExpecting(Links.BROKEN_PROBES - 1, BROKERS);
      cut.clear();

      // then
      passExpecting(1, BROKERS);
    }
  }

  @Test
  void shouldIgnoreABrokerThatStopsAndStartsSlowly() {
    // when: its port closes long before it leaves, and opens long after it is back
    closePortOf(1);
    passExpecting(20, BROKERS);
    dead.add(1);
    passExpecting(100, BROKERS);
    dead.clear();
    passExpecting(20, BROKERS);
    cut.remove(List.of(2, 1));
    passExpecting(2, BROKERS);
    cut.clear();

    // then
    passExpecting(HOLD, BROKERS);
  }

  @Test
  void shouldNotBelieveAMemberThatIsTooBusyToReachAnyBroker() {
    // when
    cut.addAll(List.of(List.of(0, 1), List.of(0, 2)));

    // then
    passExpecting(Links.LONE_PROBES - 1, BROKERS);
    assertEquals(List.of(1, 2), seenBy(0).silent());
  }

  @Test
  void shouldBlameOnlyTheBrokerThatNoMemberReaches() {
    // given: broker 2 sends no reports, so a link that counted for both ends would favor it
    members.remove(2);
    members.values().forEach(links -> links.heard("m2", 2, LinkReport.NONE));

    // when
    closePortOf(1);
    pass(Links.LONE_PROBES + 3);

    // then
    assertBest(List.of(0, 2));
  }

  @Test
  void shouldWeighBrokersAboveGateways() {
    // when
    cut.add(List.of(GATEWAY, 2));
    pass(ENOUGH);

    // then
    assertBest(List.of(0, 1));

    // when
    cut.add(List.of(0, 1));
    pass(ENOUGH);

    // then
    assertBest(List.of(2));
  }
}
