package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.storage.BrokerMarker;
import io.skep.domain.cluster.admission.ReplicaHold;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaGuardTest {
  @Test
  void shouldReadTheCommitIndexOfALeaderThatSendsTheStartOfItsLog() {
    // given
    var append =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(
                RaftRpcRequestProto.newBuilder().setRequestorId(ByteString.copyFromUtf8("1")))
            .setLeaderCommit(0)
            .addCommitInfos(committed("0", 900))
            .addCommitInfos(committed("1", 250))
            .build();

    // when, then
    assertEquals(250, ReplicaGuard.committedByLeader(append));
  }

  @ParameterizedTest
  @CsvSource({"true, is fetching it from the leader", "false, but there is none"})
  void shouldReportAMissingLeaderOnlyIfNoOtherBrokerLeads(
      boolean isLed, String detail, @TempDir Path directory) {
    // given
    try (var marker = BrokerMarker.claim(directory, new Cluster(directory, 3, 1).settings(1))) {
      marker.expectCatchUp(List.of(1));
      var machine = new ReplicaStateMachine(1, null, null, null, null, null, null, null, 0, null);
      var guard = new ReplicaGuard(1, marker, new Gossip(isLed), machine);

      // when
      ReplicaHold hold = guard.hold(false, List.of(0, 1, 2));

      // then
      assertTrue(hold.detail().contains(detail), hold::detail);
    }
  }

  private record Gossip(boolean isLed) implements Peers {
    @Override
    public boolean isTrusted(int nodeId) {
      return true;
    }

    @Override
    public boolean mayStand() {
      return true;
    }

    @Override
    public void noteReplication() {}

    @Override
    public SortedSet<Integer> foreign() {
      return new TreeSet<>();
    }

    @Override
    public SortedSet<Integer> withoutData() {
      return new TreeSet<>();
    }

    @Override
    public long newestTerm(int partitionId) {
      return 1;
    }

    @Override
    public boolean hasLeader(int partitionId) {
      return isLed;
    }
  }

  private static CommitInfoProto.Builder committed(String nodeId, long index) {
    return CommitInfoProto.newBuilder()
        .setServer(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(nodeId)))
        .setCommitIndex(index);
  }
}
