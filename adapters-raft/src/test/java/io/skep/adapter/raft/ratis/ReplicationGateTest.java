package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.port.out.StoredState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A follower whose disk is full, or that is still opening its log.
@Tag("slow")
class ReplicationGateTest {
  @TempDir Path directory;
  private final ElectionTimeouts timeouts = new ElectionTimeouts();
  private Cluster cluster;

  @AfterEach
  void close() {
    cluster.close();
  }

  private void start(long entriesBetweenSnapshots) {
    cluster = new Cluster(directory, 3, 1);
    cluster.opener = timeouts.opener(System::nanoTime);
    cluster.entriesBetweenSnapshots = entriesBetweenSnapshots;
    IntStream.range(0, 3).parallel().forEach(cluster::start);
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    cluster.commit("first");
    for (int nodeId = 0; nodeId < 3; nodeId++) awaitSize(cluster.broker(nodeId), 1);
  }

  private static void awaitSize(Broker broker, int size) {
    RecordingReplica.await(
        "broker %d to hold %d entries".formatted(broker.nodeId, size),
        () -> broker.replica().state.size() >= size);
  }

  private void awaitAllEntries(RecordingReplica replica) {
    RecordingReplica.await(
        "it to catch up", 90_000, () -> replica.state.contains(cluster.committed.getLast()));
    assertEquals(cluster.committed, distinctEntries(replica));
  }

  /// An entry may be committed twice if a stall causes an election.
  private static List<String> distinctEntries(RecordingReplica replica) {
    return List.copyOf(replica.state).stream().distinct().toList();
  }

  @Test
  void shouldTakeNothingUntilThereIsRoomAndLeaveTheOthersInPeace() {
    // given: only the full follower could start an election
    start(Long.MAX_VALUE);
    timeouts.disable(0);
    timeouts.disable(1);
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    Broker full = cluster.broker(2);
    long term = cluster.broker(0).log().progress().term();

    // when
    full.room.isEnough = false;
    for (int i = 0; i < 50; i++) cluster.commit("entry-" + i);
    // Several times as long as it takes to stand for election.
    RecordingReplica.pause(2_000);

    // then
    assertEquals(List.of("first"), distinctEntries(full.replica()));
    assertEquals(term, cluster.broker(0).log().progress().term());
    assertTrue(cluster.broker(0).leads(1));
    RecordingReplica.await("it to hear the leader", () -> full.log().leader() == 0);

    // when
    full.room.isEnough = true;

    // then
    awaitAllEntries(full.replica());
    assertEquals(term, cluster.broker(0).log().progress().term());
  }

  @Test
  void shouldTakeNoSnapshotUntilThereIsRoom() {
    // given
    start(40);
    Broker full = cluster.broker(2);
    full.room.isEnough = false;
    var filler = "x".repeat(20_000);
    for (int i = 0; i < 160; i++) cluster.commit(i + filler);
    RecordingReplica.await(
        "a snapshot", () -> cluster.leader(1).log().progress().snapshotIndex() > 90);

    // when
    RecordingReplica.pause(1_000);

    // then
    assertEquals(0, full.replica().restores.get());
    assertEquals(List.of("first"), distinctEntries(full.replica()));

    // when
    full.room.isEnough = true;

    // then
    awaitAllEntries(full.replica());
  }

  @Test
  void shouldTakeNoSnapshotWhileItOpensItsLog() {
    // given: it has a snapshot of its own, and the leader's log has gone beyond it
    start(40);
    var filler = "x".repeat(20_000);
    for (int i = 0; i < 60; i++) cluster.commit(i + filler);
    RecordingReplica.await(
        "a snapshot", () -> cluster.broker(2).log().progress().snapshotIndex() > 0);
    cluster.broker(2).stop();
    for (int i = 60; i < 180; i++) cluster.commit(i + filler);
    RecordingReplica.await(
        "a later snapshot", () -> cluster.leader(1).log().progress().snapshotIndex() > 120);
    var slow =
        new RecordingReplica() {
          @Override
          public void restore(StoredState stored) throws IOException {
            // The leader tries many times meanwhile.
            if (restores.get() == 0) pause(2_000);
            super.restore(stored);
          }
        };

    // when
    Broker back = cluster.startListening(2);
    back.replicas.put(1, slow);
    back.logs.put(1, back.open(PartitionDistribution.roundRobin(3, 1, 3).of(2).getFirst(), slow));

    // then: Ratis takes up to 48 s to notice that a snapshot of many pieces was refused
    awaitAllEntries(slow);
  }
}
