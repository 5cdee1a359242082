package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class SnapshotPiecesTest {
  @Test
  void shouldKeepUnacknowledgedRequestsIntactAndReuseOlderBuffers() {
    // given
    List<InstallSnapshotRequestProto> requests =
        IntStream.range(0, 100).mapToObj(SnapshotPiecesTest::request).toList();
    var pieces = new SnapshotPieces(requests.iterator());
    var sent = new ArrayList<InstallSnapshotRequestProto>();

    for (int count = 1; count <= requests.size(); count++) {
      // when
      sent.add(pieces.next());

      // then
      int oldest = Math.max(0, count - 1 - SnapshotPieces.UNACKNOWLEDGED);
      assertEquals(requests.subList(oldest, count), sent.subList(oldest, count));
    }
    assertFalse(pieces.hasNext());
    assertNotEquals(requests.get(50), sent.get(50), "its buffer was not used again");
  }

  /// Of different lengths, as at the ends of files.
  private static InstallSnapshotRequestProto request(int number) {
    var piece =
        FileChunkProto.newBuilder()
            .setChunkIndex(number)
            .setData(ByteString.copyFromUtf8((number + ",").repeat(number % 7)));
    return InstallSnapshotRequestProto.newBuilder()
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder().setRequestIndex(number).addFileChunks(piece))
        .build();
  }
}
