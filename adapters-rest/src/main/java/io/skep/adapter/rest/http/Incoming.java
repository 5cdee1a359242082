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

  private final HttpRequest request;
  private final BodyLimit limit;
  private final RequestRoom room;
  private byte[] body = NOTHING;
  private int length;
  private int taken;
  private long forgotten;
  private Problem problem;

  Incoming(HttpRequest request, BodyLimit limit, RequestRoom room) {
    this.request = request;
    this.limit = limit;
    this.room = room;
    if (HttpUtil.getContentLength(request, 0L) > limit.bytes()) problem = limit.exceeded();
  }

  HttpRequest request() {
    return request;
  }

  /// Why it is refused already, `null` if it is not.
  Problem problem() {
    return problem;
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
    size = Math.max(size, needed);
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
