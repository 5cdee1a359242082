package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class PacedSnapshotTest {
  private final List<Integer> reserved = new ArrayList<>();

  private final List<InstallSnapshotRequestProto> pieces =
      List.of(request(0, "abc", false), request(3, "de", true));
  private boolean arePiecesKnown = true;
  private Duration secondWait = Duration.ofHours(1);
  private int endings;

  private PacedSnapshot paced(boolean responds) {
    var source =
        new PacedSnapshot.Source() {
          @Override
          public boolean hasResponded() {
            return responds;
          }

          @Override
          public Iterator<InstallSnapshotRequestProto> pieces(long waitNanos) {
            return arePiecesKnown ? pieces.iterator() : null;
          }

          @Override
          public long reserve(int bytes) {
            reserved.add(bytes);
            return reserved.size() == 1 ? 0 : secondWait.toNanos();
          }

          @Override
          public void ended() {
            endings++;
          }
        };
    return new PacedSnapshot(PacedSnapshot.withoutData(pieces.getLast()), source, 1_000_000);
  }

  @Test
  void shouldSendEmptyPiecesWhileAPieceWaits() {
    var paced = paced(true);

    assertHeartbeat(0, paced.next());
    assertEquals(3, PacedSnapshot.bytesOf(paced.next()));
    for (int number = 2; number < 6; number++) assertHeartbeat(number, paced.next());

    assertTrue(paced.hasNext());
    assertEquals(List.of(3, 2), reserved);
    assertEquals(0, endings);
  }

  @Test
  void shouldSendEmptyPiecesUntilThePiecesAreKnown() {
    arePiecesKnown = false;
    secondWait = Duration.ZERO;
    var paced = paced(true);

    for (int number = 0; number < 4; number++) assertHeartbeat(number, paced.next());
    assertTrue(paced.hasNext());
    arePiecesKnown = true;

    assertEquals(3, PacedSnapshot.bytesOf(paced.next()));
    assertTrue(paced.next().getSnapshotChunk().getDone());
    assertFalse(paced.hasNext());
    assertEquals(1, endings);
  }

  private static void assertHeartbeat(int number, InstallSnapshotRequestProto request) {
    assertEquals(
        SnapshotChunkProto.newBuilder().setRequestIndex(number).build(),
        request.getSnapshotChunk());
    assertFalse(request.hasLastRaftConfigurationLogEntryProto());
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
        .setLastRaftConfigurationLogEntryProto(LogEntryProto.getDefaultInstance())
        .setSnapshotChunk(SnapshotChunkProto.newBuilder().setDone(isLast).addFileChunks(piece))
        .build();
  }
}
