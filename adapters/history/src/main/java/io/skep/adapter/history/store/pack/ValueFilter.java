package io.skep.adapter.history.store.pack;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// A Bloom filter of the keys or texts in a block or a slice. Each value sets five bits of one
/// 64-bit word.
public final class ValueFilter {
  private static final int BITS_PER_VALUE = 5;
  private final ByteBuffer words;

  ValueFilter(byte[] bytes) {
    words = ByteBuffer.wrap(bytes);
  }

  /// Creates an empty filter. With 10 bits per value, 2% of absent values seem present; with 16,
  /// 0.5%.
  public static ValueFilter ofBits(long bits) {
    return new ValueFilter(new byte[(int) (bits / Long.SIZE + 1) * Long.BYTES]);
  }

  /// The number that stands for a text in a filter.
  public static long hash(String text) {
    return hash(text.getBytes(UTF_8));
  }

  /// Like [#hash(String)], for a text in UTF-8.
  public static long hash(byte[] text) {
    var checksum = new CRC32C();
    checksum.update(text, 0, text.length);
    return ((long) text.length << Integer.SIZE) | checksum.getValue();
  }

  /// The length in bytes of the text with a hash.
  public static int lengthOf(long hash) {
    return (int) (hash >>> Integer.SIZE);
  }

  public void add(long value) {
    long mixed = mix(value);
    int at = offset(mixed, words.capacity());
    words.putLong(at, words.getLong(at) | bits(mixed));
  }

  /// Returns `false` only if the value was not added.
  public boolean mayContain(long value) {
    return mayContain(words.getLong(offsetOf(value, words.capacity())), value);
  }

  /// The offset of the only word that decides on a value, in a stored filter of `length` bytes.
  public static int offsetOf(long value, int length) {
    return offset(mix(value), length);
  }

  /// Like [#mayContain(long)], for the word at [#offsetOf].
  public static boolean mayContain(long word, long value) {
    return (~word & bits(mix(value))) == 0;
  }

  /// The finalizer of SplitMix64.
  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }

  private static int offset(long mixed, int length) {
    return (int) (((mixed >>> 32) * (length / Long.BYTES)) >>> 32) * Long.BYTES;
  }

  private static long bits(long mixed) {
    long bits = 0;
    for (int i = 0; i < BITS_PER_VALUE; i++) bits |= 1L << ((mixed >>> (6 * i)) & 63);
    return bits;
  }

  public byte[] bytes() {
    return words.array();
  }
}
