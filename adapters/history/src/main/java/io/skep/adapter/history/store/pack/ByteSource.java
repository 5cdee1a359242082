package io.skep.adapter.history.store.pack;

import static java.nio.charset.StandardCharsets.UTF_8;

/// Reads a range of bytes that a [ByteSink] has written.
public final class ByteSource {
  private final byte[] bytes;
  private final int from;
  private final int to;
  private int at;

  public ByteSource(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  private ByteSource(byte[] bytes, int from, int to) {
    this.bytes = bytes;
    this.from = from;
    this.to = to;
    at = from;
  }

  public boolean hasMore() {
    return at < to;
  }

  public long unsigned() {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[at++];
      number |= (next & 0x7fL) << shift;
      if (next >= 0) return number;
    }
  }

  public int count() {
    return Math.toIntExact(unsigned());
  }

  public long signed() {
    long number = unsigned();
    return (number >>> 1) ^ -(number & 1);
  }

  /// Skips an array, and returns a source for its bytes.
  public ByteSource array() {
    int length = count();
    at += length;
    return new ByteSource(bytes, at - length, at);
  }

  /// Decodes the whole range.
  public String text() {
    return new String(bytes, from, to - from, UTF_8);
  }
}
