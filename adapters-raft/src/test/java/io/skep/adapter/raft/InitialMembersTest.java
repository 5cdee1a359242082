package io.skep.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster.Broker;
import io.skep.domain.cluster.PartitionDistribution;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A partition's members can change while a replica is down that has not yet received an entry.
@Tag("slow")
class InitialMembersTest {
  @TempDir Path directory;
  @AutoClose private Cluster cluster;

  @Test
  void shouldOpenAnEmptyReplicaWithOtherMembersThanBefore() {
    // given
    cluster = new Cluster(directory, 3, 1);
    Broker first = cluster.startListening(0);
    var twoMembers = PartitionDistribution.roundRobin(3, 1, 2).of(0).getFirst();
    first.logs.put(1, first.open(twoMembers, new RecordingReplica()));
    first.stop();

    // when: without broker 1, only the three members have a majority
    Broker restarted = cluster.start(0);
    cluster.start(2);
    cluster.commit("first");

    // then
    RecordingReplica.await("the entry", () -> restarted.replica().state.contains("first"));
    assertTrue(restarted.log().leader() >= 0);
  }
}
