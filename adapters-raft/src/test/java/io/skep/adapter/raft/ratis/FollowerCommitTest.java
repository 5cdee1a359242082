package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowerCommitTest {
  @ParameterizedTest
  @CsvSource({"0, 0, -1", "0, 9, -1", "0, -1, -1", "3, 3, 2", "3, 2, 2", "3, 1, 1"})
  void shouldCommitOnlyWhatARequestFromTheStartOfTheLogCovers(
      int entries, long leaderCommit, long expected) {
    // given
    var append = AppendEntriesRequestProto.newBuilder().setLeaderCommit(leaderCommit);
    for (int i = 0; i < entries; i++) append.addEntries(LogEntryProto.newBuilder().setIndex(i));

    // when, then
    assertEquals(expected, FollowerCommit.limit(append.build()).getLeaderCommit());
  }

  @Test
  void shouldLeaveARequestWithAPreviousEntryUnchanged() {
    // given
    var append =
        AppendEntriesRequestProto.newBuilder()
            .setPreviousLog(TermIndexProto.newBuilder().setTerm(1).setIndex(7))
            .setLeaderCommit(7)
            .build();

    // when, then
    assertEquals(append, FollowerCommit.limit(append));
  }
}
