package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class PacedSnapshotTest {
  private final List<Integer> reserved = new ArrayList<>();

  /// The second of its two pieces has to wait for an hour.
  private PacedSnapshot paced(boolean responds) {
    return new PacedSnapshot(
        List.of(request(0, "abc", false), request(3, "de", true)).iterator(),
        bytes -> {
          reserved.add(bytes);
          return reserved.size() == 1 ? 0 : Duration.ofHours(1).toNanos();
        },
        () -> responds,
        1_000_000);
  }

  @Test
  void shouldSendEmptyPiecesWhileAPieceWaits() {
    var paced = paced(true);

    assertEquals(0, PacedSnapshot.bytesOf(paced.next()));
    assertEquals(3, PacedSnapshot.bytesOf(paced.next()));
    for (int number = 2; number < 6; number++) {
      SnapshotChunkProto heartbeat = paced.next().getSnapshotChunk();
      assertEquals(number, heartbeat.getRequestIndex());
      assertFalse(heartbeat.getDone());
      assertEquals(FileChunkProto.newBuilder().setOffset(3).build(), heartbeat.getFileChunks(0));
    }

    assertTrue(paced.hasNext());
    assertEquals(List.of(3, 2), reserved);
  }

  @Test
  void shouldReserveNothingForAFollowerThatDoesNotRespond() {
    var paced = paced(false);
    paced.next();

    Thread.currentThread().interrupt();
    assertThrows(IllegalStateException.class, paced::next);

    assertTrue(Thread.interrupted());
    assertEquals(List.of(), reserved);
  }

  private static InstallSnapshotRequestProto request(long offset, String data, boolean isLast) {
    var piece =
        FileChunkProto.newBuilder()
            .setOffset(offset)
            .setData(ByteString.copyFromUtf8(data))
            .setDone(isLast);
    return InstallSnapshotRequestProto.newBuilder()
        .setSnapshotChunk(SnapshotChunkProto.newBuilder().setDone(isLast).addFileChunks(piece))
        .build();
  }
}
