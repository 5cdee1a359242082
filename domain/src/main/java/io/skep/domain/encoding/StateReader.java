package io.skep.domain.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.JsonObject;
import java.util.Arrays;

/// Reads what [StateWriter] wrote.
public final class StateReader {
  private final byte[] bytes;
  private final int end;
  private int at;
  private FieldReader fields;

  /// Whether this process, or one that it believes, checked texts and objects before.
  private final boolean trusted;

  public StateReader(byte[] bytes) {
    this(bytes, true);
  }

  /// Reads a part of an array, from the index `from` to the one before `to`.
  public StateReader(byte[] bytes, int from, int to) {
    this.bytes = bytes;
    this.at = from;
    this.end = to;
    this.trusted = true;
  }

  private StateReader(byte[] bytes, boolean trusted) {
    this.bytes = bytes;
    this.end = bytes.length;
    this.trusted = trusted;
  }

  /// For what another process sent: texts have to be UTF-8, objects canonical JSON to their end.
  public static StateReader ofPeer(byte[] bytes) {
    return new StateReader(bytes, false);
  }

  public boolean atEnd() {
    return at == end;
  }

  public int readByte() {
    need(1);
    return bytes[at++] & 0xFF;
  }

  public boolean readBoolean() {
    return readByte() != 0;
  }

  public long readLong() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int b = readByte();
      value |= (long) (b & 0x7F) << shift;
      if (b < 0x80) return (value >>> 1) ^ -(value & 1);
    }
    throw new CorruptStateException(
        "Expected a number of at most ten bytes, but it goes on at byte %d".formatted(at));
  }

  public int readInt() {
    long value = readLong();
    if (value != (int) value)
      throw new CorruptStateException("Expected a 32-bit number, but it is %d".formatted(value));
    return (int) value;
  }

  /// A number of things that are to follow.
  public int readCount() {
    int count = readInt();
    if (count < 0 || count > end - at) {
      throw new CorruptStateException(
          "Expected at most %d entries, but the count is %d".formatted(end - at, count));
    }
    return count;
  }

  public byte[] readBytes() {
    int length = readCount();
    byte[] value = Arrays.copyOfRange(bytes, at, at + length);
    at += length;
    return value;
  }

  public String readText() {
    int length = readCount();
    String value = new String(bytes, at, length, UTF_8);
    // Bad bytes have become U+FFFD. The real U+FFFD is rare enough for a second look.
    if (!trusted && value.indexOf('\uFFFD') >= 0 && !isRead(value.getBytes(UTF_8), length)) {
      throw new CorruptStateException(
          "Expected text in UTF-8, but there are other bytes in '%s'".formatted(value));
    }
    at += length;
    return value;
  }

  /// Like [#readText()], but returns the given text instead of an equal one if that is in ASCII.
  public String readText(String likely) {
    int start = at;
    int length = readCount();
    boolean isSame = length == likely.length();
    for (int i = 0; isSame && i < length; i++) isSame = bytes[at + i] == likely.charAt(i);
    at = isSame ? at + length : start;
    return isSame ? likely : readText();
  }

  /// Reads all fields into something new.
  ///
  /// @throws CorruptStateException if there are some that it does not have
  public <S extends Stored> S read(S stored) {
    if (fields == null) fields = new FieldReader(this);
    fields.begin();
    stored.fields(fields);
    fields.end(stored);
    return stored;
  }

  public JsonObject readObject() {
    byte[] text = readBytes();
    if (trusted) return JsonObject.ofCanonical(text);
    var object = JsonObject.parse(text);
    // What is canonical comes back as the same array.
    if (object.text() != text && !Arrays.equals(object.text(), text))
      throw new CorruptStateException(
          "Expected a JSON object in canonical form, but it is other text");
    return object;
  }

  private boolean isRead(byte[] expected, int length) {
    return Arrays.equals(expected, 0, expected.length, bytes, at, at + length);
  }

  private void need(int count) {
    if (end - at < count)
      throw new CorruptStateException(
          "Expected more than %d bytes, but that is all".formatted(end));
  }
}
