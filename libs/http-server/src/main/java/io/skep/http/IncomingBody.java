package io.skep.http;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/// The body of a request while it arrives, and the memory reserved for it.
final class IncomingBody {
  private static final byte[] NOTHING = {};

  /// An upload of more than this goes to its handler while it comes.
  private static final int STREAM_FROM_BYTES = 128 * 1024;

  /// What such an upload has in memory at a time, on its way to the brokers.
  private static final int STREAM_BYTES = 512 * 1024;

  private final long announcedBytes;
  private final BodyLimit limit;
  private final RequestRoom room;
  private final boolean isUpload;
  private byte[] body = NOTHING;
  private int length;
  private int taken;

  /// @param announcedBytes 0 if the client does not say
  /// @param isUpload see [Endpoint#isUpload]
  IncomingBody(long announcedBytes, BodyLimit limit, RequestRoom room, boolean isUpload) {
    this.announcedBytes = announcedBytes;
    this.limit = limit;
    this.room = room;
    this.isUpload = isUpload;
  }

  /// Whether the body is to be streamed from a further piece on. If so the room for that is taken,
  /// and [#body] has what came before.
  ///
  /// @throws Problem if there is no room
  boolean streamsFrom(ByteBuf piece) {
    if (!isUpload) return false;
    if (length + piece.readableBytes() <= Math.min(STREAM_FROM_BYTES, limit.bytes())) return false;
    room.take(STREAM_BYTES - taken);
    taken = STREAM_BYTES;
    return true;
  }

  /// Takes a piece of the body.
  ///
  /// @throws Problem if the body gets too large, or there is no room
  void add(ByteBuf piece) {
    int more = piece.readableBytes();
    if (more == 0) return;
    reserve(more);
    piece.readBytes(body, length, more);
    length += more;
  }

  private void reserve(int more) {
    int needed = length + more;
    if (needed > limit.bytes()) throw limit.exceeded();
    if (needed <= body.length) return;
    long announced = Math.min(announcedBytes, 4L * needed);
    int size = (int) Math.min(Math.max(announced, 2L * body.length), limit.bytes());
    size = Math.max(isUpload ? Math.min(size, STREAM_FROM_BYTES) : size, needed);
    room.take(size - taken);
    taken = size;
    body = Arrays.copyOf(body, size);
  }

  byte[] body() {
    return length == body.length ? body : Arrays.copyOf(body, length);
  }

  /// The request is answered, or its client has gone.
  void release() {
    room.giveBack(taken);
    taken = 0;
    body = NOTHING;
    length = 0;
  }
}
