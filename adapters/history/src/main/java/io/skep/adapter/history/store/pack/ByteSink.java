package io.skep.adapter.history.store.pack;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import java.util.Arrays;

/// A growing array of bytes with variable-length numbers, which [ByteSource] reads.
public final class ByteSink {
  private static final int MOST_NUMBER_BYTES = 10;
  private byte[] bytes = new byte[256];
  private int size;

  /// Writes seven bits per byte, lowest first. A negative number takes ten bytes.
  public void unsigned(long number) {
    reserve(MOST_NUMBER_BYTES);
    long left = number;
    for (; (left & ~0x7fL) != 0; left >>>= 7) bytes[size++] = (byte) (left | 0x80);
    bytes[size++] = (byte) left;
  }

  /// Writes a number so that small negative ones are short too.
  public void signed(long number) {
    unsigned((number << 1) ^ (number >> 63));
  }

  /// Writes the length of an array, and its bytes.
  public void array(byte[] array) {
    array(array, array.length);
  }

  /// Writes the content of another sink as an array, and empties that sink.
  public void drain(ByteSink other) {
    array(other.bytes, other.size);
    other.size = 0;
  }

  private void array(byte[] array, int length) {
    unsigned(length);
    reserve(length);
    System.arraycopy(array, 0, bytes, size, length);
    size += length;
  }

  private void reserve(int more) {
    if (size + more > bytes.length) bytes = Arrays.copyOf(bytes, Math.max(2 * size, size + more));
  }

  public int size() {
    return size;
  }

  /// Returns the content, and empties the sink.
  public byte[] take() {
    byte[] taken = Arrays.copyOf(bytes, size);
    size = 0;
    return taken;
  }

  /// Returns the content as a Zstandard frame, and empties the sink.
  public byte[] compress(ZstdCompressCtx compressor) {
    var frame = new byte[(int) Zstd.compressBound(size)];
    int length = compressor.compressByteArray(frame, 0, frame.length, bytes, 0, size);
    size = 0;
    return Arrays.copyOf(frame, length);
  }
}
