package io.skep.adapter.rest.http;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.util.Arrays;

/// A request that is coming in. What is over the limit is read and forgotten, so that the client
/// gets to the point where it reads the answer.
final class Incoming {
  private static final byte[] NOTHING = {};

  /// More than this is not worth reading only to forget it.
  private static final long FORGET_BYTES = 256L << 20;

  /// An upload of more than this goes to its handler while it comes.
  private static final int STREAM_FROM_BYTES = 128 * 1024;

  /// What such an upload has in memory at a time, on its way to the brokers.
  private static final int STREAM_BYTES = 512 * 1024;

  private final HttpRequest request;
  private final BodyLimit limit;
  private final RequestRoom room;
  private final boolean isUpload;
  private byte[] body = NOTHING;
  private int length;
  private int taken;
  private long forgotten;
  private Problem problem;

  /// @param isUpload whether it is for an [UploadHandler], which has limits of its own
  Incoming(HttpRequest request, BodyLimit limit, RequestRoom room, boolean isUpload) {
    this.request = request;
    this.limit = limit;
    this.room = room;
    this.isUpload = isUpload;
    if (!isUpload && HttpUtil.getContentLength(request, 0L) > limit.bytes())
      problem = limit.exceeded();
  }

  HttpRequest request() {
    return request;
  }

  /// Why it is refused already, `null` if it is not.
  Problem problem() {
    return problem;
  }

  /// Whether the body is to be streamed from a further piece on. If so the room for that is taken,
  /// and [#body] has what came before.
  boolean streamsFrom(ByteBuf piece) {
    if (!isUpload || problem != null) return false;
    if (length + piece.readableBytes() <= Math.min(STREAM_FROM_BYTES, limit.bytes())) return false;
    try {
      room.take(STREAM_BYTES - taken);
      taken = STREAM_BYTES;
      return true;
    } catch (Problem tooMuch) {
      problem = tooMuch;
      release();
      return false;
    }
  }

  /// Takes a piece of the body, and tells whether to go on reading.
  boolean add(ByteBuf piece) {
    int more = piece.readableBytes();
    if (problem == null && more > 0) {
      try {
        reserve(more);
        piece.readBytes(body, length, more);
        length += more;
        return true;
      } catch (Problem tooMuch) {
        problem = tooMuch;
        release();
      }
    }
    forgotten += more;
    return forgotten <= FORGET_BYTES;
  }

  private void reserve(int more) {
    int needed = length + more;
    if (needed > limit.bytes()) throw limit.exceeded();
    if (needed <= body.length) return;
    long announced = Math.min(HttpUtil.getContentLength(request, 0L), 4L * needed);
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
