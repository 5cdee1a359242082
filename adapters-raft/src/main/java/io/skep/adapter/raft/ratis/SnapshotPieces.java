package io.skep.adapter.raft.ratis;

import java.util.Iterator;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/// The requests that send one snapshot to one follower, with their data in a few reused buffers.
///
/// Ratis keeps each request until its timeout has passed, also after it was acknowledged. With data
/// of their own, the requests would keep all that is sent within three seconds on the heap.
final class SnapshotPieces implements Iterator<InstallSnapshotRequestProto> {
  /// How many requests Ratis sends before it waits for the oldest to be acknowledged.
  static final int UNACKNOWLEDGED = 8;

  /// One more request is read before Ratis waits, and one buffer is a margin.
  static final int BUFFERS = UNACKNOWLEDGED + 2;

  private final Iterator<InstallSnapshotRequestProto> requests;
  private final byte[][] buffers = new byte[BUFFERS][0];
  private int next;

  SnapshotPieces(Iterator<InstallSnapshotRequestProto> requests) {
    this.requests = requests;
  }

  @Override
  public boolean hasNext() {
    return requests.hasNext();
  }

  /// The next request. Its data is valid until [#BUFFERS] more requests have been taken.
  @Override
  public InstallSnapshotRequestProto next() {
    InstallSnapshotRequestProto request = requests.next();
    if (request.getSnapshotChunk().getFileChunksCount() != 1) return request;
    var copy = request.toBuilder();
    FileChunkProto.Builder piece = copy.getSnapshotChunkBuilder().getFileChunksBuilder(0);
    piece.setData(inBuffer(piece.getData()));
    return copy.build();
  }

  private ByteString inBuffer(ByteString data) {
    if (buffers[next].length < data.size()) buffers[next] = new byte[data.size()];
    byte[] buffer = buffers[next];
    next = (next + 1) % BUFFERS;
    data.copyTo(buffer, 0);
    return UnsafeByteOperations.unsafeWrap(buffer, 0, data.size());
  }
}
