package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.membership.ClusterMembership;
import io.skep.adapter.raft.settings.InternalApiSettings;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.admission.DataClaim;
import io.skep.domain.cluster.admission.HistoryCheck;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.RecoveryOrder;
import io.skep.domain.cluster.layout.RecoveryPlan;
import io.skep.domain.cluster.layout.SurvivingLog;
import io.skep.domain.cluster.layout.Survivor;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PeerHistoriesTest {
  private static final List<Integer> MEMBERS = List.of(0, 1, 2);

  private final InternalApiSettings settings = new Cluster(Path.of("unused"), 3, 1).settings(1);
  private final PeerHistories peers =
      new PeerHistories(settings, new ClusterMembership(ClusterMembership.profile(settings)), true);

  private void hear(int... nodeIds) {
    var same = new TreeMap<Integer, DataClaim>();
    for (int nodeId : nodeIds) same.put(nodeId, new DataClaim(new UUID(0, nodeId), true, Map.of()));
    peers.accept(new HistoryCheck(same, new TreeSet<>(), HistoryCheck.Outcome.CONTINUE), MEMBERS);
  }

  @Test
  void shouldNotStandForElectionAfterAStartWhileABrokerIsUnheard() {
    hear(2);
    assertTrue(peers.isTrusted(2));
    assertFalse(peers.mayStand());

    hear(0, 2);
    assertTrue(peers.mayStand());
  }

  @Test
  void shouldStandOnceARunningBrokerHasMadeContact() {
    hear(2);

    peers.noteReplication();

    assertTrue(peers.mayStand());
  }

  @Test
  void shouldStopTrustingBrokersThatAreAwayWhenARecoveryRemovesThem() {
    // given
    hear(0, 2);
    ClusterLayout before = ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 1, 3));
    var survivors =
        List.of(
            new Survivor(
                1, before, null, List.of(), List.of(new SurvivingLog(1, 0, 1, 9, 1, 0, false))));

    // when
    peers.separate(RecoveryPlan.of(RecoveryOrder.after(survivors, 7), survivors).after(), Map.of());

    // then
    assertFalse(peers.isTrusted(0) || peers.isTrusted(2));
  }
}
