package io.skep.adapter.export.stream;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.Json;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/// A buffer that writes JSON directly as UTF-8. For one thread.
public final class JsonBytes {
  private static final int EIGHT_DIGITS = 100_000_000;
  private static final long ZEROS = 0x3030_3030_3030_3030L;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private byte[] bytes;
  private int size;

  /// Creates an empty buffer.
  ///
  /// @param capacity the initial capacity in bytes
  public JsonBytes(int capacity) {
    bytes = new byte[capacity];
  }

  public int size() {
    return size;
  }

  /// Truncates the buffer to a size in bytes.
  public void cutTo(int size) {
    this.size = size;
  }

  private void makeRoom(int more) {
    if (bytes.length - size < more)
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, size + more));
  }

  /// Appends an ASCII character.
  public JsonBytes ascii(char c) {
    makeRoom(1);
    bytes[size++] = (byte) c;
    return this;
  }

  /// Appends ASCII text. The deprecated `getBytes` is correct for ASCII, and copies in bulk.
  @SuppressWarnings("deprecation")
  public JsonBytes ascii(String text) {
    makeRoom(text.length());
    text.getBytes(0, text.length(), bytes, size);
    size += text.length();
    return this;
  }

  /// Appends the first `length` bytes of JSON in UTF-8, unchanged.
  public JsonBytes raw(byte[] json, int length) {
    return raw(json, 0, length);
  }

  private JsonBytes raw(byte[] json, int from, int length) {
    makeRoom(length);
    System.arraycopy(json, from, bytes, size, length);
    size += length;
    return this;
  }

  /// Appends JSON in UTF-8. Invalid UTF-8 becomes the replacement character.
  JsonBytes wellFormed(byte[] json, int from, int length) {
    int bits = 0;
    for (int i = from; i < from + length; i++) bits |= json[i];
    return bits >= 0 ? raw(json, from, length) : raw(new String(json, from, length, UTF_8));
  }

  /// Appends a text in UTF-8 as a JSON string.
  JsonBytes quoted(byte[] text, int from, int length) {
    for (int i = from; i < from + length; i++) {
      // Bytes beyond ASCII are negative.
      if (text[i] < 0x20 || text[i] == '"' || text[i] == '\\')
        return quoted(new String(text, from, length, UTF_8));
    }
    return ascii('"').raw(text, from, length).ascii('"');
  }

  public JsonBytes raw(String json) {
    byte[] encoded = json.getBytes(UTF_8);
    return raw(encoded, encoded.length);
  }

  /// Appends a text as a JSON string.
  public JsonBytes quoted(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= 0x20 && c < 0x80 && c != '"' && c != '\\') continue;
      var escaped = new StringBuilder(text.length() + 16);
      Json.appendQuoted(escaped, text);
      return raw(escaped.toString());
    }
    return ascii('"').ascii(text).ascii('"');
  }

  public JsonBytes number(long value) {
    if (value < 0) return ascii(value == -1 ? "-1" : Long.toString(value));
    if (value < EIGHT_DIGITS) return leadingDigits(value);
    long high = value / EIGHT_DIGITS;
    if (high < EIGHT_DIGITS) leadingDigits(high);
    else leadingDigits(high / EIGHT_DIGITS).digits(eightDigits(high % EIGHT_DIGITS), 0);
    return digits(eightDigits(value % EIGHT_DIGITS), 0);
  }

  private JsonBytes leadingDigits(long value) {
    long digits = eightDigits(value);
    return digits(digits, Long.numberOfLeadingZeros(digits | 1) / Byte.SIZE);
  }

  private JsonBytes digits(long digits, int skipped) {
    makeRoom(Long.BYTES);
    LONGS.set(bytes, size, (digits | ZEROS) << (skipped * Byte.SIZE));
    size += Long.BYTES - skipped;
    return this;
  }

  /// The digits of a number below 10^8, one in each byte. The digits are split in half three times,
  /// for all parts at once; the factors with their shifts divide by 100 and by 10.
  private static long eightDigits(long value) {
    long fours = ((value / 10_000) << 32) | (value % 10_000);
    long hundreds = ((fours * 10_486) >>> 20) & 0x0000_007F_0000_007FL;
    long pairs = (hundreds << 16) | (fours - 100 * hundreds);
    long tens = ((pairs * 103) >>> 10) & 0x000F_000F_000F_000FL;
    return (tens << 8) | (pairs - 10 * tens);
  }

  /// Returns a view of the content, which is valid until the next write.
  public ByteBuffer view() {
    return ByteBuffer.wrap(bytes, 0, size);
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, size);
  }

  @Override
  public String toString() {
    return new String(bytes, 0, size, UTF_8);
  }
}
