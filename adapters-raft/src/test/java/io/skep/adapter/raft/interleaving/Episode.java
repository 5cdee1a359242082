package io.skep.adapter.raft.interleaving;

import io.skep.adapter.raft.RecordingReplica;
import io.skep.adapter.raft.interleaving.Network.Link;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/// One round of random faults: links break, threads pause, leadership changes, and the threads
/// continue while the links are still broken.
final class Episode {
  private final FaultyCluster cluster;
  private final Hooks hooks;
  private final SplittableRandom random;
  private final Map<Link, Integer> delaysMs = new LinkedHashMap<>();
  private final List<String> steps = new ArrayList<>();
  private final boolean hasFastPath;
  private final int leader;

  /// The follower that the faults single out.
  private final int follower;

  private final int other;

  Episode(FaultyCluster cluster, Hooks hooks, SplittableRandom random) {
    this.cluster = cluster;
    this.hooks = hooks;
    this.random = random;
    leader = cluster.leader();
    follower = (leader + random.nextInt(1, FaultyCluster.SIZE)) % FaultyCluster.SIZE;
    other = (2 * follower - leader + FaultyCluster.SIZE) % FaultyCluster.SIZE;
    hasFastPath = random.nextInt(3) == 0;
  }

  /// Returns what it has done.
  String run() {
    cluster.network.set(Map.of(), hasFastPath);
    // The fast path opens again only after a probe.
    int calls = cluster.network.fastAppends();
    if (hasFastPath) waitUpTo(700, () -> cluster.network.fastAppends() > calls + 3);
    try (var pauses = new Pauses(hooks, random.nextLong())) {
      String busy = pauses.selectBusyBoundary();
      boolean pausesBusy = random.nextInt(3) > 0;
      if (pausesBusy) pauses.holdAllAt(busy);
      breakLinks();
      RecordingReplica.pause(random.nextInt(15, 40));
      pauses.holdNext(pausesBusy ? 0 : random.nextInt(1, 4), random.nextDouble(0.02, 0.1));
      BooleanSupplier isOver = drawEnd();
      waitUpTo(changeLeader(), isOver);
      if (random.nextInt(4) == 0) RecordingReplica.pause(random.nextInt(100));
      steps.add("paused " + pauses);
    }
    RecordingReplica.pause(random.nextInt(10, 60));
    cluster.network.set(Map.of(), true);
    return "leader %d, fast path %b, %s".formatted(leader, hasFastPath, String.join(", ", steps));
  }

  /// The paused threads continue after a vote, or when the next leader serves.
  private BooleanSupplier drawEnd() {
    long term = cluster.majorityTerm();
    int leaders = cluster.ledger.terms();
    return random.nextBoolean()
        ? () -> cluster.majorityTerm() > term
        : () -> cluster.ledger.terms() > leaders;
  }

  private void breakLinks() {
    switch (random.nextInt(8)) {
      case 0 -> {}
      case 1, 2, 3, 4 -> cut(leader, follower);
      case 5 -> {
        int isolated = random.nextBoolean() ? leader : follower;
        for (int peer = 0; peer < FaultyCluster.SIZE; peer++) cut(isolated, peer);
      }
      default -> {
        for (int from = 0; from < FaultyCluster.SIZE; from++) {
          for (int to = 0; to < FaultyCluster.SIZE; to++)
            set(from, to, random.nextInt(4) == 0 ? Network.LOST : random.nextInt(30));
        }
      }
    }
    applyLinks();
  }

  /// Mostly one that can win, because a lost election changes little.
  private int drawCandidate() {
    boolean isBehind = cluster.flushedIndex(follower) < cluster.flushedIndex(other);
    return random.nextInt(5) > 0 && isBehind ? other : follower;
  }

  /// Keeps the leader from hearing of the election, except in replies to its earlier requests.
  private void hideElection(int candidate) {
    int voter = candidate == follower ? other : follower;
    cut(leader, candidate);
    set(leader, voter, Network.LOST);
    set(candidate, voter, random.nextInt(20));
    applyLinks();
  }

  /// Lets each follower reach only the leader, so that this decides between them.
  private void separateFollowers() {
    delaysMs.clear();
    cut(follower, other);
    applyLinks();
  }

  private void cut(int one, int other) {
    set(one, other, Network.LOST);
    set(other, one, Network.LOST);
  }

  private void set(int from, int to, int delayMs) {
    if (from != to) delaysMs.put(new Link(from, to), delayMs);
  }

  private void applyLinks() {
    cluster.network.set(Map.copyOf(delaysMs), hasFastPath);
    steps.add("links " + delaysMs);
  }

  /// Returns how long to wait for the next leader, in milliseconds.
  private int changeLeader() {
    switch (random.nextInt(16)) {
      case 0 -> {
        hideElection(drawCandidate());
        steps.add("timeouts");
        return 1_000;
      }
      case 1, 2 -> {
        steps.add("a handover");
        cluster.handOver();
      }
      case 3, 4, 5 -> {
        if (random.nextBoolean()) separateFollowers();
        steps.add("elections of all followers");
        for (int nodeId = 0; nodeId < FaultyCluster.SIZE; nodeId++)
          cluster.standForElection(nodeId);
      }
      default -> {
        int candidate = drawCandidate();
        if (random.nextInt(5) > 0) hideElection(candidate);
        steps.add("an election of broker " + candidate);
        cluster.standForElection(candidate);
      }
    }
    return random.nextInt(50, 250);
  }

  /// The condition need not become true: the time is part of the schedule.
  private static void waitUpTo(int ms, BooleanSupplier condition) {
    // Not polling: both outcomes are right.
    for (int waited = 0; waited < ms && !condition.getAsBoolean(); waited++)
      RecordingReplica.pause(1);
  }
}
