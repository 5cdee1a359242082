package io.skep.domain.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.json.JsonObject;
import io.skep.domain.json.SortedJson;
import java.util.Arrays;

/// Writes state as bytes: numbers in a variable length of seven bits a byte, texts and byte strings
/// with their length.
public final class StateWriter {
  /// A larger buffer, which one large record needed, is not kept for all that follow.
  private static final int KEPT_BYTES = 1 << 20;

  private byte[] buffer = new byte[512];
  private int size;
  private boolean sortsJson;
  private final Fields fields = new FieldWriter(this);

  /// A writer whose output is the same for values that differ only in the order of JSON members.
  public static StateWriter sortingJson() {
    var writer = new StateWriter();
    writer.sortsJson = true;
    return writer;
  }

  void writeObject(JsonObject object) {
    writeBytes((sortsJson ? SortedJson.of(object) : object).text());
  }

  public int size() {
    return size;
  }

  /// What has been written, a new array.
  public byte[] toBytes() {
    return Arrays.copyOf(buffer, size);
  }

  public void clear() {
    size = 0;
  }

  /// Copies what has been written. Needs no copy in between.
  public void drainTo(Sink sink) {
    sink.accept(buffer, size);
    size = 0;
    if (buffer.length > KEPT_BYTES) buffer = new byte[512];
  }

  /// Takes bytes; must copy what it keeps.
  public interface Sink {
    void accept(byte[] bytes, int length);
  }

  public StateWriter writeByte(int value) {
    ensure(1);
    buffer[size++] = (byte) value;
    return this;
  }

  public StateWriter writeBoolean(boolean value) {
    return writeByte(value ? 1 : 0);
  }

  /// Any number; small ones near 0, also negative, take one byte.
  public StateWriter writeLong(long value) {
    ensure(10);
    long rest = (value << 1) ^ (value >> 63);
    while ((rest & ~0x7FL) != 0) {
      buffer[size++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    buffer[size++] = (byte) rest;
    return this;
  }

  public StateWriter writeInt(int value) {
    return writeLong(value);
  }

  public StateWriter writeBytes(byte[] value) {
    writeLong(value.length);
    ensure(value.length);
    System.arraycopy(value, 0, buffer, size, value.length);
    size += value.length;
    return this;
  }

  /// Copies what another writer holds, without a length before it.
  public StateWriter append(StateWriter other) {
    ensure(other.size);
    System.arraycopy(other.buffer, 0, buffer, size, other.size);
    size += other.size;
    return this;
  }

  /// Writes all fields of something, which reads them back with [StateReader#read].
  public StateWriter write(Stored stored) {
    stored.fields(fields);
    return writeByte(0);
  }

  public StateWriter writeText(String value) {
    int length = value.length();
    int before = size;
    writeLong(length);
    ensure(length);
    for (int i = 0; i < length; i++) {
      char c = value.charAt(i);
      if (c >= 0x80) {
        size = before;
        return writeBytes(value.getBytes(UTF_8));
      }
      buffer[size++] = (byte) c;
    }
    return this;
  }

  private void ensure(int more) {
    if (buffer.length - size < more)
      buffer = Arrays.copyOf(buffer, Math.max(grown(), size + more + 64));
  }

  private int grown() {
    return buffer.length + (buffer.length > KEPT_BYTES / 2 ? buffer.length / 4 : buffer.length);
  }
}
