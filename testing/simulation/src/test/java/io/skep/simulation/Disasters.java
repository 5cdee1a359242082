package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.simulation.Disk.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// One run in which disks are lost and backups are restored amid crashes and cuts. The operator
/// follows `docs/operate/disaster-recovery.md`, and after each disaster the cluster has to recover.
final class Disasters {
  private static final int ROUNDS = 3;
  private static final long PATIENCE_MS = 90_000;

  /// Longer than gossip needs to notice that a broker is gone or back.
  private static final long CALM_MS = 6_000;

  private final SplittableRandom random;
  private final RecoveryCluster cluster;
  private final int size;
  private List<Entry> backup = List.of();
  private long backupId;

  private Disasters(SplittableRandom random, Set<RecoveryBug> bugs) {
    this.random = random;
    size = random.nextInt(4) == 0 ? 5 : 3;
    cluster = new RecoveryCluster(size, random.split(), bugs);
  }

  /// Throws an [AssertionError] if an invariant is broken or the cluster does not recover.
  static void run(SplittableRandom random, Set<RecoveryBug> bugs) {
    new Disasters(random, bugs).run();
  }

  private void run() {
    disturb();
    awaitRecovery();
    for (int round = 0; round < ROUNDS; round++) {
      if (backupId == 0 || random.nextBoolean()) {
        backup = List.copyOf(cluster.directory(0).committed);
        backupId++;
      }
      cluster.run(2_000);
      if (random.nextInt(3) == 0) restore();
      else loseDisks();
      awaitRecovery();
    }
  }

  private List<Integer> drawBrokers(int count) {
    var nodeIds = new ArrayList<>(cluster.nodeIds());
    Collections.shuffle(nodeIds, random);
    return List.copyOf(nodeIds.subList(0, count));
  }

  private List<Integer> allBut(List<Integer> some) {
    return cluster.nodeIds().stream().filter(nodeId -> !some.contains(nodeId)).toList();
  }

  private void empty(int nodeId, boolean readmit) {
    var directory = new RecoveryDirectory(random);
    directory.isReplacement = true;
    cluster.replace(nodeId, directory, readmit);
  }

  private void loseDisks() {
    List<Integer> lost = drawBrokers(1 + random.nextInt(size - 1));
    List<Integer> survivors = allBut(lost);
    boolean survivorsAreAway = random.nextInt(4) == 0;
    if (survivorsAreAway) survivors.forEach(cluster::crash);
    boolean readmit = random.nextBoolean();
    boolean isInTurn = readmit && random.nextBoolean();
    for (int nodeId : lost) {
      empty(nodeId, readmit);
      if (isInTurn) cluster.start(nodeId);
      if (isInTurn) cluster.run(random.nextInt(4_000));
    }
    if (survivorsAreAway) {
      lost.forEach(cluster::start);
      cluster.run(15_000);
    }
    disturb();
    calm();
    if (lost.stream().anyMatch(nodeId -> cluster.directory(nodeId).isFoundedAgain())) {
      lost.forEach(nodeId -> empty(nodeId, true));
      cluster.run(CALM_MS);
    }
    await("all to take part", () -> all(directory -> directory.isAdmitted));
    if (2 * lost.size() < size) return;
    drawBrokers(random.nextInt(size + 1)).forEach(cluster::crash);
    calm();
    restoreMajority();
  }

  /// Repairs a lost majority by hand: copies the best partition to as many brokers as a majority
  /// lacks.
  private void restoreMajority() {
    cluster.nodeIds().forEach(cluster::crash);
    List<RecoveryDirectory> all = cluster.nodeIds().stream().map(cluster::directory).toList();
    List<RecoveryDirectory> whole = all.stream().filter(each -> !each.isCatchingUp).toList();
    RecoveryDirectory best =
        Collections.max(whole, Comparator.comparingInt(each -> each.committed.size()));
    all.stream()
        .filter(each -> each.isCatchingUp)
        .limit(Math.max(0, size / 2 + 1 - whole.size()))
        .toList()
        .forEach(each -> each.copyPartitionOf(best));
  }

  /// Restores all brokers, most or a few. The history of the majority continues.
  private void restore() {
    List<Integer> restored = drawBrokers(1 + random.nextInt(size));
    cluster.nodeIds().forEach(cluster::crash);
    cluster.run(CALM_MS);
    for (int nodeId : restored)
      cluster.replace(nodeId, RecoveryDirectory.restored(backupId, backup, random), false);
    List<Integer> minority = 2 * restored.size() > size ? allBut(restored) : restored;
    minority.forEach(nodeId -> cluster.directory(nodeId).isAbandoned = true);
    disturb();
    calm();
    await("the minority to stop", () -> minority.stream().allMatch(cluster::hasStopped));
    awaitWrite();
    minority.forEach(nodeId -> empty(nodeId, true));
    cluster.run(CALM_MS);
  }

  /// Starts and crashes brokers, and cuts the network between them.
  private void disturb() {
    cluster.network.behave(random.nextDouble(0.2), 0, 1 + random.nextInt(100));
    for (int i = 0; i < 4 * size; i++) {
      int nodeId = random.nextInt(size);
      String other = RecoveryCluster.nameOf(random.nextInt(size));
      switch (random.nextInt(8)) {
        case 0, 1 -> cluster.crash(nodeId);
        case 2 -> cluster.network.cut(RecoveryCluster.nameOf(nodeId), other);
        case 3 -> cluster.network.heal();
        default -> cluster.start(nodeId);
      }
      cluster.run(random.nextInt(2_000));
    }
  }

  private void calm() {
    cluster.network.heal();
    cluster.network.behave(0, 0, 3);
    for (int i = 0; i < 2; i++) {
      cluster.nodeIds().forEach(cluster::start);
      cluster.run(CALM_MS);
    }
  }

  private void awaitRecovery() {
    calm();
    await("all to catch up", () -> all(each -> each.isAdmitted && !each.isCatchingUp));
    awaitWrite();
    cluster.run(CALM_MS);
    assertEquals(List.of(), cluster.nodeIds().stream().filter(cluster::hasStopped).toList());
  }

  private boolean all(Predicate<RecoveryDirectory> condition) {
    return cluster.nodeIds().stream().map(cluster::directory).allMatch(condition);
  }

  private void awaitWrite() {
    long before = cluster.acknowledged();
    await("a write", () -> cluster.acknowledged() > before);
  }

  private void await(String what, BooleanSupplier condition) {
    long deadlineMs = cluster.timeline.nowMs() + PATIENCE_MS;
    while (!condition.getAsBoolean()) {
      assertTrue(
          cluster.timeline.nowMs() < deadlineMs,
          () -> "it waits in vain for " + what + cluster.describe());
      cluster.nodeIds().forEach(cluster::start);
      cluster.run(1_000);
    }
  }
}
