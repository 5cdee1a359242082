package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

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

  private static CommitInfoProto.Builder committed(String nodeId, long index) {
    return CommitInfoProto.newBuilder()
        .setServer(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8(nodeId)))
        .setCommitIndex(index);
  }
}
