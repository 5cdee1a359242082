package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.RecordingReplica.Outcome;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.adapter.raft.storage.SegmentName;
import io.skep.crypto.member.MemberSecrets;
import io.skep.crypto.tls.Credentials;
import io.skep.domain.Certificates;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.port.out.PartitionLog.Failure;
import io.skep.port.out.StoredState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ClusterLogTest {
  @TempDir Path directory;
  private Cluster cluster;

  @BeforeEach
  void create() {
    cluster = new Cluster(directory, 3, 1);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void startAll() {
    IntStream.range(0, 3).parallel().forEach(cluster::start);
  }

  /// The lead may move meanwhile: it is not known beforehand who has all, and what was committed
  /// just then may be there twice.
  private void awaitEqualStates() {
    RecordingReplica.await(
        "all brokers to hold the same",
        () -> {
          List<String> expected = leadersState();
          return IntStream.range(0, 3)
              .mapToObj(cluster::broker)
              .filter(Objects::nonNull)
              .allMatch(broker -> List.copyOf(broker.replica().state).equals(expected));
        });
    assertEquals(cluster.committed, leadersState().stream().distinct().toList());
  }

  private List<String> leadersState() {
    return List.copyOf(cluster.leader(1).replica().state);
  }

  @Test
  void shouldReplicateInOrderAndTellTheLeaderToAll() {
    // given
    startAll();

    // when
    for (int i = 0; i < 50; i++) cluster.commit("entry-" + i);
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    Broker leader = cluster.leader(1);

    // then
    awaitEqualStates();
    for (int i = 0; i < 3; i++) {
      var log = cluster.broker(i).log();
      RecordingReplica.await(
          "broker %d to know leader and term".formatted(i),
          () ->
              log.leader() == leader.nodeId
                  && log.progress().term() == leader.replica().terms.getLast());
    }
  }

  @Test
  void shouldRefuseProposalsOnAFollower() {
    // given
    startAll();
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    Broker follower = cluster.broker(1);

    // when
    Outcome outcome = follower.propose("not here");

    // then
    assertEquals(Failure.REFUSED, outcome.failure);
  }

  @Test
  void shouldConfirmTheLeadAsLongAsAMajorityFollows() {
    // given
    startAll();
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    cluster.commit("before");
    Broker leader = cluster.leader(1);

    // then
    assertTrue(leader.log().confirmLead().toCompletableFuture().join());
    Broker follower = cluster.broker((leader.nodeId + 1) % 3);
    assertFalse(follower.log().confirmLead().toCompletableFuture().join());

    // when
    for (int i = 1; i < 3; i++) cluster.broker((leader.nodeId + i) % 3).stop();

    // then
    assertFalse(leader.log().confirmLead().toCompletableFuture().join());
  }

  @Test
  void shouldGiveTheLeadToTheBrokerWithTheHighestPriority() {
    // given
    startAll();
    cluster.commit("before");

    // when
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));

    // then
    RecordingReplica.await("only one to lead", () -> cluster.leader(1).nodeId == 0);
    cluster.commit("after");
    awaitEqualStates();
  }

  @Test
  void shouldTakeTheLeadFromTheHighestPriorityWhileThatIsUnfit() {
    // given
    startAll();
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));

    // when
    for (int nodeId = 0; nodeId < 3; nodeId++) cluster.broker(nodeId).replica().unfit = 0;

    // then
    awaitRebalanced(1);
    cluster.commit("after");

    // and when
    for (int nodeId = 0; nodeId < 3; nodeId++) cluster.broker(nodeId).replica().unfit = -1;
    awaitRebalanced(0);
  }

  @Test
  void shouldLeaveABrokenLinkEvenWithoutPriorities() {
    // given
    cluster.followsPriorities = false;
    startAll();
    awaitRebalanced(0);

    // when
    for (int nodeId = 0; nodeId < 3; nodeId++)
      cluster.broker(nodeId).replica().cutOff = List.of(0, 1);

    // then
    RecordingReplica.await("broker 2 to lead", () -> cluster.broker(2).leads(1));
    cluster.commit("after");
  }

  private void awaitRebalanced(int nodeId) {
    RecordingReplica.await(
        "broker %d to lead".formatted(nodeId),
        () -> {
          cluster.leader(1).log().rebalance();
          return cluster.broker(nodeId).leads(1);
        });
  }

  @Test
  void shouldHoldCommandsBackWhileTheLeadMovesToWhereItShouldBe() {
    // given
    cluster.start(1);
    cluster.start(2);
    Broker before = cluster.leader(1);
    assertTrue(!before.replica().held);

    // when
    cluster.start(0);
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));

    // then
    RecordingReplica.await("the other to know", () -> !before.replica().leading);
    assertTrue(before.replica().heldAtTheEnd);
    assertTrue(!cluster.broker(0).replica().held);
  }

  @Test
  void shouldKeepTheLeadWithoutPriorityElectionUntilAskedToRebalance() throws InterruptedException {
    // given
    cluster.followsPriorities = false;
    cluster.start(1);
    cluster.start(2);
    Broker before = cluster.leader(1);

    // when: a better leader is there for longer than the two seconds that it would wait
    cluster.start(0);
    Thread.sleep(3_000);

    // then no handover has begun, though a stalled machine may have had an election
    assertTrue(!before.replica().held && !before.replica().heldAtTheEnd);
    RecordingReplica.await(
        "broker 0 to lead",
        () -> {
          cluster.leader(1).log().rebalance();
          return cluster.broker(0).leads(1);
        });
  }

  @Test
  void shouldKeepTheLeadForWhoeverBeganToWaitWhileItMoved() throws InterruptedException {
    // given
    cluster.start(1);
    cluster.start(2);
    Broker before = cluster.leader(1);
    before.replica().awaitedOnceHeld = true;

    // when: the last command that was under way turns out to wait for more than the log
    cluster.start(0);
    RecordingReplica.await("the lead to be about to move", () -> before.replica().isAwaited());
    RecordingReplica.await("it to stay", () -> !before.replica().held);
    Thread.sleep(500);

    // then
    assertTrue(before.replica().leading);

    // when
    before.replica().awaitedOnceHeld = false;

    // then
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
  }

  @Test
  void shouldHandOverTheLeadWhenClosedAndEndEveryProposalOnce() throws InterruptedException {
    // given
    startAll();
    Broker leader = cluster.leader(1);
    var outcomes = Collections.synchronizedList(new ArrayList<Outcome>());
    var texts = Collections.synchronizedList(new ArrayList<String>());
    var running = new AtomicBoolean(true);
    Thread load = loadOn(leader, outcomes, texts, running);
    RecordingReplica.await("some to be applied", () -> leader.replica().applied.size() > 200);

    // when
    leader.stop();
    Broker next = cluster.leader(1);
    running.set(false);
    load.join();

    // then
    assertTrue(next.nodeId != leader.nodeId);
    cluster.commit("goes on");
    RecordingReplica.await("all to end", () -> outcomes.stream().allMatch(Outcome::hasEnded));
    checkOutcomes(outcomes, texts, next.replica().state);
  }

  private static Thread loadOn(
      Broker broker, List<Outcome> outcomes, List<String> texts, AtomicBoolean running) {
    return Thread.startVirtualThread(
        () -> {
          // Not polling: it generates load until it is stopped.
          for (int i = 0; running.get(); i++) {
            Outcome outcome = broker.propose("load-" + i);
            outcomes.add(outcome);
            texts.add("load-" + i);
            if (outcome.failed.get() > 0) RecordingReplica.pause(5);
            // A window of four, as the real proposer has it.
            int before = outcomes.size() - 4;
            // Not polling: it limits the number of open proposals.
            while (before >= 0 && !outcomes.get(before).hasEnded() && running.get())
              RecordingReplica.pause(1);
          }
        });
  }

  private static void checkOutcomes(
      List<Outcome> outcomes, List<String> texts, List<String> state) {
    var present = new HashSet<>(state);
    assertEquals(state.size(), present.size(), "nothing may be there twice");
    for (int i = 0; i < outcomes.size(); i++) {
      Outcome outcome = outcomes.get(i);
      String text = texts.get(i);
      assertEquals(1, outcome.endings(), text);
      if (outcome.committed.get() == 1) assertTrue(present.contains(text), "lost " + text);
      if (outcome.failure == Failure.REFUSED || outcome.failure == Failure.OVERLOADED) {
        assertTrue(!present.contains(text), "refused and yet there: " + text);
      }
    }
  }

  @Test
  void shouldGiveUpTheLeadWithoutAMajorityAlthoughProposalsKeepComing()
      throws InterruptedException {
    // given
    startAll();
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    Broker leader = cluster.broker(0);
    cluster.commit("with a majority");
    var outcomes = Collections.synchronizedList(new ArrayList<Outcome>());
    var texts = Collections.synchronizedList(new ArrayList<String>());
    var running = new AtomicBoolean(true);
    Thread load =
        Thread.startVirtualThread(
            () -> {
              // Many at a time, which would keep Ratis from looking for its majority.
              // Not polling: it generates load until it is stopped.
              for (int i = 0; running.get(); i++) {
                texts.add("alone-" + i);
                outcomes.add(leader.propose("alone-" + i));
                RecordingReplica.pause(2);
              }
            });

    // when
    cluster.broker(1).stop();
    cluster.broker(2).stop();

    // then
    RecordingReplica.await("the lead to be given up", () -> !leader.replica().leading);
    running.set(false);
    load.join();
    RecordingReplica.await("all to end", () -> outcomes.stream().allMatch(Outcome::hasEnded));
    assertTrue(!leader.log().progress().healthy());

    // when
    cluster.start(1);
    cluster.start(2);

    // then
    cluster.commit("with a majority again");
    checkOutcomes(outcomes, texts, cluster.leader(1).replica().state);
  }

  private void commitUntilSnapshotBeyond(long index, String filler) {
    for (int i = 0; leadersSnapshot() <= index; i++) {
      assertTrue(i < 2_000, "no snapshot beyond " + index);
      cluster.commit(index + ":" + i + filler);
    }
  }

  private long leadersSnapshot() {
    return cluster.leader(1).log().progress().snapshotIndex();
  }

  @Test
  void shouldHaveCaughtUpAfterARestartOnAnIdlePartition() {
    // given
    cluster.followsPriorities = false;
    startAll();
    cluster.commit("first");
    awaitEqualStates();
    int follower = (cluster.leader(1).nodeId + 1) % 3;
    cluster.broker(follower).stop();

    // when
    Broker restarted = cluster.start(follower);

    // then
    RecordingReplica.await("it to catch up", restarted.log()::hasCaughtUp);
    assertTrue(restarted.replica().state.contains("first"));
  }

  @Test
  void shouldHaveCaughtUpWithWhatWasCommittedAtTheFirstContact() {
    // given
    cluster.followsPriorities = false;
    startAll();
    cluster.commit("first");
    int follower = (cluster.leader(1).nodeId + 1) % 3;
    cluster.broker(follower).stop();
    for (int i = 0; i < 10; i++) cluster.commit("missed " + i);
    List<String> missed = leadersState();
    long committed = cluster.leader(1).log().progress().committedIndex();
    var slow = new RecordingReplica();
    slow.applies = new Semaphore(missed.size() - 1);
    Broker lagging = cluster.startListening(follower);
    var log = lagging.open(PartitionDistribution.roundRobin(3, 1, 3).of(follower).getFirst(), slow);

    try {
      RecordingReplica.await(
          "all but one entry to be applied",
          () ->
              log.progress().committedIndex() >= committed
                  && slow.state.size() == missed.size() - 1);
      assertFalse(log.hasCaughtUp());

      // when: it stays behind a leader that continues
      for (int i = 0; i < 10; i++) cluster.commit("later " + i);
      slow.applies.release();

      // then
      RecordingReplica.await("it to catch up", log::hasCaughtUp);
      assertEquals(missed, List.copyOf(slow.state));
    } finally {
      slow.applies.release(1_000);
    }
  }

  @Test
  void shouldBringAFollowerUpToDateBySnapshot() {
    // given
    cluster.entriesBetweenSnapshots = 40;
    startAll();
    cluster.commit("first");

    // when
    leaveBroker2Behind("x".repeat(20_000));
    Broker lagging = cluster.start(2);

    // then
    awaitEqualStates();
    assertTrue(lagging.replica().restores.get() > 0, "it should have been sent a snapshot");
    assertTrue(cluster.transfers.bytes.get() > 0, "the snapshot should have been counted");
    cluster.commit("last");
    awaitEqualStates();
    assertTrue(lagging.log().progress().snapshotIndex() > 90);

    // and when
    lagging.stop();
    cluster.start(2);

    // then
    awaitEqualStates();
  }

  @Test
  void shouldHoldBackASnapshotWhileTheFollowerLoadsThePreviousOne() {
    // given
    cluster.entriesBetweenSnapshots = 40;
    cluster.followsPriorities = false;
    startAll();
    cluster.commit("first");
    var filler = "x".repeat(20_000);
    leaveBroker2Behind(filler);
    var loads = new Semaphore(0);
    var slow =
        new RecordingReplica() {
          @Override
          public void restore(StoredState stored) throws IOException {
            loads.acquireUninterruptibly();
            loads.release();
            super.restore(stored);
          }
        };
    Broker lagging = cluster.startListening(2);
    lagging.replicas.put(1, slow);
    lagging.logs.put(
        1, lagging.open(PartitionDistribution.roundRobin(3, 1, 3).of(2).getFirst(), slow));

    try {
      RecordingReplica.await("the first snapshot", loads::hasQueuedThreads);

      // when
      lagging.room.isEnough = false;
      for (int i = 0; i < 4; i++) commitUntilSnapshotBeyond(leadersSnapshot(), filler);
      lagging.room.isEnough = true;

      // then
      RecordingReplica.await(
          "the second snapshot to wait",
          () ->
              Thread.getAllStackTraces().values().stream()
                  .flatMap(Arrays::stream)
                  .anyMatch(frame -> frame.getMethodName().equals("awaitRestore")));
    } finally {
      loads.release();
    }
    awaitEqualStates();
    assertTrue(slow.restores.get() >= 2, "it should have loaded both");
  }

  @Test
  void shouldSendAFollowerOnlyTheRecordsThatItLacks() {
    // given: the connection for them needs TLS and the secret too
    var made = Certificates.make(directory, "member");
    cluster.credentials = new Credentials(made.key(), List.of(made.certificate()));
    cluster.secrets = MemberSecrets.of(List.of("the secret of this cluster"), true);
    cluster.electionTimeout = Duration.ofMillis(500);
    cluster.entriesBetweenSnapshots = 2;
    cluster.followsPriorities = false;
    startAll();
    var filler = "x".repeat(250_000);
    for (int i = 0; i < 40; i++) cluster.commit(i + filler);
    long end = cluster.leader(1).log().progress().committedIndex();
    commitUntil("a snapshot", () -> cluster.broker(2).log().progress().snapshotIndex() >= end);
    cluster.broker(2).stop();
    cluster.commit("without broker 2");
    long left = cluster.leader(1).log().progress().committedIndex();
    for (int i = 0; i < 6; i++) cluster.commit("missed-" + i + filler);
    commitUntilLogIsDroppedBeyond(left + 1);
    cluster.transfers.bytes.set(0);
    cluster.transfers.snapshotBytes.set(0);

    // when
    Broker lagging = cluster.start(2);

    // then
    awaitEqualStates();
    long sent = cluster.transfers.bytes.get();
    long total = cluster.transfers.snapshotBytes.get();
    assertTrue(total > 41 * filler.length(), total + " bytes");
    assertTrue(sent > filler.length() && sent < total / 2, sent + " of " + total);

    // and when
    lagging.stop();
    cluster.start(2);

    // then
    awaitEqualStates();
  }

  private void commitUntil(String what, BooleanSupplier condition) {
    RecordingReplica.await(
        what,
        () -> {
          cluster.commit("entry-" + cluster.committed.size());
          return condition.getAsBoolean();
        });
  }

  /// Stops broker 2, and commits until it can only catch up from a snapshot.
  private void leaveBroker2Behind(String filler) {
    cluster.broker(2).stop();
    cluster.commit("without broker 2");
    long left = cluster.leader(1).log().progress().committedIndex();
    // The log is dropped behind the older of two snapshots.
    commitUntilSnapshotBeyond(90, filler);
    commitUntilSnapshotBeyond(leadersSnapshot(), filler);
    commitUntilLogIsDroppedBeyond(left + 1);
  }

  /// Brokers 0 and 1 each drop their log a moment after their own snapshot, and either may lead.
  private void commitUntilLogIsDroppedBeyond(long index) {
    commitUntil("the log to be dropped", () -> beginsAfter(0, index) && beginsAfter(1, index));
  }

  private boolean beginsAfter(int nodeId, long index) {
    BrokerMarker marker = cluster.broker(nodeId).api.running().marker();
    try {
      var segments = SegmentName.allIn(marker.logOf(marker.groupOf(1)).resolve("current"));
      return !segments.isEmpty() && segments.getFirst().first() > index;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldSendOneSnapshotUnderABandwidthLimitWhileCheckpointsGoOn() {
    // given: a piece waits for longer than a follower waits for a heartbeat
    cluster.entriesBetweenSnapshots = 40;
    cluster.followsPriorities = false;
    cluster.transfers.bytesPerSecond = 1 << 20;
    var isSlow = new AtomicBoolean(true);
    cluster.transfers.waitNanos = () -> isSlow.get() ? 600_000_000 : 0;
    startAll();
    cluster.commit("first");
    var filler = "x".repeat(20_000);
    leaveBroker2Behind(filler);
    RecordingReplica leader = cluster.leader(1).replica();
    int terms = leader.terms.size();

    // when
    Broker lagging = cluster.start(2);
    RecordingReplica.await("two pieces", () -> cluster.transfers.bytes.get() > 150_000);
    for (int i = 0; i < 4; i++) commitUntilSnapshotBeyond(leadersSnapshot(), filler);
    isSlow.set(false);

    // then
    awaitEqualStates();
    assertTrue(lagging.replica().restores.get() > 0, "it should have been sent a snapshot");
    // Another leader has not retained its log.
    if (leader.leading && leader.terms.size() == terms)
      assertEquals(1, lagging.replica().restores.get());
  }

  @Test
  void shouldBringAnEmptiedFollowerUpToDateWhileCheckpointsGoOn() throws IOException {
    // given
    cluster.entriesBetweenSnapshots = 40;
    startAll();
    var filler = "x".repeat(20_000);
    for (int i = 0; i < 160; i++) cluster.commit(i + filler);
    RecordingReplica.await("a snapshot", () -> leadersSnapshot() > 90);
    commitUntilLogIsDroppedBeyond(1);
    cluster.broker(2).stop();
    delete(directory.resolve("broker-2"));

    // when
    Broker emptied = cluster.start(2);
    for (int i = 0; i < 160; i++) cluster.commit("meanwhile-" + i + filler);

    // then
    awaitEqualStates();
    assertTrue(emptied.replica().restores.get() > 0, "it should have been sent a snapshot");
    for (int i = 0; i < 120; i++) cluster.commit("after-" + i + filler);
    awaitEqualStates();
    List<String> stored = emptied.replica().stored();
    assertTrue(stored.size() > 90);
    assertEquals(List.copyOf(emptied.replica().state).subList(0, stored.size()), stored);
  }

  private static void delete(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
    }
  }

  @Test
  void shouldLeadSeveralPartitionsOnDifferentBrokers() {
    // given
    cluster.close();
    cluster = new Cluster(directory.resolve("several"), 3, 3);

    // when
    startAll();

    // then
    for (int partition = 1; partition <= 3; partition++) {
      int rightful = partition - 1;
      int id = partition;
      RecordingReplica.await(
          "broker %d to lead partition %d".formatted(rightful, id),
          () -> cluster.broker(rightful).leads(id));
    }
  }
}
