package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.admission.Verdict;
import io.skep.simulation.Applicants.Broker;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Who founds and joins a cluster, by real gossip over a network that loses and is cut.
class AdmissionSimulationTest {
  private static final int SEEDS = Integer.getInteger("admissionSeeds", 20);

  private static Applicants founded(SplittableRandom random) {
    int size = 3 + random.nextInt(3);
    var cluster = new Applicants(random);
    for (int id = 0; id < size; id++) cluster.add(id, size);
    cluster.disturb(cluster.brokers());
    cluster.settle();
    return cluster;
  }

  @Test
  void shouldAdmitEveryBrokerOfANewCluster() {
    Seeds.of(
        SEEDS,
        random -> {
          for (Broker broker : founded(random).brokers())
            assertEquals(new Verdict.TakePart(), broker.verdict);
        });
  }

  @Test
  @Tag("slow")
  void shouldRefuseALostDirectoryUntilItIsReadmitted() {
    Seeds.of(SEEDS, random -> loseDirectory(founded(random), random));
  }

  @Test
  void shouldNoticeBrokersThatForgetWhatTheyHaveSeen() {
    var random = new SplittableRandom(1);
    Applicants cluster = founded(random);
    cluster.plantForgetting();

    assertThrows(AssertionError.class, () -> loseDirectory(cluster, random));
  }

  private static void loseDirectory(Applicants cluster, SplittableRandom random) {
    Broker lost = cluster.brokers().get(random.nextInt(cluster.brokers().size()));

    lost.replaceDirectory(false);
    cluster.disturb(cluster.brokers());
    cluster.settle();
    assertInstanceOf(Verdict.Refuse.class, lost.verdict);

    lost.replaceDirectory(true);
    cluster.disturb(cluster.brokers());
    cluster.settle();
    assertEquals(new Verdict.TakePart(), lost.verdict);
    for (Broker other : cluster.brokers())
      if (other != lost) assertEquals(lost.claim.id(), other.claim.seen().get(lost.nodeId));
  }

  /// They are too few to be a majority of the larger cluster that they are configured with.
  @Test
  @Tag("slow")
  void shouldHaveFurtherBrokersStandBy() {
    Seeds.of(
        SEEDS,
        random -> {
          Applicants cluster = founded(random);
          int size = cluster.brokers().size();

          List<Broker> further =
              List.of(cluster.add(size, size + 2), cluster.add(size + 1, size + 2));
          cluster.disturb(further);
          cluster.settle();

          for (Broker broker : further) {
            var standBy = assertInstanceOf(Verdict.StandBy.class, broker.verdict);
            assertEquals(size, standBy.layout().brokers().size());
            assertFalse(broker.claim.admitted());
          }
        });
  }
}
